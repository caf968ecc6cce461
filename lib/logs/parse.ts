// Reads logs as people type or paste them, and refuses those that are unclear or too large.

import type { Grid } from './grid.ts';
import { gridOf } from './grid.ts';
import type { Logs } from './logs.ts';
import { letterOf } from './logs.ts';

export const limits = { nodes: 7, entries: 12, term: 20, firstIndex: 80, nameLetters: 12 } as const;

/** Its message names what is unclear or too large. */
export class UnclearLogs extends Error {}

const example = 'Write the term of each entry, as in "1 2 4, 1 2, -", or a line for each node.';
const onlyTerms =
  'Write only the term of each entry, without its index or command, and with spaces in between, as in "1 1 2, 1 1, -".';

/** Nodes without names are A, B, and so on. Nodes stay in the order of the text, unless it has exactly those names in another order. */
export function parseLogs(text: string): Grid {
  if (text.length > 5000) throw new UnclearLogs(`This text is too long to be logs. ${example}`);
  const { indexes, rows } = withoutHeader(piecesOf(text));
  if (rows[0]?.name === undefined && /[\d-][ \t\r]*\n\s*\n\s*[\d-]/.test(text))
    throw new UnclearLogs(
      'Is the blank line a node? Write - for an empty log, or remove the line.',
    );
  const ordered = inOrder(rows);
  const logs = ordered.map((row) => termsOf(row, indexes.length > 0));
  const names = ordered.map(({ name }, node) => name ?? letterOf(node));
  const [firstIndex = 1] = indexes;
  checkLogs(logs, names, firstIndex);
  return gridOf(logs, names, firstIndex - 1);
}

/** Throws unless these are lists of terms within the limits. Whether they can occur is another question. */
export function checkLogs(
  logs: unknown,
  names: readonly string[] = [],
  firstIndex = 1,
): asserts logs is Logs {
  if (!isList(logs) || !logs.every(isList))
    throw new UnclearLogs('Expected a list of terms for each node, as in [[1, 2], [1], []].');
  if (logs.length === 0) throw new UnclearLogs(`There are no logs. ${example}`);
  if (logs.length > limits.nodes)
    throw new UnclearLogs(`There are ${logs.length} logs, but the limit is ${limits.nodes} nodes.`);
  for (const [node, log] of logs.entries()) {
    const has = `The log of ${names[node] ?? letterOf(node)} has`;
    if (log.length > limits.entries)
      throw new UnclearLogs(`${has} ${log.length} entries, but the limit is ${limits.entries}.`);
    const at = log.findIndex((term) => !isTerm(term));
    if (at === -1) continue;
    const found = typeof log[at] === 'string' ? `"${log[at]}"` : String(log[at]);
    const hint = /^[1-9]{2,}$/.test(found)
      ? ` If you mean several entries, write "${found.split('').join(' ')}".`
      : '';
    throw new UnclearLogs(
      `${has} ${found} at index ${firstIndex + at}, but a term must be a whole number from 1 to ${limits.term}.${hint}`,
    );
  }
}

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);
const isTerm = (value: unknown) =>
  typeof value === 'number' && Number.isInteger(value) && value >= 1 && value <= limits.term;

/** Comments, code fences, and what spreadsheets add. */
const isDecoration = (line: string) => /^(#(?![\s\d,;:|]*\d\W*$)|\/\/|```|sep=|,+$)/i.test(line);

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const countsFrom = (first: number | undefined, numbers: readonly number[]) =>
  numbers.every((each, place) => each - place === first);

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
    // The head of a table in Markdown has the indexes, if it has numbers.
    .replace(
      /^(\|.*)\r?\n\|[-:| ]*---.*/m,
      (_, head: string) => `index ${numbersIn(head).join(' ')}`,
    )
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !isDecoration(line));
  const [only] = lines;
  if (only === undefined || lines.length > 1) return lines;
  // A comma is between two logs only if nothing else is.
  const separator = separators.find((each) => each.test(only));
  const line = only.replace(/[,;]$/, '');
  refuseIfAmbiguous(line);
  return line.split(separator ?? ',');
}

/** Refuses a line that makes sense in two ways. */
function refuseIfAmbiguous(line: string): void {
  const groups = line.split(/\s+/).map(numbersIn);
  const areLogs = groups.every((log) => log.every((term, place) => term >= (log[place - 1] ?? 0)));
  if (/^\d+([, ]\d+)+$/.test(line) && line.includes(',') && groups.length > 1 && areLogs) {
    const [bySpaces, byCommas] = [
      groups.map((log) => log.join(' ')).join(', '),
      line.replaceAll(',', ', '),
    ];
    throw new UnclearLogs(
      `Are the spaces between the logs, or the commas? Write "${bySpaces}" or "${byCommas}".`,
    );
  }
  const pairs = /^(\(\d+, ?\d+\)[\s,]*){2,}$/.test(line) ? line.match(/\(.*?\)/g) : null;
  const sides = [0, 1].map((side) => pairs?.map((pair) => numbersIn(pair)[side] ?? 0));
  if (sides.some((side) => side && countsFrom(1, side)))
    throw new UnclearLogs(`"${line}" looks like pairs of a term and an index. ${onlyTerms}`);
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
  return { text, name: found?.[1] && nodeName(found[1]), entries: rest.slice(found?.[0].length) };
}

/** A name as a run can have it: `Server 1 (leader)` is S1, `(a)` is A, and a bare number is a server's, as in the paper. */
function nodeName(typed: string): string {
  const name = typed
    .replace(/(?<=\w)\s*\(.*/, '')
    .replace(/^(?:node|server|peer|follower)\W*([a-z])$/i, '$1')
    .replace(/^(?=(?:node|server|peer|follower)[\W_]*\d+$)(.)\D*/i, '$1')
    .replace(/[\W_]/g, '')
    .replace(/^(?=\d)/, 'S');
  if (name === '' || name.length > limits.nameLetters)
    throw new UnclearLogs(
      `Is "${typed}" a node? Its name must have 1 to ${limits.nameLetters} letters and digits.`,
    );
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The label of a row of indexes. In a table, its corner may also say what the rows are. */
const label =
  /^\W*((log )?(ind(ex(es)?|ices)|idx|pos(itions?)?|slots?)\b|#|(node|server)s?(?= *[,;|\t:]))/i;

/** Takes out the row of indexes, which has a label, or is the first row and the only one without a name. */
function withoutHeader(pieces: readonly string[]): { indexes: number[]; rows: Row[] } {
  const headers = pieces.filter((piece) => label.test(piece) && /\d/.test(piece));
  const rows = pieces.filter((piece) => !label.test(piece)).map(rowOf);
  const [first, ...others] = rows;
  const bare =
    first && /^[\W\d]+$/.test(first.text) && first.name === undefined ? numbersIn(first.text) : [];
  const isBare =
    headers.length === 0 &&
    others.length > 0 &&
    bare.length > 0 &&
    countsFrom(bare[0], bare) &&
    others.every(
      ({ name, entries }) => name !== undefined && numbersIn(entries).length <= bare.length,
    );
  const [header = '', second] = isBare && first ? [first.text] : headers;
  if (second)
    throw new UnclearLogs(`"${second.trim()}" is a second row of indexes. Keep only one.`);
  const indexes = numbersIn(header);
  const [firstIndex = 1] = indexes;
  if (
    !countsFrom(firstIndex, indexes) ||
    /[a-z]|^[^,\t]*(,,|\t\t)/i.test(header.replace(label, ''))
  )
    throw new UnclearLogs(
      `The indexes in "${header.trim()}" must be whole numbers that count up by one.`,
    );
  if (firstIndex === 0)
    throw new UnclearLogs(
      'The indexes start at 0, but in Raft, the first entry has index 1. Leave out the dummy entry, or number the entries from 1.',
    );
  if (firstIndex > limits.firstIndex)
    throw new UnclearLogs(
      `The indexes start at ${firstIndex}, but the limit is ${limits.firstIndex}. Subtract the same number from each.`,
    );
  return { indexes, rows: isBare ? others : rows };
}

function inOrder(rows: readonly Row[]): readonly Row[] {
  if (rows.every(({ name }) => name === undefined)) return rows;
  // It may be the rest of the line before it.
  const unnamed = rows.find(({ name }) => name === undefined);
  if (unnamed)
    throw new UnclearLogs(`Whose log is "${unnamed.text}"? Give a name to every log, or to none.`);
  const twice = rows.find(
    (row) => row !== rows.find(({ name }) => name?.toLowerCase() === row.name?.toLowerCase()),
  );
  if (twice) throw new UnclearLogs(`There are two logs for ${twice.name}.`);
  // A title, such as "Logs:", would pass for a node with an empty log.
  const title = rows.find(({ name = '', entries }) => !entries && name.length > 2);
  if (title)
    throw new UnclearLogs(`Is "${title.text}" a node? Write - for its empty log, or remove it.`);
  const sorted = rows.flatMap((_, node) => rows.filter(({ name }) => name === letterOf(node)));
  return sorted.length === rows.length ? sorted : rows;
}

const isBlank = (word: string) => /^([-–—−_∅]+|empty|none)$/i.test(word);

function termsOf({ text, entries }: Row, hasIndexes: boolean): number[] {
  if (/(\(\s*\w+\s*,[^,()]+\)[\s,]*){2}/.test(entries))
    throw new UnclearLogs(`"${text}" has pairs. ${onlyTerms}`);
  const hasGroups = /\d\s+\d/.test(entries) || /[\])}].*[[({]/.test(entries);
  if (hasGroups && /[\d\])}]\s*[,;]\s*[-\d[({]/.test(entries))
    throw new UnclearLogs(`Is "${text}" one log, or several? ${example}`);
  const words = entries.match(/[^\s,;|()[\]{}]+/g) ?? [];
  const filled = words.slice(0, words.findLastIndex((word) => !isBlank(word)) + 1);
  const startsLate = hasIndexes && /^ *([,;|\t] *){2,}\d/.test(entries);
  if (startsLate || filled.some(isBlank) || /\d *([,;|\t] *){2,}\d/.test(entries))
    throw new UnclearLogs(`"${text}" has a gap, but a log never skips an index.`);
  return filled.map((word) => {
    if (!/^t?\d+$/i.test(word))
      throw new UnclearLogs(
        `"${word}" in "${text}" is not a term. ${/\d/.test(word) ? onlyTerms : example}`,
      );
    return Number(word.replace(/t/i, ''));
  });
}
