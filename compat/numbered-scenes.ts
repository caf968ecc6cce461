// Keeps the anchors that the scenes of a walkthrough had up to 0.5.0, when all headings but the first began with a number.

const formerTitles = new Map([
  ['The leader lacks an applied entry', 'The leader lacks a committed entry'],
]);

/** `place` counts from 0. The anchor is the one that GitHub made of the heading. */
export function formerSceneAnchor(place: number, title: string): string {
  const words = (formerTitles.get(title) ?? title).toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '');
  return place === 0 ? '' : `<a id="${place}-${words.replaceAll(' ', '-')}"></a>`;
}
