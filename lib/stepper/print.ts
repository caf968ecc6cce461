// A run as plain text: for a pipe, for a file, and for a terminal that cannot draw screens.

import { packed, plainText, wrap } from '../terminal/text.ts';
import { blocks, sayTime } from '../trace/words.ts';
import { drawCluster } from './drawing/cluster.ts';
import { problemLines } from './guide.ts';
import {
  chapterHeading,
  everything,
  headline,
  labeled,
  labelWidth,
  otherRules,
  outcomeLines,
  pointLines,
} from './moment.ts';
import { printStep } from './print-step.ts';
import type { Moment, Scene } from './scene.ts';
import { pictureAt } from './scene.ts';

/** The width of plain text. */
export const textWidth = 80;

/**
 * A whole run as a story: the problem, every step, the outcome, and the lesson. The start, each turning point, and the end are drawn.
 * `explained` collects the marks that a key has explained, so that runs printed together explain each only once.
 */
export function printRun(scene: Scene, explained = new Set<string>()): string {
  const { header, steps } = scene.trace;
  // A step asks its own question, and the second start only repeats the last step of the setup.
  const moments = scene.moments.filter(({ kind }, place) => kind === 'step' || place === 0);
  const problem = problemLines(scene, 0, scene.chapter.scenarios.length, textWidth);
  const paragraphs = [
    [
      ...title(scene),
      ...problem,
      ...wrap(header.about, textWidth),
      ...otherRules(scene, textWidth),
    ],
  ];
  for (const moment of moments) {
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
  const teaches = header.turningPoints && header.story?.teaches;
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

const title = ({ chapter, trace: { header } }: Scene): string[] => [
  chapterHeading(chapter),
  ...wrap(`${header.title} (${header.scenario})`, textWidth),
  '─'.repeat(textWidth),
];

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
