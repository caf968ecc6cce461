// A walkthrough is a generated page that tells a run in sections, or "scenes". Up to 0.5.0, the
// heading of every scene but the first began with a number. This file recreates the anchors that
// GitHub made from those headings, so that old links still work.

/** Maps the current title of a renamed scene to its former title. */
const formerTitles = new Map([
  ['The leader lacks an applied entry', 'The leader lacks a committed entry'],
]);

/** `position` counts from 0. At position 2, `A doesn't commit` gets the id `2-a-doesnt-commit`. */
export function formerSceneAnchor(position: number, title: string): string {
  if (position === 0) return '';

  const formerTitle = formerTitles.get(title) ?? title;
  const withoutPunctuation = formerTitle.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '');
  return `<a id="${position}-${withoutPunctuation.replaceAll(' ', '-')}"></a>`;
}
