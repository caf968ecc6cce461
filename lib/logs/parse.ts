// Reads logs as people type or paste them, and refuses those that are unclear or too large.

import type { Logs } from './logs.ts';
import { nameOf } from './logs.ts';

export const limits = { nodes: 7, entries: 12, term: 20 } as const;

/** Its message names what is unclear or too large. */
export class UnclearLogs extends Error {}

const example = 'Write the term of each entry, as in "1 2 4, 1 2, -", or a line for each node.';

/** The shortest form that `parseLogs` reads: `1 2 4, 1 2, -`. */
export const formatLogs = (logs: Logs): string =>
  logs.map((log) => log.join(' ') || '-').join(', ');

/** The terms of each log. Nodes are A, B, … in the order of the text, unless it has exactly those names in another order. */
export function parseLogs(text: string): number[][] {
  if (text.length > 5000) throw new UnclearLogs(`This text is too long to be logs. ${example}`);
  const rows = piecesOf(text).map(rowOf);
  if (rows[0]?.name === undefined && /[\d-][ \t\r]*\n\s*\n\s*[\d-]/.test(text))
    throw new UnclearLogs(
      'Is the blank line a node? Write - for an empty log, or remove the line.',
    );
  const logs = inOrder(rows).map(termsOf);
  checkLogs(logs);
  return logs;
}

/** Throws unless these are lists of terms within the limits. Whether they can occur is another question. */
export function checkLogs(logs: unknown): asserts logs is Logs {
  if (!isList(logs) || !logs.every(isList))
    throw new UnclearLogs('Expected a list of terms for each node, as in [[1, 2], [1], []].');
  if (logs.length === 0) throw new UnclearLogs(`There are no logs. ${example}`);
  if (logs.length > limits.nodes)
    throw new UnclearLogs(`There are ${logs.length} logs, but the limit is ${limits.nodes} nodes.`);
  for (const [node, log] of logs.entries()) {
    const has = `The log of ${nameOf(node)} has`;
    if (log.length > limits.entries)
      throw new UnclearLogs(`${has} ${log.length} entries, but the limit is ${limits.entries}.`);
    const at = log.findIndex((term) => !isTerm(term));
    if (at === -1) continue;
    const found = typeof log[at] === 'string' ? `"${log[at]}"` : String(log[at]);
    throw new UnclearLogs(
      `${has} ${found} at index ${at + 1}, but a term must be a whole number from 1 to ${limits.term}.`,
    );
  }
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
const isTerm = (value: unknown) =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= limits.term;

/** Comments, code fences, what spreadsheets add, and a row of indexes. */
const isDecoration = (line: string) => /^(#|\/\/|```|sep=|,+$|\W*(log )?index\b)/i.test(line);

/** What may be between the logs on one line: a mark, the space before a name, or the space after a bracket. */
const separators = [
  /[;/]/,
  /(?<!node|server)[\s,]+(?=(?:node |server |[a-z])\w*\s*[:=])/i,
  /(?<=[\]}]|[\d(]\))[\s,]*/,
  /\|/,
];

/** The text of each log. */
function piecesOf(text: string): string[] {
  const lines = text
    .normalize('NFKC')
    .replace(/["'“”‘’*]|(?<!`)`(?!`)/g, '')
    .trim()
    .replace(/^[[{]\s*((?:\w+\s*:\s*)?[[{].*[\]}]),?\s*[\]}];?$/s, '$1')
    .replace(/\[[\d\s,]*\]/g, (log) => (/^\[\s*\n/.test(log) ? log.replace(/\s+/g, ' ') : log))
    .replace(/^\|.*\r?\n\|[-:| ]*---.*/m, '')
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !isDecoration(line));
  const [only] = lines;
  if (only === undefined || lines.length > 1) return lines;
  // A comma is between two logs only if nothing else is.
  const separator = separators.find((each) => each.test(only));
  return only.replace(/[,;]$/, '').split(separator ?? ',');
}

interface Row {
  readonly text: string;
  readonly name: string | undefined;
  readonly entries: string;
}

const names = [
  /^([a-z][\w ()-]*?|\(?\w\)?)\s*(?::|=(?!\d)|->|→)/i,
  /^\(?([a-z])[).]/i,
  /^(\d)[).]\s/,
  /^((?:node|server|peer|follower) ?\w|leader|[snp]\d|[a-g])(?=$|[\s,;|[(=])=?/i,
];

function rowOf(piece: string): Row {
  const text = piece.trim();
  if (text === '') throw new UnclearLogs('One of the logs is blank. Write - for an empty log.');
  const rest = text.replace(/^(\||[-•] (?=[a-z]))\s*/i, '');
  const found = names.map((name) => name.exec(rest)).find((each) => each !== null);
  const name = found?.[1]?.replace(/^(node|server) (?=[a-z]$)/i, '').toUpperCase();
  return { text, name, entries: rest.slice(found?.[0].length) };
}

function inOrder(rows: readonly Row[]): readonly Row[] {
  if (rows.every(({ name }) => name === undefined)) return rows;
  // It may be a row of indexes, or the rest of the line before it.
  const unnamed = rows.find(({ name }) => name === undefined);
  if (unnamed)
    throw new UnclearLogs(`Whose log is "${unnamed.text}"? Give a name to every log, or to none.`);
  const twice = rows.find((row) => row !== rows.find(({ name }) => name === row.name));
  if (twice) throw new UnclearLogs(`There are two logs for ${twice.name}.`);
  // A title, such as "Logs:", would pass for a node with an empty log.
  const title = rows.find(
    ({ name = '', entries }) => !entries && !/^((NODE|SERVER) ?|\w)?\w$/.test(name),
  );
  if (title)
    throw new UnclearLogs(`Is "${title.text}" a node? Write - for its empty log, or remove it.`);
  const sorted = rows.flatMap((_, node) => rows.filter(({ name }) => name === nameOf(node)));
  return sorted.length === rows.length ? sorted : rows;
}

const isBlank = (word: string) => /^([-–—−_∅]+|empty|none)$/i.test(word);

function termsOf({ text, entries }: Row): number[] {
  const hasGroups = /\d\s+\d/.test(entries) || /[\])}].*[[({]/.test(entries);
  if (hasGroups && /[\d\])}]\s*[,;]\s*[-\d[({]/.test(entries))
    throw new UnclearLogs(`Is "${text}" one log, or several? ${example}`);
  const words = entries.match(/[^\s,;|()[\]{}]+/g) ?? [];
  const filled = words.slice(0, words.findLastIndex((word) => !isBlank(word)) + 1);
  if (filled.some(isBlank) || /\d *([,;|\t] *){2,}\d/.test(entries))
    throw new UnclearLogs(`"${text}" has a gap, but a log never skips an index.`);
  return filled.map((word) => {
    if (!/^t?\d+$/i.test(word))
      throw new UnclearLogs(`"${word}" in "${text}" is not a term. ${example}`);
    return Number(word.replace(/t/i, ''));
  });
}
