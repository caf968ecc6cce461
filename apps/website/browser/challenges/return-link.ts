// Leads from a challenge back to where the reader came from. An address only chooses among known places.

import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';

const anchorOf = (challenge: string) => `challenge-${challenge}`;

export function findReturnLink(chapter: Chapter, { name }: Challenge) {
  const from = new URLSearchParams(location.search).get('from');
  if (from === 'tour') return { href: '../tour.html#next', label: 'Back to the tour' };
  if (from !== chapter.name) return undefined;
  const href = `../chapters/${chapter.name}/index.html#${anchorOf(name)}`;
  return { href, label: 'Back to the lesson' };
}

/** In a lesson, lets each link to a challenge say where it comes from, and be the place to come back to. */
export function addReturnAnchors(): void {
  const [, chapter] = /\/chapters\/([\w-]+)\/(?:index\.html)?$/.exec(location.pathname) ?? [];
  if (chapter === undefined) return;
  for (const link of document.querySelectorAll<HTMLAnchorElement>('main p a, main li a')) {
    const [, name] = /\/challenges\/([\w-]+)\.html$/.exec(link.pathname) ?? [];
    if (name === undefined || link.protocol !== location.protocol) continue;
    link.search = `from=${chapter}`;
    if (!document.getElementById(anchorOf(name))) link.id = anchorOf(name);
  }
}

/** Shows the place to which the reader has come back. Call it once the figures above it have their size. */
export function scrollToReturnAnchor(): void {
  if (!location.hash.startsWith(`#${anchorOf('')}`)) return;
  const link = document.getElementById(location.hash.slice(1));
  if (link) scrollToAndAnchor(link, 'center');
  link?.focus({ preventScroll: true });
}
