// Lays out the code of a problem for a terminal. If rows are short, they go to the lines that run and that the student wrote, in whichever function.

import { stripStyles, applyStyle, wrapToColumns } from '../../terminal/text.ts';
import type { ShownCode } from '../../exercise/problem.ts';

interface Excerpts {
  /** The rows that the code that decides takes, with its headings. */
  readonly neededRows: number;
  /** All of the code, in at most so many rows. */
  readonly show: (rows: number) => string[];
}

/** The order in which lines get room. */
const ranks = { marked: 0, own: 1, supplied: 2, suppliedHelper: 3, filler: 4 };

interface Line {
  readonly rows: readonly string[];
  readonly rank: number;
  /** The excerpts take their turns in order, but the first two share one: either may have the fault. */
  readonly turn: number;
  /** How many lines of the same rank lie from this one to the marked line, or to the start. */
  readonly distance: number;
}

interface Listing {
  readonly code: ShownCode;
  readonly lines: readonly Line[];
}

export const cleanTerminalText = (text: string) => stripStyles(text.replaceAll('\t', '  '));

export function layOutExcerpts(code: readonly ShownCode[], columns: number): Excerpts {
  const listings = code.map((each, place) => listingOf(each, place, columns));
  const inOrder = listings
    .flatMap(({ lines }) => lines)
    .toSorted((a, b) => a.rank - b.rank || a.turn - b.turn || a.distance - b.distance);
  const countUpTo = (rank: number) => inOrder.filter((line) => line.rank <= rank).length;
  const withFirst = (count: number, isTight = false) =>
    fold(listings, new Set(inOrder.slice(0, count)), columns, isTight);
  const show = (rows: number) => {
    for (let count = Math.min(inOrder.length, rows); count > 0; count--) {
      // Half of a signature is of no use.
      const [last, next] = inOrder.slice(count - 1);
      if (last?.rank === ranks.filler && last.turn === next?.turn) continue;
      // Headings give way if all of the student's lines fit then.
      for (const isTight of count === countUpTo(ranks.own) ? [false, true] : [false]) {
        const shown = withFirst(count, isTight);
        if (shown.length <= rows) return shown;
      }
    }
    return withFirst(0).slice(0, rows);
  };
  return { neededRows: withFirst(countUpTo(ranks.supplied)).length, show };
}

const digitsOf = ({ line, lines }: ShownCode) =>
  Math.max(3, String(line + lines.length - 1).length);

const gutter = (text: string, code: ShownCode) =>
  applyStyle('quiet', `${text.padStart(digitsOf(code))} │ `);

/** The place of an error has its heading even without code. */
const isPlace = ({ lines, markedLine }: ShownCode) =>
  lines.length === 0 || markedLine !== undefined;

function listingOf(code: ShownCode, place: number, columns: number): Listing {
  const { line, lines, markedLine, suppliedLines, fillerLines } = code;
  const focus = markedLine ?? line;
  const isSuppliedHelper = place > 0 && suppliedLines?.length === lines.length;
  const rankOf = (number: number, text: string) => {
    if (number === markedLine) return ranks.marked;
    if (text.trim() === '' || fillerLines?.includes(number)) return ranks.filler;
    if (isSuppliedHelper) return ranks.suppliedHelper;
    return suppliedLines?.includes(number) ? ranks.supplied : ranks.own;
  };
  const rankOfLine = lines.map((text, index) => rankOf(line + index, text));
  const all = lines.map(cleanTerminalText).map((text, index) => {
    const number = line + index;
    const indent = ' '.repeat(Math.min(text.search(/\S|$/), columns / 4));
    const mark = number === markedLine ? applyStyle('bad', '>') : ' ';
    const width = columns - digitsOf(code) - indent.length - 4;
    const rows = wrapToColumns(text.trim(), text.trim().length > width ? width - 2 : width).map(
      (row, at) =>
        at === 0
          ? `${mark}${gutter(String(number), code)}${indent}${row}`
          : ` ${gutter('', code)}${indent}  ${row}`,
    );
    const rank = rankOf(number, text);
    const between = rankOfLine.slice(...[index, focus - line].toSorted((a, b) => a - b));
    const distance = between.filter((other) => other === rank).length;
    return { rows, rank, turn: Math.max(1, place), distance };
  });
  return { code, lines: all };
}

/** A last row below each heading counts the student's lines that are missing from there to the next. If `isTight`, the excerpts of a file share a heading. */
function fold(
  listings: readonly Listing[],
  kept: ReadonlySet<Line>,
  columns: number,
  isTight: boolean,
): string[] {
  const isKept = (line: Line) => kept.has(line);
  const groups: Listing[][] = [];
  for (const each of listings) {
    const last = groups.at(-1);
    const sharesHeading = isTight && last?.[0]?.code.file === each.code.file;
    if (isPlace(each.code) || (each.lines.some(isKept) && !sharesHeading)) groups.push([each]);
    else last?.push(each);
  }
  return groups.flatMap(([first, ...others]) => {
    if (!first) return [];
    const { file, line, markedLine = line } = first.code;
    const shown = [first, ...others.filter(({ lines }) => lines.some(isKept))];
    const labels = shown.flatMap(({ code }) => code.label ?? []).join(', ');
    const heading = wrapToColumns(
      cleanTerminalText(`${file}:${markedLine} ${labels}`.trimEnd()),
      columns,
    );
    const rows = shown.flatMap(({ lines }, at) => keptRows(lines, kept, at > 0));
    const all = [first, ...others].flatMap(({ lines }) => lines);
    const missing = all
      .slice(all.findLastIndex(isKept) + 1)
      .filter(({ rank }) => rank === ranks.own).length;
    const count = ` ${gutter('…', first.code)}${missing} more ${missing === 1 ? 'line' : 'lines'}`;
    return [
      ...heading.map((row) => applyStyle('strong', row)),
      ...rows,
      ...(rows.length > 0 && missing > 0 ? [count] : []),
    ];
  });
}

/** ⋮ marks the line after a fold, or after another excerpt. */
const keptRows = (lines: readonly Line[], kept: ReadonlySet<Line>, followsOther: boolean) =>
  lines.flatMap((line, at) => {
    if (!kept.has(line)) return [];
    const above = lines.slice(0, at);
    const skips = above.some((other) => kept.has(other))
      ? above.slice(-1).some((other) => !kept.has(other))
      : followsOther || above.some(({ rank }) => rank < ranks.filler);
    return line.rows.map((row, part) => (skips && part === 0 ? row.replace(/^ /, '⋮') : row));
  });
