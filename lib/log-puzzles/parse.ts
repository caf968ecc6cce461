// Reads logs as people type or paste them, and refuses those that are unclear.

import type { Grid } from './grid.ts';
import { buildLogGrid } from './grid.ts';
import { assertValidLogs, logFormatHint, onlyTermsHint, UnclearLogsError } from './limits.ts';
import { nodeLetter } from './logs.ts';
import type { PastedRow } from './rows.ts';
import { parsePastedRows } from './rows.ts';

/** Nodes without names are A, B, and so on. Nodes stay in the order of the text, unless it has exactly those names in another order. */
export function parseLogs(text: string): Grid {
  if (text.length > 5000) {
    throw new UnclearLogsError(`This text is too long to be logs. ${logFormatHint}`);
  }
  const { indexes, rows } = parsePastedRows(text);
  if (rows[0]?.name === undefined && /[\d-][ \t\r]*\n\s*\n\s*[\d-]/.test(text)) {
    throw new UnclearLogsError(
      'Is the blank line a node? Write - for an empty log, or remove the line.',
    );
  }
  const ordered = inOrder(rows);
  const logs = ordered.map((row) => termsOf(row, indexes.length > 0));
  const names = ordered.map(({ name }, node) => name ?? nodeLetter(node));
  const [firstIndex = 1] = indexes;
  assertValidLogs(logs, names, firstIndex);
  return buildLogGrid(logs, names, firstIndex - 1);
}

function inOrder(rows: readonly PastedRow[]): readonly PastedRow[] {
  if (rows.every(({ name }) => name === undefined)) return rows;
  // It may be the rest of the line before it.
  const unnamed = rows.find(({ name }) => name === undefined);
  if (unnamed) {
    throw new UnclearLogsError(
      `Whose log is "${unnamed.text}"? Give a name to every log, or to none.`,
    );
  }
  const twice = rows.find(
    (row) => row !== rows.find(({ name }) => name?.toLowerCase() === row.name?.toLowerCase()),
  );
  if (twice) throw new UnclearLogsError(`There are two logs for ${twice.name}.`);
  // A title, such as "Logs:", would pass for a node with an empty log.
  const title = rows.find(({ name = '', entries }) => !entries && name.length > 2);
  if (title) {
    throw new UnclearLogsError(
      `Is "${title.text}" a node? Write - for its empty log, or remove it.`,
    );
  }
  const sorted = rows.flatMap((_, node) => rows.filter(({ name }) => name === nodeLetter(node)));
  return sorted.length === rows.length ? sorted : rows;
}

const isBlank = (word: string) => /^([-–—−_∅]+|empty|none)$/i.test(word);

function termsOf({ text, entries }: PastedRow, hasIndexes: boolean): number[] {
  if (/(\(\s*\w+\s*,[^,()]+\)[\s,]*){2}|\[\s*\{|\}[\s,]*\{/.test(entries)) {
    throw new UnclearLogsError(`"${text}" has pairs. ${onlyTermsHint}`);
  }
  const hasGroups = /\d\s+\d/.test(entries) || /[\])}].*[[({]/.test(entries);
  if (hasGroups && /[\d\])}]\s*[,;]\s*[-\d[({]/.test(entries)) {
    throw new UnclearLogsError(`Is "${text}" one log, or several? ${logFormatHint}`);
  }
  const words = entries.match(/[^\s,;|()[\]{}]+/g) ?? [];
  const filled = words.slice(0, words.findLastIndex((word) => !isBlank(word)) + 1);
  const startsLate = hasIndexes && /^ *([,;|\t] *){2,}\d/.test(entries);
  if (startsLate || filled.some(isBlank) || /\d *([,;|\t] *){2,}\d/.test(entries)) {
    throw new UnclearLogsError(`"${text}" has a gap, but a log never skips an index.`);
  }
  return filled.map((word) => {
    if (!/^t?\d+$/i.test(word)) {
      throw new UnclearLogsError(
        `"${word}" in "${text}" is not a term. ${/\d/.test(word) ? onlyTermsHint : logFormatHint}`,
      );
    }
    return Number(word.replace(/t/i, ''));
  });
}
