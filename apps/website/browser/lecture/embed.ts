// Builds links and embed codes for an interactive figure or a challenge. An embed is such a page
// with `?embed` in its address, which hides everything else so that it fits into an iframe.

import { escapeMarkup } from '../../../../lib/presentation/diagram/markup.ts';

/**
 * The head of the page sets this class before anything is drawn
 * (`apps/website/html/site-frame.ts`).
 */
export const isEmbedded = (): boolean => document.documentElement.classList.contains('embedded');

/** Ends embedded mode, for a page that turns out to have nothing to embed. */
export const showWholePage = (): void => document.documentElement.classList.remove('embedded');

/** Returns this page's address without its query. `hash` is the part after `#`. */
export function buildPageLink(hash: string): string {
  const address = new URL(location.href);
  address.search = '';
  address.hash = hash;
  return address.href;
}

/** Returns the HTML that shows `link` as an embed inside another page. */
export function buildEmbedCode(link: string, title: string): string {
  const address = new URL(link);
  address.search = 'embed';
  return `<iframe src="${escapeMarkup(address.href)}" title="${escapeMarkup(title)}" width="720" height="480" style="max-width: 100%; border: 0" allow="fullscreen"></iframe>`;
}
