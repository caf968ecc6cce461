// An embed is the page of a figure or a challenge with `?embed` in its address. It shows nothing else.

import { escapeMarkup } from '../../../../lib/presentation/diagram/markup.ts';

/** The head of the page sets this class before anything is drawn (`apps/website/html/site-frame.ts`). */
export const isEmbedded = (): boolean => document.documentElement.classList.contains('embedded');

/** For a page that turns out to have nothing to embed. */
export const showWholePage = (): void => document.documentElement.classList.remove('embedded');

/** The address of a moment on this page. `hash` is the part after `#`. */
export function buildPageLink(hash: string): string {
  const address = new URL(location.href);
  address.search = '';
  address.hash = hash;
  return address.href;
}

/** The HTML that shows the moment of a link in another page. */
export function buildEmbedCode(link: string, title: string): string {
  const address = new URL(link);
  address.search = 'embed';
  return `<iframe src="${escapeMarkup(address.href)}" title="${escapeMarkup(title)}" width="720" height="480" style="max-width: 100%; border: 0" allow="fullscreen"></iframe>`;
}
