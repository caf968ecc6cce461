// Parses a cluster's logs as people type or paste them, such as `1 2 4, 1 2, -` or a table with a
// row for each node. rows.ts splits the text into rows, and this file reads their terms. Where the
// text could mean two things, it throws an error that asks the reader, instead of guessing.

import type { Grid } from './grid.ts';
import { buildLogGrid } from './grid.ts';
import { assertValidLogs, logFormatHint, onlyTermsHint, UnclearLogsError } from './limits.ts';
import { nodeLetter } from './logs.ts';
import type { PastedRow } from './rows.ts';
import { parsePastedRows } from './rows.ts';

const maxTextLength = 5000;

/** Matches a blank line between two logs, as in "1 2\n\n1". */
const blankLineBetweenLogs = /[\d-][ \t\r]*\n\s*\n\s*[\d-]/;

/**
 * Nodes without names become A, B, and so on. Nodes stay in the order of the text, unless it has
 * exactly those names in another order.
 */
export function parseLogs(text: string): Grid {
  if (text.length > maxTextLength) {
    throw new UnclearLogsError(`This text is too long to read as logs. ${logFormatHint}`);
  }

  const { indexes, rows } = parsePastedRows(text);
  // Among rows without names, a blank line could be a node with an empty log.
  if (rows[0]?.name === undefined && blankLineBetweenLogs.test(text)) {
    throw new UnclearLogsError(
      'A blank line between logs is ambiguous. Remove it, or write "-" if you meant an empty log.',
    );
  }

  const ordered = orderRows(rows);
  const logs = ordered.map((row) => parseTerms(row, indexes.length > 0));
  const names = ordered.map(({ name }, node) => name ?? nodeLetter(node));
  const [firstIndex = 1] = indexes;
  assertValidLogs(logs, names, firstIndex);
  return buildLogGrid(logs, names, firstIndex - 1);
}

function orderRows(rows: readonly PastedRow[]): readonly PastedRow[] {
  if (rows.every(({ name }) => name === undefined)) return rows;
  assertClearNames(rows);

  // Pick the rows named A, B, and so on, in that order. Use that order only if it covers all rows.
  const byLetter = rows.flatMap((_, node) => rows.filter(({ name }) => name === nodeLetter(node)));
  return byLetter.length === rows.length ? byLetter : rows;
}

function assertClearNames(rows: readonly PastedRow[]): void {
  // A row without a name may be a node, or the rest of the line before it.
  const unnamed = rows.find(({ name }) => name === undefined);
  if (unnamed) {
    throw new UnclearLogsError(
      `The log "${unnamed.text}" has no node name, but other logs do. Name either all of the logs or none of them.`,
    );
  }

  const findFirstNamed = (name: string | undefined) =>
    rows.find((row) => row.name?.toLowerCase() === name?.toLowerCase());
  const duplicate = rows.find((row) => row !== findFirstNamed(row.name));
  if (duplicate) throw new UnclearLogsError(`There are two logs for node ${duplicate.name}.`);

  // A title, such as "Logs:", would pass for a node with an empty log. A name of up to two
  // characters, such as "A" or "S1", is taken for a node.
  const title = rows.find(({ name = '', entries }) => !entries && name.length > 2);
  if (title) {
    throw new UnclearLogsError(
      `"${title.text}" could be a heading or a node with an empty log. Remove it, or write "-" after it if it is a node.`,
    );
  }
}

/** Whether a word stands for an empty log or an empty cell. */
const isBlank = (word: string) => /^([-–—−_∅]+|empty|none)$/i.test(word);

function parseTerms(row: PastedRow, hasIndexes: boolean): number[] {
  assertOneListOfTerms(row);

  const { text, entries } = row;
  const words = entries.match(/[^\s,;|()[\]{}]+/g) ?? [];
  // A table pads a short log with blank cells at its end.
  const terms = words.slice(0, words.findLastIndex((word) => !isBlank(word)) + 1);

  // Two separators in a row enclose an empty cell: at the start in ",,3", or later in "1,,3".
  // Empty cells at the start count only below a row of indexes, where they stand for entries.
  const startsLate = hasIndexes && /^ *([,;|\t] *){2,}\d/.test(entries);
  const skipsCell = /\d *([,;|\t] *){2,}\d/.test(entries);
  if (startsLate || skipsCell || terms.some(isBlank)) {
    throw new UnclearLogsError(`The log "${text}" has a gap, but a log never skips an index.`);
  }

  return terms.map((word) => parseTerm(word, text));
}

function assertOneListOfTerms({ text, entries }: PastedRow): void {
  // This matches entries with several fields: "(1,1) (1,2)", "[{1 5}]", or "{1 5} {1 6}".
  if (/(\(\s*\w+\s*,[^,()]+\)[\s,]*){2}|\[\s*\{|\}[\s,]*\{/.test(entries)) {
    throw new UnclearLogsError(
      `The entries in "${text}" seem to have more than one value each. ${onlyTermsHint}`,
    );
  }

  // In "1 2, 1 2" or "[1], [2]", spaces or brackets form groups, and a comma divides them.
  const hasGroups = /\d\s+\d/.test(entries) || /[\])}].*[[({]/.test(entries);
  const hasDivider = /[\d\])}]\s*[,;]\s*[-\d[({]/.test(entries);
  if (hasGroups && hasDivider) {
    throw new UnclearLogsError(`"${text}" could be one log or several. ${logFormatHint}`);
  }
}

/** Reads "3" or "t3". */
function parseTerm(word: string, rowText: string): number {
  if (!/^t?\d+$/i.test(word)) {
    const hint = /\d/.test(word) ? onlyTermsHint : logFormatHint;
    throw new UnclearLogsError(`"${word}" in "${rowText}" is not a term. ${hint}`);
  }
  return Number(word.replace(/t/i, ''));
}
