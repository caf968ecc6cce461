// Readers paste logs from exams, spreadsheets, Markdown tables, JSON, and their programs' output.
// This file splits such a text into rows: one for each node, with its name if it has one, and
// perhaps a header with the log indexes. parse.ts then reads the terms in each row.

import { logPuzzleLimits, onlyTermsHint, UnclearLogsError } from './limits.ts';

/**
 * Whether a line is a comment, a code fence, or a spreadsheet's `sep=,` or `,,,`. A `#` that is
 * followed only by two or more numbers, as in `# 1 2 3`, is a row of indexes and not a comment.
 */
const isDecoration = (line: string) => /^(#(?!(\W+\d+){2,}\W*$)|\/\/|```|sep=|,+$)/i.test(line);

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
/** Whether the numbers are `first`, `first + 1`, and so on. */
const countsFrom = (first: number | undefined, numbers: readonly number[]) =>
  numbers.every((each, position) => each - position === first);

/** What may separate the logs on a single line, in order of preference. */
const separators = [
  // "1 2; 1" or "1 2 / 1"
  /[;/]/,
  // The space before a name, as in "A: 1 2, B: 1" or "Node A: 1 Node B: 1"
  /(?<!node|server)[\s,]+(?=(?:node |server |[a-z])\w*\s*[:=])/i,
  // The space after a closing bracket, as in "[1 2] [1]" or "(1,2), ()"
  /(?<=[\]}]|[\d(]\))[\s,]*/,
  // "1 2 | 1"
  /\|/,
];

/**
 * Splits the text into a piece for each row: at line breaks, or at separators if there are none.
 */
function splitIntoPieces(text: string): string[] {
  const lines = stripFormatting(text)
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !isDecoration(line));
  const [onlyLine] = lines;
  if (onlyLine === undefined || lines.length > 1) return lines;

  // A comma separates logs only if nothing else does.
  const separator = separators.find((each) => each.test(onlyLine)) ?? ',';
  const line = onlyLine.replace(/[,;]$/, '');
  refuseIfAmbiguous(line);
  return line.split(separator);
}

function stripFormatting(text: string): string {
  return text
    .normalize('NFKC')
    // Drop quotes, asterisks, and single backticks, but keep code fences.
    .replace(/["'“”‘’*]|(?<!`)`(?!`)/g, '')
    .trim()
    // Go prints a map as "map[0:[1 2] 1:[1]]".
    .replace(/^map(?=\[)/, '')
    // Unwrap "[[1], [2]]" or "{A: [1], B: [2]}" to what is inside the outer brackets.
    .replace(/^[[{]\s*((?:\w+\s*:\s*)?[[{].*[\]}]),?\s*[\]}];?$/s, '$1')
    // Indented JSON has each term on a line of its own. Put such a log on one line.
    .replace(/\[[\d\s,]*\]/g, (log) => (/^\[\s*\n/.test(log) ? log.replace(/\s+/g, ' ') : log))
    // The head of a Markdown table, "| | 1 | 2 |" above "|---|---|---|", becomes "index 1 2".
    .replace(
      /^(\|.*)\r?\n\|[-:| ]*---.*/m,
      (_, head: string) => `index ${numbersIn(head).join(' ')}`,
    );
}

/** Refuses a line that makes sense in two ways. */
function refuseIfAmbiguous(line: string): void {
  // "1,1,2 1,1" is either the logs 1 1 2 and 1 1, or the logs 1, 1, 2 1, and 1.
  const groups = line.split(/\s+/).map(numbersIn);
  // The first reading makes sense only if the terms in each group never decrease.
  const areLogs = groups.every((log) => log.every((term, i) => term >= (log[i - 1] ?? 0)));
  const mixesSeparators = /^\d+([, ]\d+)+$/.test(line) && line.includes(',') && groups.length > 1;
  if (mixesSeparators && areLogs) {
    const bySpaces = groups.map((log) => log.join(' ')).join(', ');
    const byCommas = line.replaceAll(',', ', ');
    throw new UnclearLogsError(
      `It is unclear whether the spaces or the commas separate the logs. Write either "${bySpaces}" or "${byCommas}".`,
    );
  }

  // "(1,1) (1,2)" is either two logs, or two entries with their indexes. The second reading
  // makes sense only if the pairs' left numbers, or their right numbers, count 1, 2, and so on.
  if (!/^(\(\d+, ?\d+\)[\s,]*){2,}$/.test(line)) return;
  const pairs = (line.match(/\(.*?\)/g) ?? []).map(numbersIn);
  const sides = [0, 1].map((side) => pairs.map((pair) => pair[side] ?? 0));
  if (sides.some((numbers) => countsFrom(1, numbers))) {
    throw new UnclearLogsError(
      `"${line}" looks like pairs of a term and an index. ${onlyTermsHint}`,
    );
  }
}

export interface PastedRow {
  /** The whole row, for error messages. */
  readonly text: string;
  readonly name: string | undefined;
  /** The text after the name. */
  readonly entries: string;
}

/**
 * The ways in which a row may begin with a name, in order of preference. Each captures the name.
 */
const namePatterns = [
  // "A:", "Server 1 (leader):", "S1 = ", or "A ->"
  /^([a-z][\w ()-]*?|\(?\w\)?)\s*(?::|=(?!\d)|->|→)/i,
  // "(a)", "a)", or "a."
  /^\(?([a-z])[).]/i,
  // "1) " or "1. "
  /^(\d)[).]\s/,
  // A common name needs no punctuation: "node 1", "leader", "S1", or "A"
  /^((?:node|server|peer|follower) ?\w|leader|[snp]\d|[a-g])(?=$|[\s,;|[(=])=?/i,
];

function parseRow(piece: string): PastedRow {
  const text = piece.trim();
  if (text === '') {
    throw new UnclearLogsError('One of the logs is blank. Write "-" for an empty log.');
  }

  // Drop the left border of a table, or the bullet of a list item.
  const content = text.replace(/^(\||[-•] (?=[a-z]))\s*/i, '');
  const match = namePatterns.map((pattern) => pattern.exec(content)).find((each) => each !== null);
  if (!match) return { text, name: undefined, entries: content };

  const [label, name = ''] = match;
  return { text, name: normalizeName(name), entries: content.slice(label.length) };
}

/** Turns a name into a valid ID for a simulated node: letters and digits, with a capital first. */
function normalizeName(input: string): string {
  const name = input
    // "S1 (leader)" and "S1 log" become "S1".
    .replace(/(?<=\w)(\s*\(.*|\s+logs?$)/i, '')
    // "Node X" becomes "X".
    .replace(/^(?:node|server|peer|follower)\W*([a-z])$/i, '$1')
    // "Server 3" becomes "S3".
    .replace(/^(?=(?:node|server|peer|follower)[\W_]*\d+$)(.)\D*/i, '$1')
    .replace(/[\W_]/g, '')
    // A bare number is a server's, as in the paper: "1" becomes "S1".
    .replace(/^(?=\d)/, 'S');
  if (name === '' || name.length > logPuzzleLimits.nameLetters) {
    throw new UnclearLogsError(
      `"${input}" is not a valid node name. A name must have 1 to ${logPuzzleLimits.nameLetters} letters or digits.`,
    );
  }
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/**
 * Matches the label of a row of indexes, such as "index", "idx", "slot", or "#". The corner of a
 * table may instead say what the rows are, as in "node,1,2,3".
 */
const indexLabel =
  /^\W*((log )?(ind(ex(es)?|ices)|idx|pos(itions?)?|slots?)\b|#|(node|server)s?(?= *[,;|\t]))/i;

/** Splits a text into the rows of the nodes, and the indexes in its header, if it has one. */
export function parsePastedRows(text: string): { indexes: number[]; rows: PastedRow[] } {
  const pieces = splitIntoPieces(text);
  // A piece with an index label is never a node's row. Without any numbers, it is ignored.
  const headers = pieces.filter((piece) => indexLabel.test(piece) && /\d/.test(piece));
  const rows = pieces.filter((piece) => !indexLabel.test(piece)).map(parseRow);

  const [firstRow, ...otherRows] = rows;
  if (headers.length === 0 && firstRow && isUnlabeledHeader(firstRow, otherRows)) {
    return { indexes: parseIndexes(firstRow.text), rows: otherRows };
  }

  const [header = '', secondHeader] = headers;
  if (secondHeader) {
    throw new UnclearLogsError(
      `"${secondHeader.trim()}" is a second row of indexes. Keep only one.`,
    );
  }
  return { indexes: parseIndexes(header), rows };
}

/** Whether a row without a name counts up by one, above named rows that are no longer than it. */
function isUnlabeledHeader(row: PastedRow, rowsBelow: readonly PastedRow[]): boolean {
  if (row.name !== undefined || rowsBelow.length === 0) return false;

  const hasLetters = !/^[\W\d]+$/.test(row.text);
  const numbers = numbersIn(row.text);
  if (hasLetters || numbers.length === 0 || !countsFrom(numbers[0], numbers)) return false;

  return rowsBelow.every(
    ({ name, entries }) => name !== undefined && numbersIn(entries).length <= numbers.length,
  );
}

function parseIndexes(header: string): number[] {
  const indexes = numbersIn(header);
  const [firstIndex = 1] = indexes;

  // This catches letters, as in "index S1 S2", and an empty first cell, as in "node,,11".
  const hasBadCell = /[a-z]|^[^,\t]*(,,|\t\t)/i.test(header.replace(indexLabel, ''));
  if (!countsFrom(firstIndex, indexes) || hasBadCell) {
    throw new UnclearLogsError(
      `The indexes in "${header.trim()}" must be whole numbers that count up by one. Put each node's log in a row below the indexes, not in a column.`,
    );
  }
  if (firstIndex === 0) {
    throw new UnclearLogsError(
      'The indexes start at 0, but in Raft, the first entry has index 1. Leave out the dummy entry, or number the entries from 1.',
    );
  }
  if (firstIndex > logPuzzleLimits.firstIndex) {
    throw new UnclearLogsError(
      `The indexes start at ${firstIndex}, but the first index can be at most ${logPuzzleLimits.firstIndex}. Subtract the same number from every index.`,
    );
  }
  return indexes;
}
