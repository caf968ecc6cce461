// Finds the comments of an exercise that list what a rule can use. The task shows the same lists, so the editor folds them. They stay
// in the text for whoever downloads it and goes on in another editor.

/** Below a heading: signatures, each with a description that is indented further. */
const list = /(?<=:)(\n\/\/ {3}\S.*(\n\/\/ {7}\S.*)+)+/g;

export const listsOfNeedsIn = (text: string): { from: number; to: number }[] =>
  [...text.matchAll(list)].map(({ index, 0: found }) => ({
    from: index,
    to: index + found.length,
  }));
