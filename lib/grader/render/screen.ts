// Lays out a problem for a terminal, as a compiler does an error. If rows are short, prose gives way to code.

import { fitted, plainText, styled, wrap } from '../../terminal/text.ts';
import type { Problem, ShownCode } from '../../exercise/problem.ts';

interface Room {
  readonly columns: number;
  /** May be Infinity. */
  readonly rows: number;
}

/** The rows that each part gets before any part gets more. Those of code include its heading. */
const firstRows = {
  says: 4,
  code: 4,
  codeBesideDrawing: 7,
  codeOfStory: 9,
  facts: 7,
  factsOfStory: 4,
  printed: 3,
  background: 1,
};

/** What a screen of 24 rows leaves for a problem, below two rows of news. */
const rowsWithoutHint = 20;

/** A part of the screen, in at most so many rows. */
type Part = (rows: number) => string[];

/** At most `rows` lines of at most `columns` each, after a mark such as ✗. Nothing in the problem can control the terminal. */
export function layOutProblem(
  mark: string,
  problem: Problem,
  { columns, rows }: Room,
  cluster: readonly string[] = [],
): string[] {
  const opening = hanging(`${mark} `, problem.says, columns);
  const says: Part = (room) => cut(opening, room);
  const told = problem.story ? hanging('  ', problem.story.join(' '), columns) : [];
  const story: Part = (room) => cut(told, room);
  const drawing: Part = (room) => (cluster.length > room ? [] : cluster.map((row) => `  ${row}`));
  // The last fact of a story tells what the code has done, so it outlasts the others.
  const outcomeAt = problem.story ? -1 : Infinity;
  const facts = sentences(problem.facts.slice(0, outcomeAt), columns);
  const outcome = sentences(problem.facts.slice(outcomeAt), columns);
  const code = problem.code.map((each) => listing(each, columns));
  const printed = prints(problem.printed ?? [], columns);
  const background = sentences(problem.background ?? [], columns);
  const shown = new Map<Part, string[]>();
  const rowsOf = (part: Part) => shown.get(part) ?? [];
  const free = () => rows - [...shown.values()].flat().length;
  const grow = (parts: readonly Part[], upTo = Infinity) => {
    for (const part of parts) shown.set(part, part(Math.min(upTo, rowsOf(part).length + free())));
  };
  // A helper that came with the exercise gets only the rows that are left over.
  const needed = problem.code.map((each, at) =>
    at > 0 && each.suppliedLines?.length === each.lines.length
      ? 0
      : rowsOfStatements(each, columns),
  );
  grow([says], firstRows.says);
  grow([story]);
  grow(code.slice(0, 1), Math.min(needed[0] ?? 0, firstRows.code));
  grow([outcome]);
  // An open hint takes its rows from the drawing and the values, because it speaks of the code.
  if (problem.story && problem.code[0] && rows >= rowsWithoutHint) {
    const own = rowsOfOwnLines(problem.code[0], columns);
    grow([printed], 2);
    grow([drawing]);
    grow(code.slice(0, 1), Math.min(own, firstRows.codeBesideDrawing));
    grow([facts], firstRows.factsOfStory);
  }
  grow(
    code.slice(0, 1),
    problem.story ? Math.min(needed[0] ?? 0, firstRows.codeOfStory) : firstRows.code,
  );
  grow([facts], problem.story ? firstRows.factsOfStory : firstRows.facts);
  // Two rows hold a heading and one printed line.
  grow([printed], 2);
  if (problem.story) grow(code.slice(0, 1), needed[0]);
  grow([drawing]);
  grow([printed], firstRows.printed);
  grow([background], firstRows.background);
  // A whole function tells more than the starts of several. But a long first piece shares the room with the second.
  const forSecond = Math.min(needed[1] ?? 0, Math.ceil(free() / 2));
  for (const [at, part] of code.entries()) {
    const room = rowsOf(part).length + free() - (at === 0 ? forSecond : 0);
    grow([part], Math.min(needed[at] ?? 0, room));
  }
  if (problem.story) grow([facts, printed]);
  grow(code);
  grow([says, facts, printed, background]);
  const main = problem.story
    ? [[says, story], [drawing], [...code, facts, outcome]]
    : [[says, facts], code];
  const blocks = [...main, [printed], [background]]
    .map((parts) => parts.flatMap(rowsOf))
    .filter((block) => block.length > 0);
  return blocks
    .flatMap((block, index) => (index > 0 && index <= free() ? ['', ...block] : block))
    .map((line) => fitted(line, columns));
}

const clean = (text: string) => plainText(text.replaceAll('\t', '  '));

/** The text after a lead. Its further rows have the same indentation, or `indent`. */
const hanging = (lead: string, text: string, columns: number, indent = '  ') =>
  text
    .split('\n')
    .flatMap((line) => wrap(clean(line), columns - indent.length))
    .map((row, index) => `${index === 0 ? lead : indent}${row}`);

const cut = (lines: readonly string[], rows: number) =>
  lines
    .slice(0, rows)
    .map((line, index) => (index === rows - 1 && rows < lines.length ? `${line} …` : line));

/** A sentence that does not fit is left out whole, because half a value misleads. */
function sentences(texts: readonly string[], columns: number): Part {
  const all = texts.map((text) => hanging('  ', text, columns, '    '));
  return (rows) =>
    all.reduce((kept, each) => (kept.length + each.length > rows ? kept : [...kept, ...each]), []);
}

function prints(lines: readonly string[], columns: number): Part {
  const all = lines.flatMap((line) => hanging('  │ ', line, columns, '  │ '));
  return (rows) =>
    all.length > 0 && rows > 1 ? ['Your code printed:', ...cut(all, rows - 1)] : [];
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
  const heading = hanging('', `${file}:${focus}${label ? ` ${label}` : ''}`, columns, '');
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

/** The heading, the student's own statements, and the row that counts the rest. */
function rowsOfOwnLines(code: ShownCode, columns: number): number {
  const { heading, all } = rowsOfCode(code, columns);
  const own = all.filter(({ isFiller, isSupplied }) => !isFiller && !isSupplied);
  const hasRest = all.some(({ isFiller, isSupplied }) => isSupplied && !isFiller);
  return heading.length + own.flatMap(({ rows }) => rows).length + Number(hasRest);
}

/** Lines without a statement are folded first, then supplied ones, and then those farthest from the marked line, or from the start. ⋮ marks the line after a fold, and a last row counts the lines below. */
function listing(code: ShownCode, columns: number): Part {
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
