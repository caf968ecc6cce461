// Formats a chapter, a run, or a single step as plain text, for a pipe, a file, or a terminal that
// can't run the interactive stepper. A stop is a position in a run: its start, a step, or a
// question. A turning point (★) is a stop with a text about why it matters.

import type { Chapter } from '../chapter/scenario.ts';
import { wrapBesideLabel, packIntoLines, stripStyles, wrapToColumns } from '../terminal/text.ts';
import { formatCommand } from '../terminal/format-command.ts';
import { joinLineBlocks, formatStepTime } from '../trace/format-values.ts';
import { drawClusterAsText } from './drawing/cluster.ts';
import { chapterProblemLines, formatChapterArgument, describeExerciseToDo } from './guide.ts';
import {
  chapterHeading,
  runHeading,
  allFieldsLines,
  formatStopHeadline,
  labelLines,
  labelWidth,
  ruleVariantLines,
  outcomeLines,
  stepPrefaceLines,
  turningPointLines,
} from './stop-text.ts';
import { summarizeFoldedSteps, hasAuthoredStory, findSkippedHeartbeat } from './print-omissions.ts';
import { wrapWithHangingIndent, printedStepLines } from './print-step.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';
import { buildSceneAtStop } from './loaded-run.ts';

export const plainTextWidth = 80;

/** Formats a single run, from its first step to its lesson. */
export function formatRunAsText(run: LoadedRun): string {
  const problem = chapterProblemLines(run, 0, run.chapter.scenarios.length, plainTextWidth);
  return formatStory(run, [...titleLines(run), ...problem], new Set());
}

/**
 * Formats the chapter's problem, a list of its runs, the runs themselves, and what to do next.
 * `nodeFlags` are the flags that chose a student's node, if any did.
 */
export function formatChapterAsText(
  chapter: Chapter,
  runs: readonly LoadedRun[],
  nodeFlags = '',
): string {
  const opening = formatChapterOpening(chapter, runs);

  const explainedMarks = new Set<string>();
  const stories = runs.map((run, position) => {
    const heading = underline(`Run ${position + 1}: ${formatRunName(run)}`);
    return formatStory(run, heading, explainedMarks);
  });
  return [opening, ...stories, formatNextSteps(chapter, nodeFlags)].join('\n\n');
}

/** Formats one stop in full, with the nodes' states and the messages in flight. */
export function formatStopAsText(run: LoadedRun, stop: StepperStop): string {
  const headline = headlineLines(run, stop);
  const { nodes, captions } = drawClusterAsText(buildSceneAtStop(run, stop), plainTextWidth);
  return joinPlainParagraphs([
    titleLines(run),
    stepPrefaceLines(run, stop, plainTextWidth),
    headline,
    [...nodes, ...captions],
    allFieldsLines(run, stop, plainTextWidth),
  ]);
}

/** Joins paragraphs with blank lines between them, and removes their colors. */
export const joinPlainParagraphs = (paragraphs: readonly (readonly string[])[]): string =>
  joinLineBlocks(...paragraphs)
    .map((line) => `${stripStyles(line)}\n`)
    .join('');

function formatChapterOpening(chapter: Chapter, runs: readonly LoadedRun[]): string {
  const problem = runs[0] ? chapterProblemLines(runs[0], 0, runs.length, plainTextWidth) : [];

  const numberWidth = String(chapter.scenarios.length).length;
  const contents = chapter.scenarios.flatMap(({ title }, position) => {
    const number = String(position + 1).padStart(numberWidth);
    return wrapBesideLabel(`  ${number}. `, title, plainTextWidth);
  });

  return joinPlainParagraphs([
    [chapterHeading(chapter), '═'.repeat(plainTextWidth), ...problem],
    ['The runs:', ...contents],
  ]);
}

function formatNextSteps(chapter: Chapter, nodeFlags: string): string {
  const command = [
    formatCommand('run'),
    formatChapterArgument(chapter),
    nodeFlags,
    '--scenario',
    chapter.scenarios[0]?.name,
  ];
  const hasStartedExercise = nodeFlags !== '';

  return joinPlainParagraphs([
    [
      ...underline('What to do next'),
      'To step through a run in a terminal, pass the name from its heading to `--scenario`:',
      command.filter(Boolean).join(' '),
    ],
    hasStartedExercise ? [] : wrapToColumns(describeExerciseToDo(chapter), plainTextWidth),
  ]);
}

/**
 * Formats the steps, the outcome, and the lesson. `explainedMarks` collects the symbols that a
 * drawing's legend has explained, so that runs that are printed together explain each only once.
 */
function formatStory(
  run: LoadedRun,
  heading: readonly string[],
  explainedMarks: Set<string>,
): string {
  const { header } = run.trace;
  const introduction = [
    ...heading,
    ...wrapToColumns(header.about, plainTextWidth),
    ...ruleVariantLines(run, plainTextWidth),
  ];
  const paragraphs = stepParagraphs(run, introduction, explainedMarks);

  // A violated property gets no line of its own if the outcome's sentence names it.
  const { says, violates } = header.outcome;
  const needsViolationLine = violates !== undefined && !says.includes(violates);
  const outcome = needsViolationLine ? header.outcome : { says };

  // Without an author, as in a challenge or a test's run, the lesson may just repeat the outcome.
  const lesson = hasAuthoredStory(run) ? header.story?.teaches : undefined;

  return joinPlainParagraphs([
    ...paragraphs,
    outcomeLines(outcome, plainTextWidth),
    lesson ? ['What this run teaches', ...wrapToColumns(lesson, plainTextWidth)] : [],
  ]);
}

/** Adds the steps to the introduction. The start, each turning point, and the end are drawn. */
function stepParagraphs(
  run: LoadedRun,
  introduction: readonly string[],
  explainedMarks: Set<string>,
): string[][] {
  // Only the first start and the steps are printed. A step prints its own question, and the second
  // start that follows a run's setup would only repeat the setup's last step.
  const stops = run.stops.filter(({ kind }, position) => kind === 'step' || position === 0);
  const foldSummaries = summarizeFoldedSteps(run);
  const skippedHeartbeat = findSkippedHeartbeat(run);

  const paragraphs = [[...introduction]];
  const startParagraph = () => paragraphs.push([]);
  const append = (lines: readonly string[]) => paragraphs.at(-1)?.push(...lines);

  for (const stop of stops) {
    if (stop.step === skippedHeartbeat?.step) {
      append(wrapToColumns(skippedHeartbeat.says, plainTextWidth));
    }

    // Dull steps are folded: the first has a summary of them all, and the others an empty one.
    const summary = foldSummaries.get(stop.step);
    if (summary !== undefined) {
      if (summary !== '') append(wrapWithHangingIndent(summary, plainTextWidth));
      continue;
    }

    if (stop.point) startParagraph();
    append(printedStepLines(run, stop, plainTextWidth));

    const isDrawn = stop.point || stop.step === 0 || stop.step >= run.trace.steps.length;
    if (isDrawn) {
      paragraphs.push(drawWithLegend(run, stop, explainedMarks));
      startParagraph();
    }
  }
  return paragraphs;
}

function drawWithLegend(run: LoadedRun, stop: StepperStop, explainedMarks: Set<string>): string[] {
  const { nodes, captions, marks } = drawClusterAsText(buildSceneAtStop(run, stop), plainTextWidth);
  const newMarks = marks.filter((mark) => !explainedMarks.has(mark));
  for (const mark of newMarks) explainedMarks.add(mark);

  const legend = packIntoLines(newMarks, plainTextWidth - labelWidth);
  return [...nodes, ...captions, ...labelLines('Key', legend)];
}

const formatRunName = ({ trace: { header } }: LoadedRun): string =>
  `${header.title} (${header.scenario})`;

const underline = (heading: string): string[] => [
  ...wrapToColumns(heading, plainTextWidth),
  '─'.repeat(plainTextWidth),
];

const titleLines = (run: LoadedRun): string[] => [
  runHeading(run),
  ...underline(formatRunName(run)),
];

function headlineLines(run: LoadedRun, stop: StepperStop): string[] {
  const prefix =
    stop.kind === 'step'
      ? `Step ${stop.step}, ${formatStepTime(run.trace.header, stop.record.time)}: `
      : '';
  const headline = formatStopHeadline(run, stop);
  const lines = wrapToColumns(prefix + headline, plainTextWidth);

  const { point } = stop;
  if (!point) return lines;

  // If a turning point's text only repeats the headline, just its title is kept. At the start of a
  // run, the title adds nothing either.
  if (!headline.includes(point.says)) {
    return [...lines, ...turningPointLines(point, plainTextWidth)];
  }
  if (stop.kind === 'start') return lines;
  return [...lines, ...wrapToColumns(`★ ${point.title}`, plainTextWidth)];
}
