// Lays out the code of a problem for a terminal, and folds it if rows are short.

import { plainText, styled, wrap } from '../../terminal/text.ts';
import type { ShownCode } from '../../exercise/problem.ts';

interface Excerpts {
  /** The rows that the code that decides takes, with its headings. */
  readonly neededRows: number;
  /** All of the code, in at most so many rows. */
  readonly show: (rows: number) => string[];
}

export const clean = (text: string) => plainText(text.replaceAll('\t', '  '));

export function layOutExcerpts(code: readonly ShownCode[], columns: number): Excerpts {
  const parts = code.map((each) => listing(each, columns));
  // A helper that came with the exercise gets only the rows that are left over.
  const needed = code.map((each, at) =>
    at > 0 && each.suppliedLines?.length === each.lines.length
      ? 0
      : rowsOfStatements(each, columns),
  );
  const show = (rows: number) => {
    const shown = parts.map((): string[] => []);
    for (const limits of [needed, []])
      for (const [at, part] of parts.entries()) {
        const room = rows - shown.toSpliced(at, 1).flat().length;
        shown[at] = part(Math.min(limits[at] ?? Infinity, room));
      }
    return shown.flat();
  };
  return { neededRows: needed.reduce((sum, each) => sum + each, 0), show };
}

/** A comment, closing brackets, or the signature of a function, which its heading names. */
const filler = /^\s*(\/\/.*|\/?\*.*|[\])};,]*)$|^(export )?function .*[({]$|^\): .*\{$/;

/** How many lines a function's signature takes before its closing parenthesis, if each parameter has its own. */
const countSignatureLines = (lines: readonly string[]) =>
  /^(export )?function .*\($/.test(lines[0] ?? '')
    ? lines.findIndex((text) => text.startsWith(')'))
    : 0;

function rowsOfCode(
  { file, line, lines, label, markedLine, suppliedLines }: ShownCode,
  columns: number,
) {
  const focus = markedLine ?? line;
  const heading = wrap(clean(`${file}:${focus}${label ? ` ${label}` : ''}`), columns);
  const digits = Math.max(3, String(line + lines.length - 1).length);
  const gutter = (text: string) => styled('quiet', `${text.padStart(digits)} │ `);
  const all = lines.map(clean).map((text, index) => {
    const number = line + index;
    const indent = ' '.repeat(Math.min(text.search(/\S|$/), columns / 4));
    const mark = number === markedLine ? styled('bad', '>') : ' ';
    const width = columns - digits - indent.length - 4;
    const rows = wrap(text.trim(), text.trim().length > width ? width - 2 : width).map((row, at) =>
      at === 0
        ? `${mark}${gutter(String(number))}${indent}${row}`
        : ` ${gutter('')}${indent}  ${row}`,
    );
    const isFiller =
      number !== markedLine && (index < countSignatureLines(lines) || filler.test(text));
    const isSupplied = suppliedLines?.includes(number) === true;
    return { rows, isFiller, isSupplied, distance: Math.abs(number - focus) };
  });
  return { heading, all, gutter };
}

function rowsOfStatements(code: ShownCode, columns: number): number {
  const { heading, all } = rowsOfCode(code, columns);
  return heading.length + all.flatMap(({ rows, isFiller }) => (isFiller ? [] : rows)).length;
}

/** Lines without a statement are folded first, then supplied ones, and then those farthest from the marked line, or from the start. ⋮ marks the line after a fold, and a last row counts the lines below. */
function listing(code: ShownCode, columns: number): Excerpts['show'] {
  const { heading, all, gutter } = rowsOfCode(code, columns);
  const byWorth = all.toSorted(
    (a, b) =>
      Number(a.isFiller) - Number(b.isFiller) ||
      Number(a.isSupplied) - Number(b.isSupplied) ||
      a.distance - b.distance,
  );
  return (rows) => {
    for (let count = Math.min(all.length, rows); count > 0; count--) {
      const kept = new Set(byWorth.slice(0, count));
      const below = all.slice(all.findLastIndex((each) => kept.has(each)) + 1);
      const folded = below.some(({ isFiller }) => !isFiller) ? below.length : 0;
      const shown = [
        ...heading.map((row) => styled('strong', row)),
        ...all.flatMap((each, at) => {
          if (!kept.has(each)) return [];
          const above = all.slice(0, at);
          const skips =
            above.slice(-1).some((other) => !kept.has(other)) &&
            above.some((other) => kept.has(other) || !other.isFiller);
          return each.rows.map((row, place) =>
            skips && place === 0 ? row.replace(/^ /, '⋮') : row,
          );
        }),
        ...(folded > 0 ? [` ${gutter('…')}${folded} more ${folded === 1 ? 'line' : 'lines'}`] : []),
      ];
      if (shown.length <= rows) return shown;
    }
    // A heading alone is of use only as the place of an error.
    const isPlace = all.length === 0 || code.markedLine !== undefined;
    return isPlace && heading.length <= rows ? heading : [];
  };
}
