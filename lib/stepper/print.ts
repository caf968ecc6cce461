// A run as plain text: for a pipe, for a file, and for a terminal that cannot draw screens.

import { plainText, wrap } from '../terminal/text.ts';
import { blocks, sayTime } from '../trace/words.ts';
import { drawCluster } from './drawing/cluster.ts';
import {
  actions,
  chapterHeading,
  everything,
  headline,
  otherRules,
  pointLines,
  stateLines,
  story,
} from './moment.ts';
import type { Moment, Scene } from './scene.ts';
import { pictureAt } from './scene.ts';

/** The width of plain text. */
export const textWidth = 80;

/** A whole run: the states at the start, every step, a drawing at each turning point, and the states at the end. */
export function printRun(scene: Scene): string {
  // Each step repeats the question that it answers.
  const moments = scene.moments.filter(
    ({ kind, step }) => kind === 'step' || (kind === 'start' && step === 0),
  );
  const [start, ...steps] = moments.map((moment) => [
    ...head(scene, moment),
    ...(moment.kind === 'start' ? otherRules(scene, textWidth) : story(scene, moment, textWidth)),
    ...actions(scene, moment, textWidth),
    ...(moment.point ? ['', ...drawing(scene, moment)] : []),
  ]);
  const [first, last] = [moments[0], moments.at(-1)].map((moment) =>
    moment ? stateLines(scene, moment, textWidth) : [],
  );
  return textOf([title(scene), start ?? [], first ?? [], ...steps, last ?? []]);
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
