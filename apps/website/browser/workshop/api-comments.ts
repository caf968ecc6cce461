// Finds the comment of an exercise that lists what can be used; older exercises have one for each rule. The task shows the same list, so
// the editor folds it. It stays in the text for whoever downloads it and goes on in another editor.

/** Below a heading: signatures, each with a description that is indented further. */
const list = /(?<=:)(\n\/\/ {3}\S.*(\n\/\/ {7}\S.*)+)+/g;

export const findApiCommentRanges = (text: string): { from: number; to: number }[] =>
  [...text.matchAll(list)].map(({ index, 0: found }) => ({
    from: index,
    to: index + found.length,
  }));
