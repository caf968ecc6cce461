// Builds the `Problem` that shows a student an error at a known line: a sentence about what is
// wrong, and an excerpt of the code with that line marked.

import type { Problem } from '../../exercise/problem.ts';

const linesAround = 3;

/** Lines are cut off, because a minified file is one very long line. */
const maxCharactersPerLine = 500;

export function buildProblemAtLine(
  says: string,
  { file, text }: { readonly file: string; readonly text: string },
  line: number,
): Problem {
  const linesThroughExcerpt = text.trimEnd().split(/\r?\n/, line + linesAround);

  // An error at the end of the file may be reported after its last line of code.
  const markedLine = Math.min(line, linesThroughExcerpt.length);
  const firstLine = Math.max(1, markedLine - linesAround);
  const lines = linesThroughExcerpt
    .slice(firstLine - 1)
    .map((lineText) => lineText.slice(0, maxCharactersPerLine));
  return { says, facts: [], code: [{ file, line: firstLine, lines, markedLine }] };
}
