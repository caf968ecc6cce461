// Leads a reader through a chapter: the problem before its first run, and after each run, what it showed and what comes next.

import { chapterNumber, exerciseFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { styled, wrap } from '../terminal/text.ts';
import { typed } from '../terminal/typed.ts';
import { blocks } from '../trace/words.ts';
import type { Scene } from './scene.ts';

/** Whether the stepper has all the runs of the chapter, and not just one from a file. */
const isInLesson = ({ chapter: { scenarios }, trace }: Scene, place: number, count: number) =>
  scenarios.length === count && scenarios[place]?.name === trace.header.scenario;

export function problemLines(scene: Scene, place: number, count: number, width: number): string[] {
  const { problem } = scene.chapter;
  if (problem === undefined || place > 0 || !isInLesson(scene, place, count)) return [];
  return wrap(`${styled('strong', 'The problem:')} ${problem}`, width);
}

export function endLines(scene: Scene, place: number, count: number, width: number): string[] {
  const { chapter, trace } = scene;
  const { outcome, story } = trace.header;
  const section = (title: string, ...texts: (string | undefined)[]) => [
    styled('accent', title),
    ...blocks(...texts.map((text) => (text ? wrap(text, width) : []))),
  ];
  const broken =
    outcome.violates && styled('bad', `${outcome.violates} does not hold in this run.`);
  const shown = section('What this run showed', outcome.says, broken, story?.teaches);
  if (!isInLesson(scene, place, count)) return shown;
  const next = chapter.scenarios[place + 1];
  if (next) return blocks(shown, section(`Next, with →: ${next.title}`, next.about));
  return blocks(shown, section('That was the last run', sayExercise(chapter)));
}

/** Its command is on a line of its own. */
export const sayExercise = (chapter: Chapter): string =>
  chapter.rulesFrom
    ? 'This chapter adds no rules, so it has no exercise.'
    : `Now write the rules yourself, in ${exerciseFile(chapter)}. This checks each save:\n${typed('watch')} ${chapterNumber(chapter.name)}`;
