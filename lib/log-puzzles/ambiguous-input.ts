// Some typed logs parse well, but not as the reader meant them: "11" may be two entries of term 1,
// and a first row "1 2 3" may be the indexes. This file offers a hint about the other reading.

import type { LogAnalysis } from './analyze.ts';
import type { Terms } from './logs.ts';
import { parsePastedRows } from './rows.ts';

/** Whether there are at least three numbers, each one more than the last, as in 4 5 6. */
const countsUp = (numbers: Terms) =>
  numbers.length > 2 && numbers.every((each, position) => each - position === numbers[0]);

/** Takes the typed text and the analysis of its logs. Returns a hint, or '' if none is needed. */
export function describeAmbiguousLogs(text: string, { logs, possible }: LogAnalysis): string {
  const { indexes, rows } = parsePastedRows(text);
  // A row of indexes already shows what each number means.
  if (indexes.length > 0) return '';

  // In "11, 11, 1", the reader has probably left out the spaces.
  const twoDigitTerm = logs.flat().find((term) => /^[1-9]{2}$/.test(String(term)));
  if (twoDigitTerm && logs.every(({ length }) => length <= 1)) {
    const spaced = String(twoDigitTerm).split('').join(' ');
    return `"${twoDigitTerm}" was read as a single term. If you meant two entries, write "${spaced}".`;
  }

  // The other hints are about numbers that may be labels, so they apply only if no row has a name.
  if (rows.some(({ name }) => name !== undefined)) return '';

  const [firstRow = []] = logs;
  if (countsUp(firstRow) && logs.every(({ length }) => length <= firstRow.length)) {
    // The first row may be the indexes, but 1 2 3 is also a common log. So the hint needs more
    // evidence: the logs are impossible as they stand, or there is a line too many. A cluster
    // usually has an odd size, so a row of indexes makes the number of lines even.
    const hasSpareLine = logs.length % 2 === 0 && text.trim().includes('\n');
    const isSuspicious = possible.answer === 'impossible' || hasSpareLine;
    return isSuspicious
      ? 'The first row was read as a log. If it lists the indexes, start it with the word "index".'
      : '';
  }

  const firstColumn = logs.map((log) => log[0] ?? 0);
  return countsUp(firstColumn)
    ? 'The first column was read as terms. If those are node numbers, put a colon after each one.'
    : '';
}
