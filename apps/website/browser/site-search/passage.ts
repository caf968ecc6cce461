// Lets a search result link to a passage, such as a paragraph or a table row, which has no anchor
// of its own. The link names the section's anchor and the passage's first letters, for example
// `#voting&passage=Acandidateneeds`. This file makes such links, and scrolls to their targets.

import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';

/** The website changes quotes and spaces, so only letters and digits identify a passage. */
const passageKeyOf = (text: string): string => text.replace(/[^a-z\d]/gi, '').slice(0, 40);

/** `sectionAddress` must end with the section's anchor if there is a passage. */
export const formatPassageAddress = (sectionAddress: string, passage: string | undefined): string =>
  passage === undefined ? sectionAddress : `${sectionAddress}&passage=${passageKeyOf(passage)}`;

/**
 * Reveals the passage or heading that the page's address names. With `isArriving`, it also scrolls
 * to a plain anchor. That is for a reader who has just navigated here, not for Back or Reload.
 */
export function showPassage(isArriving: boolean): void {
  const fields = new URLSearchParams(location.hash.slice(1));
  // The anchor is the first field, and has no value.
  const [anchor = ''] = fields.keys();
  const heading = document.getElementById(anchor);
  if (!heading) return;

  const key = fields.get('passage');
  const passage = key ? findPassageAfter(heading, key) : undefined;
  // If the page has changed since the link was made, we settle for the section.
  const target = passage ?? heading;
  openDetailsAround(target);

  document.querySelector('.found-passage')?.classList.remove('found-passage');
  passage?.classList.add('found-passage');

  // The browser can't scroll to a passage. It does handle a plain anchor, and after Back or Reload
  // it knows best where the reader was.
  const namesPassage = key !== null;
  if (namesPassage || isArriving) scrollToAndAnchor(target);
}

function findPassageAfter(heading: Element, key: string): Element | undefined {
  const isAfterHeading = (element: Element) =>
    (heading.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;

  const passages = [...document.querySelectorAll('main :is(p, li, tr, summary)')];
  return passages.find(
    (passage) => isAfterHeading(passage) && passageKeyOf(passage.textContent).startsWith(key),
  );
}

function openDetailsAround(element: Element): void {
  let details = element.closest('details');
  while (details) {
    details.open = true;
    details = details.parentElement?.closest('details') ?? null;
  }
}
