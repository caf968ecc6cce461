// Validates the logs that a reader enters for analysis. Each log must be a list of terms, and small
// enough for the searches in this folder. The errors say what to write instead.

import type { Logs } from './logs.ts';
import { nodeLetter } from './logs.ts';

/** The maximum of each quantity. `firstIndex` is the index at which the shown entries begin. */
export const logPuzzleLimits = {
  nodes: 7,
  entries: 12,
  term: 20,
  firstIndex: 80,
  nameLetters: 12,
} as const;

/** An error for the reader, whose message says what is unclear or too large. */
export class UnclearLogsError extends Error {}

export const logFormatHint =
  'Write the term of each entry, with a comma or a line break between logs, as in "1 2 4, 1 2, -".';
export const onlyTermsHint =
  'Write only the term of each entry, without its index or command. Separate the terms with spaces, as in "1 1 2, 1 1, -".';

/** Throws unless these are lists of terms within the limits. They may still be impossible. */
export function assertValidLogs(
  logs: unknown,
  names: readonly string[] = [],
  firstIndex = 1,
): asserts logs is Logs {
  if (!isList(logs) || !logs.every(isList)) {
    throw new UnclearLogsError('Expected a list of terms for each node, as in [[1, 2], [1], []].');
  }
  if (logs.length === 0) throw new UnclearLogsError(`No logs were found. ${logFormatHint}`);
  if (logs.length > logPuzzleLimits.nodes) {
    throw new UnclearLogsError(
      `There are ${logs.length} logs, but the limit is ${logPuzzleLimits.nodes} nodes.`,
    );
  }

  for (const [node, log] of logs.entries()) {
    assertValidLog(log, names[node] ?? nodeLetter(node), firstIndex);
  }
}

function assertValidLog(log: readonly unknown[], name: string, firstIndex: number): void {
  if (log.length > logPuzzleLimits.entries) {
    throw new UnclearLogsError(
      `Node ${name}'s log has ${log.length} entries, but the limit is ${logPuzzleLimits.entries}.`,
    );
  }

  const position = log.findIndex((term) => !isTerm(term));
  if (position === -1) return;

  const value = log[position];
  const badTerm = typeof value === 'string' ? `"${value}"` : String(value);
  throw new UnclearLogsError(
    `Node ${name}'s log has ${badTerm} at index ${firstIndex + position}, but a term must be a whole number from 1 to ${logPuzzleLimits.term}.${hintFor(badTerm)}`,
  );
}

function hintFor(badTerm: string): string {
  if (badTerm === '0') return ' If that is a dummy entry, leave it out.';

  // "112" is probably "1 1 2" without its spaces.
  return /^[1-9]{2,}$/.test(badTerm)
    ? ` If you meant several entries, write "${badTerm.split('').join(' ')}".`
    : '';
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
const isTerm = (value: unknown) =>
  typeof value === 'number' &&
  Number.isInteger(value) &&
  value >= 1 &&
  value <= logPuzzleLimits.term;
