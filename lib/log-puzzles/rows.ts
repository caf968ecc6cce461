// Divides the text of some logs into rows: one for each node, with its name, and perhaps one with the indexes.

import { logPuzzleLimits, onlyTermsHint, UnclearLogsError } from './limits.ts';

/** Comments, code fences, and what spreadsheets add. */
const isDecoration = (line: string) => /^(#(?!(\W+\d+){2,}\W*$)|\/\/|```|sep=|,+$)/i.test(line);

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
    // As Go prints a map.
    .replace(/^map(?=\[)/, '')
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
    throw new UnclearLogsError(
      `Are the spaces between the logs, or the commas? Write "${bySpaces}" or "${byCommas}".`,
    );
  }
  const pairs = /^(\(\d+, ?\d+\)[\s,]*){2,}$/.test(line) ? line.match(/\(.*?\)/g) : null;
  const sides = [0, 1].map((side) => pairs?.map((pair) => numbersIn(pair)[side] ?? 0));
  if (sides.some((side) => side && countsFrom(1, side))) {
    throw new UnclearLogsError(
      `"${line}" looks like pairs of a term and an index. ${onlyTermsHint}`,
    );
  }
}

export interface PastedRow {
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

function rowOf(piece: string): PastedRow {
  const text = piece.trim();
  if (text === '') {
    throw new UnclearLogsError('One of the logs is blank. Write - for an empty log.');
  }
  const rest = text.replace(/^(\||[-•] (?=[a-z]))\s*/i, '');
  const found = names.map((name) => name.exec(rest)).find((each) => each !== null);
  return { text, name: found?.[1] && nodeName(found[1]), entries: rest.slice(found?.[0].length) };
}

/** A name as a run can have it: `Server 1 (leader)` is S1, `(a)` is A, and a bare number is a server's, as in the paper. */
function nodeName(typed: string): string {
  const name = typed
    .replace(/(?<=\w)(\s*\(.*|\s+logs?$)/i, '')
    .replace(/^(?:node|server|peer|follower)\W*([a-z])$/i, '$1')
    .replace(/^(?=(?:node|server|peer|follower)[\W_]*\d+$)(.)\D*/i, '$1')
    .replace(/[\W_]/g, '')
    .replace(/^(?=\d)/, 'S');
  if (name === '' || name.length > logPuzzleLimits.nameLetters) {
    throw new UnclearLogsError(
      `Is "${typed}" a node? Its name must have 1 to ${logPuzzleLimits.nameLetters} letters and digits.`,
    );
  }
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The label of a row of indexes. In a table, its corner may also say what the rows are. */
const label =
  /^\W*((log )?(ind(ex(es)?|ices)|idx|pos(itions?)?|slots?)\b|#|(node|server)s?(?= *[,;|\t]))/i;

/** The row of indexes has a label, or is the first row and the only one without a name. */
export function parsePastedRows(text: string): { indexes: number[]; rows: PastedRow[] } {
  const pieces = piecesOf(text);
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
  if (second) {
    throw new UnclearLogsError(`"${second.trim()}" is a second row of indexes. Keep only one.`);
  }
  const indexes = numbersIn(header);
  const [firstIndex = 1] = indexes;
  if (
    !countsFrom(firstIndex, indexes) ||
    /[a-z]|^[^,\t]*(,,|\t\t)/i.test(header.replace(label, ''))
  ) {
    throw new UnclearLogsError(
      `The indexes in "${header.trim()}" must be whole numbers that count up by one. Each node needs a row below them, not a column.`,
    );
  }
  if (firstIndex === 0) {
    throw new UnclearLogsError(
      'The indexes start at 0, but in Raft, the first entry has index 1. Leave out the dummy entry, or number the entries from 1.',
    );
  }
  if (firstIndex > logPuzzleLimits.firstIndex) {
    throw new UnclearLogsError(
      `The indexes start at ${firstIndex}, but the limit is ${logPuzzleLimits.firstIndex}. Subtract the same number from each.`,
    );
  }
  return { indexes, rows: isBare ? others : rows };
}
