// Makes the short form of an error that has a line: what is wrong, and the code around it.

import type { Problem } from '../../exercise/problem.ts';

const linesAround = 3;

/** A minified file is a single line. */
const maxCharactersPerLine = 500;

export function buildProblemAtLine(
  says: string,
  { file, text }: { readonly file: string; readonly text: string },
  line: number,
): Problem {
  const all = text.trimEnd().split(/\r?\n/, line + linesAround);
  const markedLine = Math.min(line, all.length);
  const first = Math.max(1, markedLine - linesAround);
  const lines = all.slice(first - 1).map((each) => each.slice(0, maxCharactersPerLine));
  return { says, facts: [], code: [{ file, line: first, lines, markedLine }] };
}
