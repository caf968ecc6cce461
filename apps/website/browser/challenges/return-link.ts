// Leads from a challenge back to the lesson or the tour that the reader came from. A link to a
// challenge names its origin in `?from=`. That value only chooses among known pages, so a crafted
// address can't send the reader elsewhere.

import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';

const anchorPrefix = 'challenge-';
const anchorOf = (challengeName: string) => anchorPrefix + challengeName;

export function findReturnLink(chapter: Chapter, { name }: Challenge) {
  const from = new URLSearchParams(location.search).get('from');
  if (from === 'tour') return { href: '../tour.html#next', label: 'Back to the tour' };
  if (from !== chapter.name) return undefined;
  const href = `../chapters/${chapter.name}/index.html#${anchorOf(name)}`;
  return { href, label: 'Back to the lesson' };
}

/**
 * In a lesson, adds `?from=` to each link to a challenge. The first link to each challenge also
 * becomes the anchor to which the reader returns.
 */
export function addReturnAnchors(): void {
  // For `/chapters/03-voting/index.html`, the chapter is `03-voting`.
  const [, chapter] = /\/chapters\/([\w-]+)\/(?:index\.html)?$/.exec(location.pathname) ?? [];
  if (chapter === undefined) return;

  for (const link of document.querySelectorAll<HTMLAnchorElement>('main p a, main li a')) {
    // For `/challenges/first-leader.html`, the name is `first-leader`.
    const [, name] = /\/challenges\/([\w-]+)\.html$/.exec(link.pathname) ?? [];
    if (name === undefined || link.protocol !== location.protocol) continue;

    link.search = `from=${chapter}`;
    if (!document.getElementById(anchorOf(name))) link.id = anchorOf(name);
  }
}

/** Scrolls to the link by which the reader left. Call it once the figures above have their size. */
export function scrollToReturnAnchor(): void {
  if (!location.hash.startsWith(`#${anchorPrefix}`)) return;
  const link = document.getElementById(location.hash.slice(1));
  if (link) scrollToAndAnchor(link, 'center');
  link?.focus({ preventScroll: true });
}
