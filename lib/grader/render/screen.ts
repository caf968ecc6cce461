// Lays out a problem in a student's code for a terminal, much as a compiler shows an error. The
// screen is divided into sections (headline, code, facts, and so on), which receive rows in order
// of importance until none are left, so that prose gives way to code. A problem with a `story`
// comes from a lost attack, and has different priorities.

import { fitToWidth, wrapToColumns } from '../../terminal/text.ts';
import type { Problem } from '../../exercise/problem.ts';
import { cleanTerminalText, layOutExcerpts } from './excerpts.ts';
import { countMarkedRows, layOutSteps } from './steps.ts';

interface Viewport {
  readonly columns: number;
  /** May be Infinity. */
  readonly rows: number;
}

/** The rows that each section gets before any gets more. The rows for code include its heading. */
const initialRows = {
  headline: 4,
  code: 4,
  codeWithStory: 9,
  facts: 7,
  factsWithStory: 4,
  steps: 11,
  printed: 3,
  background: 1,
};

/** A heading and one line of what the student's code printed. */
const minPrintedRows = 2;

/** What a screen of 24 rows leaves for a problem, below two rows of notices, with no hint open. */
const rowsWithoutHint = 20;

/** Renders a section in at most this many rows. */
type ScreenSection = (maxRows: number) => string[];

type Sections = ReturnType<typeof buildSections>;

/**
 * Returns lines that fit the viewport. They begin with `mark`, such as ✗, and include `cluster`,
 * a drawing of the nodes, if it fits. Nothing in the problem can control the terminal.
 */
export function layOutProblem(
  mark: string,
  problem: Problem,
  viewport: Viewport,
  cluster: readonly string[] = [],
): string[] {
  const sections = buildSections(mark, problem, viewport.columns, cluster);
  const rendered = allocateRows(sections, problem, viewport);
  const paragraphs = arrangeParagraphs(sections, problem)
    .map((paragraph) => paragraph.flatMap((section) => rendered.get(section) ?? []))
    .filter((lines) => lines.length > 0);

  // Any rows that are left become blank lines between the paragraphs, starting at the top.
  const freeRows = viewport.rows - [...rendered.values()].flat().length;
  return paragraphs
    .flatMap((lines, position) => (position > 0 && position <= freeRows ? ['', ...lines] : lines))
    .map((line) => fitToWidth(line, viewport.columns));
}

function buildSections(
  mark: string,
  problem: Problem,
  columns: number,
  cluster: readonly string[],
) {
  const headlineRows = wrapWithPrefix(`${mark} `, problem.says, columns);
  const storyRows = problem.story ? wrapWithPrefix('  ', problem.story.join(' '), columns) : [];
  // The last fact of a story says what the code did. As a separate section, it is dropped last.
  const { facts } = problem;
  const outcomeFacts = problem.story ? facts.slice(-1) : [];
  const otherFacts = problem.story ? facts.slice(0, -1) : facts;
  const excerpts = layOutExcerpts(problem.code, columns);

  return {
    headline: (maxRows: number) => truncateRows(headlineRows, maxRows),
    requirement: buildSentenceSection(problem.requirement ? [problem.requirement] : [], columns),
    story: (maxRows: number) => truncateRows(storyRows, maxRows),
    drawing: (maxRows: number) =>
      cluster.length > maxRows ? [] : cluster.map((row) => `  ${row}`),
    facts: buildSentenceSection(otherFacts, columns),
    outcome: buildSentenceSection(outcomeFacts, columns),
    code: excerpts.show,
    neededCodeRows: excerpts.neededRows,
    steps: (maxRows: number) => layOutSteps(problem.steps ?? [], columns, maxRows),
    printed: buildPrintedSection(problem.printed ?? [], columns),
    background: buildSentenceSection(problem.background ?? [], columns),
  };
}

/**
 * Renders the sections in the available rows. The calls of `grow` are in order of priority. A
 * section appears in several calls, to get a few rows early, and more if any are left later.
 */
function allocateRows(
  sections: Sections,
  problem: Problem,
  { columns, rows }: Viewport,
): Map<ScreenSection, string[]> {
  const { headline, requirement, story, drawing, facts, outcome } = sections;
  const { code, neededCodeRows, steps, printed, background } = sections;

  const rendered = new Map<ScreenSection, string[]>();
  const usedRows = (section: ScreenSection) => rendered.get(section)?.length ?? 0;
  const freeRows = () => rows - [...rendered.values()].flat().length;
  /** Renders each section again, in its current rows plus the free rows, up to `maxRows`. */
  const grow = (growing: readonly ScreenSection[], maxRows = Infinity) => {
    for (const section of growing) {
      rendered.set(section, section(Math.min(maxRows, usedRows(section) + freeRows())));
    }
  };

  // The essentials come first.
  grow([headline], initialRows.headline);
  grow([requirement, story]);
  grow([code], Math.min(neededCodeRows, initialRows.code));
  grow([outcome]);
  // Of the run's steps, only those that are marked as suspects are essential.
  grow([steps], countMarkedRows(problem.steps ?? [], columns));

  if (problem.story) {
    // With the whole screen available, the drawing gets its rows early. With fewer rows, a hint is
    // probably open below the problem. A hint is about the code, so the drawing then has to wait.
    const hasWholeScreen = rows >= rowsWithoutHint;
    if (problem.code.length > 0 && hasWholeScreen) {
      grow([printed], minPrintedRows);
      grow([drawing]);
      grow([code], neededCodeRows);
      grow([facts], initialRows.factsWithStory);
    }
    grow([code], Math.min(neededCodeRows, initialRows.codeWithStory));
    grow([facts], initialRows.factsWithStory);
    grow([printed], minPrintedRows);
    grow([code], neededCodeRows);
  } else {
    grow([code], initialRows.code);
    grow([facts], initialRows.facts);
    grow([printed], minPrintedRows);
    grow([background], initialRows.background);
    grow([code], neededCodeRows);
    grow([steps], initialRows.steps);
  }

  grow([drawing]);
  grow([printed], initialRows.printed);
  grow([background], initialRows.background);
  grow([code], neededCodeRows);

  // Whatever is left completes the sections.
  if (problem.story) grow([facts, printed]);
  grow([code]);
  grow([headline, facts, printed, background]);
  // Two blank rows set the steps apart, and help more than two more steps would.
  grow([steps], usedRows(steps) + Math.max(0, freeRows() - 2));
  return rendered;
}

/** Returns the sections in reading order, grouped into paragraphs. */
function arrangeParagraphs(sections: Sections, problem: Problem): ScreenSection[][] {
  const { headline, requirement, story, drawing, facts, outcome, code, steps } = sections;
  const closing = [[sections.printed], [sections.background]];
  if (problem.story) return [[headline, story], [drawing], [code, facts, outcome], ...closing];
  if (problem.steps) {
    return [[headline, requirement], [steps, facts], [code], [drawing], ...closing];
  }
  return [[headline, requirement, facts], [code], [drawing], ...closing];
}

/** Wraps a text. The first row begins with `prefix`, and the others with `indent`. */
const wrapWithPrefix = (prefix: string, text: string, columns: number, indent = '  ') =>
  text
    .split('\n')
    .flatMap((line) => wrapToColumns(cleanTerminalText(line), columns - indent.length))
    .map((row, position) => (position === 0 ? prefix : indent) + row);

function truncateRows(rows: readonly string[], maxRows: number): string[] {
  const isTruncated = rows.length > maxRows;
  return rows
    .slice(0, maxRows)
    .map((row, position) => (isTruncated && position === maxRows - 1 ? `${row} …` : row));
}

/** A sentence that does not fit is left out entirely, because half of a value would mislead. */
function buildSentenceSection(sentences: readonly string[], columns: number): ScreenSection {
  const wrapped = sentences.map((sentence) => wrapWithPrefix('  ', sentence, columns, '    '));
  return (maxRows) => {
    const rows: string[] = [];
    for (const sentenceRows of wrapped) {
      if (rows.length + sentenceRows.length <= maxRows) rows.push(...sentenceRows);
    }
    return rows;
  };
}

function buildPrintedSection(lines: readonly string[], columns: number): ScreenSection {
  const rows = lines.flatMap((line) => wrapWithPrefix('  │ ', line, columns, '  │ '));
  return (maxRows) => {
    if (rows.length === 0 || maxRows <= 1) return [];
    return ['Your code printed:', ...truncateRows(rows, maxRows - 1)];
  };
}
