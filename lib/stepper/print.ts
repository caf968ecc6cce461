// A run or a whole chapter as plain text: for a pipe, for a file, and for a terminal that cannot draw screens.

import { parseChapterNumber } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { wrapBesideLabel, packIntoLines, stripStyles, wrapToColumns } from '../terminal/text.ts';
import { formatCommand } from '../terminal/format-command.ts';
import { joinLineBlocks, formatStepTime } from '../trace/format-values.ts';
import { drawClusterAsText } from './drawing/cluster.ts';
import { chapterProblemLines, describeExerciseToDo } from './guide.ts';
import {
  chapterHeading,
  runHeading,
  allFieldsLines,
  formatStopHeadline,
  labelLines,
  labelWidth,
  ruleVariantLines,
  outcomeLines,
  turningPointLines,
} from './stop-text.ts';
import { summarizeFoldedSteps, hasAuthoredStory, findSkippedHeartbeat } from './print-omissions.ts';
import { wrapWithHangingIndent, printedStepLines } from './print-step.ts';
import type { StepperStop, LoadedRun } from './loaded-run.ts';
import { buildSceneAtStop } from './loaded-run.ts';

/** The width of plain text. */
export const plainTextWidth = 80;

/** A whole run as a story, by itself. */
export function formatRunAsText(scene: LoadedRun): string {
  const problem = chapterProblemLines(scene, 0, scene.chapter.scenarios.length, plainTextWidth);
  return printStory(scene, [...title(scene), ...problem], new Set());
}

/**
 * The problem, a list of the runs, their stories, and the commands to go on with. `nodeFlags` have chosen a student's node, so that
 * student has started the exercise already.
 */
export function formatChapterAsText(
  chapter: Chapter,
  scenes: readonly LoadedRun[],
  nodeFlags = '',
): string {
  const { name, scenarios } = chapter;
  const numberWidth = String(scenarios.length).length;
  const opening = joinPlainParagraphs([
    [chapterHeading(chapter), '═'.repeat(plainTextWidth)].concat(
      scenes[0] ? chapterProblemLines(scenes[0], 0, scenes.length, plainTextWidth) : [],
    ),
    ['The runs:'].concat(
      scenarios.flatMap((each, place) =>
        wrapBesideLabel(
          `  ${String(place + 1).padStart(numberWidth)}. `,
          each.title,
          plainTextWidth,
        ),
      ),
    ),
  ]);
  const explained = new Set<string>();
  const stories = scenes.map((scene, place) =>
    printStory(scene, underlined(`Run ${place + 1}: ${nameOf(scene)}`), explained),
  );
  const command = [
    formatCommand('run'),
    parseChapterNumber(name),
    nodeFlags,
    '--scenario',
    scenarios[0]?.name,
  ];
  const ending = joinPlainParagraphs([
    [
      ...underlined('What to do next'),
      'To step through a run in a terminal, give the name from its heading:',
      command.filter(Boolean).join(' '),
    ],
    nodeFlags ? [] : wrapToColumns(describeExerciseToDo(chapter), plainTextWidth),
  ]);
  return [opening, ...stories, ending].join('\n\n');
}

/**
 * The steps, the outcome, and the lesson. The start, each turning point, and the end are drawn.
 * `explained` collects the marks that a key has explained, so that runs printed together explain each only once.
 */
function printStory(scene: LoadedRun, heading: readonly string[], explained: Set<string>): string {
  const { header, steps } = scene.trace;
  // A step asks its own question, and the second start only repeats the last step of the setup.
  const moments = scene.moments.filter(({ kind }, place) => kind === 'step' || place === 0);
  const folded = summarizeFoldedSteps(scene);
  const skipped = findSkippedHeartbeat(scene);
  const paragraphs = [
    [
      ...heading,
      ...wrapToColumns(header.about, plainTextWidth),
      ...ruleVariantLines(scene, plainTextWidth),
    ],
  ];
  for (const moment of moments) {
    if (moment.step === skipped?.step) {
      paragraphs.at(-1)?.push(...wrapToColumns(skipped.says, plainTextWidth));
    }
    const fold = folded.get(moment.step);
    if (fold) paragraphs.at(-1)?.push(...wrapWithHangingIndent(fold, plainTextWidth));
    if (fold !== undefined) continue;
    if (moment.point) paragraphs.push([]);
    paragraphs.at(-1)?.push(...printedStepLines(scene, moment, plainTextWidth));
    if (!moment.point && moment.step > 0 && moment.step < steps.length) continue;
    const { nodes, captions, marks } = drawClusterAsText(
      buildSceneAtStop(scene, moment),
      plainTextWidth,
    );
    const legend = packIntoLines(
      marks.filter((mark) => !explained.has(mark)),
      plainTextWidth - labelWidth,
    );
    for (const mark of marks) explained.add(mark);
    paragraphs.push([...nodes, ...captions, ...labelLines('Key', legend)], []);
  }
  const { says, violates = '' } = header.outcome;
  // Only an author's lesson: the text that ends a challenge or a test's run may repeat the outcome.
  const teaches = hasAuthoredStory(scene) && header.story?.teaches;
  return joinPlainParagraphs([
    ...paragraphs,
    outcomeLines(says.includes(violates) ? { says } : header.outcome, plainTextWidth),
    teaches ? ['What this run teaches', ...wrapToColumns(teaches, plainTextWidth)] : [],
  ]);
}

/** One moment of a run, with the states and the messages in flight. */
export const formatStopAsText = (scene: LoadedRun, moment: StepperStop): string =>
  joinPlainParagraphs([
    title(scene),
    head(scene, moment),
    drawing(scene, moment),
    allFieldsLines(scene, moment, plainTextWidth),
  ]);

const nameOf = ({ trace: { header } }: LoadedRun): string => `${header.title} (${header.scenario})`;

const underlined = (heading: string): string[] => [
  ...wrapToColumns(heading, plainTextWidth),
  '─'.repeat(plainTextWidth),
];

const title = (scene: LoadedRun): string[] => [runHeading(scene), ...underlined(nameOf(scene))];

function head(scene: LoadedRun, moment: StepperStop): string[] {
  const when =
    moment.kind === 'step'
      ? `Step ${moment.step}, ${formatStepTime(scene.trace.header, moment.record.time)}: `
      : '';
  const says = wrapToColumns(when + formatStopHeadline(scene, moment), plainTextWidth);
  const { point } = moment;
  if (!point) return says;
  // Words that no author has written would repeat the headline.
  if (!formatStopHeadline(scene, moment).includes(point.says)) {
    return [...says, ...turningPointLines(point, plainTextWidth)];
  }
  return moment.kind === 'start'
    ? says
    : [...says, ...wrapToColumns(`★ ${point.title}`, plainTextWidth)];
}

function drawing(scene: LoadedRun, moment: StepperStop): string[] {
  const { nodes, captions } = drawClusterAsText(buildSceneAtStop(scene, moment), plainTextWidth);
  return [...nodes, ...captions];
}

export const joinPlainParagraphs = (groups: readonly (readonly string[])[]): string =>
  joinLineBlocks(...groups)
    .map((line) => `${stripStyles(line)}\n`)
    .join('');
