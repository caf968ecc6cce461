// Links to a passage of a page by its first words, and shows it, even if it is in a fold.

import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';

/** The website changes quotes and spaces, so only letters and digits identify a passage. */
const keyOf = (text: string): string => text.replace(/[^a-z\d]/gi, '').slice(0, 40);

/** `address` is that of a section, with its anchor. */
export const formatPassageAddress = (address: string, passage: string | undefined): string =>
  passage === undefined ? address : `${address}&passage=${keyOf(passage)}`;

/** Opens the folds around what the page's address names, and scrolls there. */
export function showPassage(isArriving: boolean): void {
  const fields = new URLSearchParams(location.hash.slice(1));
  const [anchor = ''] = fields.keys();
  const heading = document.getElementById(anchor);
  const key = fields.get('passage');
  if (!heading) return;
  const passage = [...document.querySelectorAll('main :is(p, li, tr, summary)')].find(
    (each) =>
      key &&
      heading.compareDocumentPosition(each) & Node.DOCUMENT_POSITION_FOLLOWING &&
      keyOf(each.textContent).startsWith(key),
  );
  // If the page has changed since the link was made, the section has to do.
  const place = passage ?? heading;
  for (
    let fold = place.closest('details');
    fold;
    fold = fold.parentElement?.closest('details') ?? null
  ) {
    fold.open = true;
  }
  document.querySelector('.found-passage')?.classList.remove('found-passage');
  passage?.classList.add('found-passage');
  // Later, a plain anchor is left to the browser, which knows where the reader was before Back or Reload.
  if (key !== null || isArriving) scrollToAndAnchor(place);
}
