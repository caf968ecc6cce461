// Refuses logs that are too large to answer for, or that are not lists of terms.

import type { Logs } from './logs.ts';
import { nodeLetter } from './logs.ts';

export const logPuzzleLimits = {
  nodes: 7,
  entries: 12,
  term: 20,
  firstIndex: 80,
  nameLetters: 12,
} as const;

/** Its message names what is unclear or too large. */
export class UnclearLogsError extends Error {}

export const logFormatHint =
  'Write the term of each entry, as in "1 2 4, 1 2, -", or a line for each node.';
export const onlyTermsHint =
  'Write only the term of each entry, without its index or command, and with spaces in between, as in "1 1 2, 1 1, -".';

/** Throws unless these are lists of terms within the limits. Whether they can occur is another question. */
export function assertValidLogs(
  logs: unknown,
  names: readonly string[] = [],
  firstIndex = 1,
): asserts logs is Logs {
  if (!isList(logs) || !logs.every(isList)) {
    throw new UnclearLogsError('Expected a list of terms for each node, as in [[1, 2], [1], []].');
  }
  if (logs.length === 0) throw new UnclearLogsError(`There are no logs. ${logFormatHint}`);
  if (logs.length > logPuzzleLimits.nodes) {
    throw new UnclearLogsError(
      `There are ${logs.length} logs, but the limit is ${logPuzzleLimits.nodes} nodes.`,
    );
  }
  for (const [node, log] of logs.entries()) {
    const has = `The log of ${names[node] ?? nodeLetter(node)} has`;
    if (log.length > logPuzzleLimits.entries) {
      throw new UnclearLogsError(
        `${has} ${log.length} entries, but the limit is ${logPuzzleLimits.entries}.`,
      );
    }
    const at = log.findIndex((term) => !isTerm(term));
    if (at === -1) continue;
    const found = typeof log[at] === 'string' ? `"${log[at]}"` : String(log[at]);
    throw new UnclearLogsError(
      `${has} ${found} at index ${firstIndex + at}, but a term must be a whole number from 1 to ${logPuzzleLimits.term}.${hintFor(found)}`,
    );
  }
}

function hintFor(found: string): string {
  if (found === '0') return ' If that is a dummy entry, leave it out.';
  return /^[1-9]{2,}$/.test(found)
    ? ` If you mean several entries, write "${found.split('').join(' ')}".`
    : '';
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
const isTerm = (value: unknown) =>
  typeof value === 'number' &&
  Number.isInteger(value) &&
  value >= 1 &&
  value <= logPuzzleLimits.term;
