// Points out another way to read logs that were accepted, if the reader may well have meant that one.

import type { LogAnalysis } from './analyze.ts';
import type { Terms } from './logs.ts';
import { parsePastedRows } from './rows.ts';

const countsUp = (numbers: Terms) =>
  numbers.length > 2 && numbers.every((each, place) => each - place === numbers[0]);

/** `analysis` is about the logs in `text`. Empty if there is no doubt. */
export function describeAmbiguousLogs(text: string, { logs, possible }: LogAnalysis): string {
  const { indexes, rows } = parsePastedRows(text);
  if (indexes.length > 0) return '';
  const joined = logs.flat().find((term) => /^[1-9]{2}$/.test(String(term)));
  if (joined && logs.every(({ length }) => length <= 1)) {
    return `If ${joined} means two entries, write "${String(joined).split('').join(' ')}".`;
  }
  if (rows.some(({ name }) => name !== undefined)) return '';
  const [first = []] = logs;
  const isImpossible = possible.answer === 'impossible';
  // A cluster usually has an odd size, so a row of indexes makes the number of lines even.
  const hasSpareLine = logs.length % 2 === 0 && text.trim().includes('\n');
  if (countsUp(first) && logs.every(({ length }) => length <= first.length)) {
    return isImpossible || hasSpareLine
      ? 'If the first row has the indexes, begin it with the word "index".'
      : '';
  }
  return countsUp(logs.map(([term = 0]) => term))
    ? 'If the first column numbers the nodes, put a colon after each number.'
    : '';
}
