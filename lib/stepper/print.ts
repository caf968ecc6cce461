// A run or a whole chapter as plain text: for a pipe, for a file, and for a terminal that cannot draw screens.

import { chapterNumber } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { beside, packed, plainText, wrap } from '../terminal/text.ts';
import { typed } from '../terminal/typed.ts';
import { blocks, sayTime } from '../trace/words.ts';
import { drawCluster } from './drawing/cluster.ts';
import { problemLines, sayExercise } from './guide.ts';
import {
  chapterHeading,
  sceneHeading,
  everything,
  headline,
  labeled,
  labelWidth,
  otherRules,
  outcomeLines,
  pointLines,
} from './moment.ts';
import { foldedSteps, isTold, skippedHeartbeat } from './print-omissions.ts';
import { hanging, printStep } from './print-step.ts';
import type { Moment, Scene } from './scene.ts';
import { pictureAt } from './scene.ts';

/** The width of plain text. */
export const textWidth = 80;

/** A whole run as a story, by itself. */
export function printRun(scene: Scene): string {
  const problem = problemLines(scene, 0, scene.chapter.scenarios.length, textWidth);
  return printStory(scene, [...title(scene), ...problem], new Set());
}

/**
 * The problem, a list of the runs, their stories, and the commands to go on with. `nodeFlags` have chosen a student's node, so that
 * student has started the exercise already.
 */
export function printChapter(chapter: Chapter, scenes: readonly Scene[], nodeFlags = ''): string {
  const { name, scenarios } = chapter;
  const numberWidth = String(scenarios.length).length;
  const opening = textOf([
    [chapterHeading(chapter), '═'.repeat(textWidth)].concat(
      scenes[0] ? problemLines(scenes[0], 0, scenes.length, textWidth) : [],
    ),
    ['The runs:'].concat(
      scenarios.flatMap((each, place) =>
        beside(`  ${String(place + 1).padStart(numberWidth)}. `, each.title, textWidth),
      ),
    ),
  ]);
  const explained = new Set<string>();
  const stories = scenes.map((scene, place) =>
    printStory(scene, underlined(`Run ${place + 1}: ${nameOf(scene)}`), explained),
  );
  const command = [typed('run'), chapterNumber(name), nodeFlags, '--scenario', scenarios[0]?.name];
  const ending = textOf([
    [
      ...underlined('What to do next'),
      'To step through a run in a terminal, give the name from its heading:',
      command.filter(Boolean).join(' '),
    ],
    nodeFlags ? [] : wrap(sayExercise(chapter), textWidth),
  ]);
  return [opening, ...stories, ending].join('\n\n');
}

/**
 * The steps, the outcome, and the lesson. The start, each turning point, and the end are drawn.
 * `explained` collects the marks that a key has explained, so that runs printed together explain each only once.
 */
function printStory(scene: Scene, heading: readonly string[], explained: Set<string>): string {
  const { header, steps } = scene.trace;
  // A step asks its own question, and the second start only repeats the last step of the setup.
  const moments = scene.moments.filter(({ kind }, place) => kind === 'step' || place === 0);
  const folded = foldedSteps(scene);
  const skipped = skippedHeartbeat(scene);
  const paragraphs = [
    [...heading, ...wrap(header.about, textWidth), ...otherRules(scene, textWidth)],
  ];
  for (const moment of moments) {
    if (moment.step === skipped?.step) paragraphs.at(-1)?.push(...wrap(skipped.says, textWidth));
    const fold = folded.get(moment.step);
    if (fold) paragraphs.at(-1)?.push(...hanging(fold, textWidth));
    if (fold !== undefined) continue;
    if (moment.point) paragraphs.push([]);
    paragraphs.at(-1)?.push(...printStep(scene, moment, textWidth));
    if (!moment.point && moment.step > 0 && moment.step < steps.length) continue;
    const { nodes, captions, marks } = drawCluster(pictureAt(scene, moment), textWidth);
    const legend = packed(
      marks.filter((mark) => !explained.has(mark)),
      textWidth - labelWidth,
    );
    for (const mark of marks) explained.add(mark);
    paragraphs.push([...nodes, ...captions, ...labeled('Key', legend)], []);
  }
  const { says, violates = '' } = header.outcome;
  // Only an author's lesson: the text that ends a challenge or a test's run may repeat the outcome.
  const teaches = isTold(scene) && header.story?.teaches;
  return textOf([
    ...paragraphs,
    outcomeLines(says.includes(violates) ? { says } : header.outcome, textWidth),
    teaches ? ['What this run teaches', ...wrap(teaches, textWidth)] : [],
  ]);
}

/** One moment of a run, with the states and the messages in flight. */
export const printMoment = (scene: Scene, moment: Moment): string =>
  textOf([
    title(scene),
    head(scene, moment),
    drawing(scene, moment),
    everything(scene, moment, textWidth),
  ]);

const nameOf = ({ trace: { header } }: Scene): string => `${header.title} (${header.scenario})`;

const underlined = (heading: string): string[] => [
  ...wrap(heading, textWidth),
  '─'.repeat(textWidth),
];

const title = (scene: Scene): string[] => [sceneHeading(scene), ...underlined(nameOf(scene))];

function head(scene: Scene, moment: Moment): string[] {
  const when =
    moment.kind === 'step'
      ? `Step ${moment.step}, ${sayTime(scene.trace.header, moment.record.time)}: `
      : '';
  const says = wrap(when + headline(scene, moment), textWidth);
  const { point } = moment;
  if (!point) return says;
  // Words that no author has written would repeat the headline.
  if (!headline(scene, moment).includes(point.says))
    return [...says, ...pointLines(point, textWidth)];
  return moment.kind === 'start' ? says : [...says, ...wrap(`★ ${point.title}`, textWidth)];
}

function drawing(scene: Scene, moment: Moment): string[] {
  const { nodes, captions } = drawCluster(pictureAt(scene, moment), textWidth);
  return [...nodes, ...captions];
}

export const textOf = (groups: readonly (readonly string[])[]): string =>
  blocks(...groups)
    .map((line) => `${plainText(line)}\n`)
    .join('');
