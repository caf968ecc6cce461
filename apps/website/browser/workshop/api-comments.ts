// Finds the comment in an exercise that lists the functions and fields that a student can use.
// Older exercises have such a comment for each rule. The task pane shows the same list, so the
// editor folds the comment. It stays in the text for a student who goes on in another editor.

// Matches the lines after a heading that ends with a colon. A signature is indented by three
// spaces, and each line of its description by seven:
//   reply(message)
//       Sends a message back.
const apiListPattern = /(?<=:)(\n\/\/ {3}\S.*(\n\/\/ {7}\S.*)+)+/g;

export const findApiCommentRanges = (text: string): { from: number; to: number }[] =>
  [...text.matchAll(apiListPattern)].map((match) => ({
    from: match.index,
    to: match.index + match[0].length,
  }));
