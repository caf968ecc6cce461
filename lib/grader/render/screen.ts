// Lays out a problem for a terminal, as a compiler does an error. If rows are short, prose gives way to code.

import { fitToWidth, wrapToColumns } from '../../terminal/text.ts';
import type { Problem } from '../../exercise/problem.ts';
import { cleanTerminalText, layOutExcerpts } from './excerpts.ts';
import { countMarkedRows, layOutSteps } from './steps.ts';

interface Room {
  readonly columns: number;
  /** May be Infinity. */
  readonly rows: number;
}

/** The rows that each part gets before any part gets more. Those of code include its heading. */
const firstRows = {
  says: 4,
  code: 4,
  codeOfStory: 9,
  facts: 7,
  factsOfStory: 4,
  steps: 11,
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
  const requirement = sentences(problem.requirement ? [problem.requirement] : [], columns);
  const told = problem.story ? hanging('  ', problem.story.join(' '), columns) : [];
  const story: Part = (room) => cut(told, room);
  const drawing: Part = (room) => (cluster.length > room ? [] : cluster.map((row) => `  ${row}`));
  // The last fact of a story tells what the code has done, so it outlasts the others.
  const outcomeAt = problem.story ? -1 : Infinity;
  const facts = sentences(problem.facts.slice(0, outcomeAt), columns);
  const outcome = sentences(problem.facts.slice(outcomeAt), columns);
  const { show: code, neededRows } = layOutExcerpts(problem.code, columns);
  const steps: Part = (room) => layOutSteps(problem.steps ?? [], columns, room);
  const printed = prints(problem.printed ?? [], columns);
  const background = sentences(problem.background ?? [], columns);
  const shown = new Map<Part, string[]>();
  const rowsOf = (part: Part) => shown.get(part) ?? [];
  const free = () => rows - [...shown.values()].flat().length;
  const grow = (parts: readonly Part[], upTo = Infinity) => {
    for (const part of parts) shown.set(part, part(Math.min(upTo, rowsOf(part).length + free())));
  };
  grow([says], firstRows.says);
  grow([requirement, story]);
  grow([code], Math.min(neededRows, firstRows.code));
  grow([outcome]);
  grow([steps], countMarkedRows(problem.steps ?? [], columns));
  // An open hint takes its rows from the drawing and the values, because it speaks of the code.
  if (problem.story && problem.code[0] && rows >= rowsWithoutHint) {
    grow([printed], 2);
    grow([drawing]);
    grow([code], neededRows);
    grow([facts], firstRows.factsOfStory);
  }
  grow([code], problem.story ? Math.min(neededRows, firstRows.codeOfStory) : firstRows.code);
  grow([facts], problem.story ? firstRows.factsOfStory : firstRows.facts);
  // Two rows hold a heading and one printed line.
  grow([printed], 2);
  if (problem.story) grow([code], neededRows);
  else {
    grow([background], firstRows.background);
    grow([code], neededRows);
    grow([steps], firstRows.steps);
  }
  grow([drawing]);
  grow([printed], firstRows.printed);
  grow([background], firstRows.background);
  grow([code], neededRows);
  if (problem.story) grow([facts, printed]);
  grow([code]);
  grow([says, facts, printed, background]);
  // Two empty rows set the steps apart, and help more than two more steps would.
  grow([steps], rowsOf(steps).length + Math.max(0, free() - 2));
  const main = problem.story
    ? [[says, story], [drawing], [code, facts, outcome]]
    : [
        ...(problem.steps
          ? [
              [says, requirement],
              [steps, facts],
            ]
          : [[says, requirement, facts]]),
        [code],
        [drawing],
      ];
  const blocks = [...main, [printed], [background]]
    .map((parts) => parts.flatMap(rowsOf))
    .filter((block) => block.length > 0);
  return blocks
    .flatMap((block, index) => (index > 0 && index <= free() ? ['', ...block] : block))
    .map((line) => fitToWidth(line, columns));
}

/** The text after a lead. Its further rows have the same indentation, or `indent`. */
const hanging = (lead: string, text: string, columns: number, indent = '  ') =>
  text
    .split('\n')
    .flatMap((line) => wrapToColumns(cleanTerminalText(line), columns - indent.length))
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
