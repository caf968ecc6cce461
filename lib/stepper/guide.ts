// Leads a reader through the book: from a chapter's problem through its runs to its challenges, and on to the next chapter.

import { parseChapterNumber, exerciseFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { applyStyle, wrapToColumns } from '../terminal/text.ts';
import { formatCommand } from '../terminal/format-command.ts';
import { joinLineBlocks } from '../trace/format-values.ts';
import type { LoadedRun } from './loaded-run.ts';

/** The book that a chapter was opened from. */
export interface Book {
  readonly openNextChapter: (() => Promise<void>) | undefined;
}

/** Another part of the book, which takes over the terminal. */
export interface BookExit {
  /** Short enough for the line of keys: `challenges`, `chapter 4`. */
  readonly name: string;
  readonly open: () => Promise<void>;
}

/** The ways out of a chapter's runs, or out of its challenges. */
export interface BookExits {
  readonly next?: BookExit | undefined;
  readonly previous?: BookExit | undefined;
  /** What stays on the screen when the reader quits. */
  readonly farewell?: string | undefined;
}

/** The flags that choose a part of a chapter. */
interface PartFlags {
  readonly challenge?: string | true;
  readonly scenario?: string;
  readonly trace?: string;
}

export function buildBookExits(
  chapter: Chapter,
  flags: PartFlags,
  book: Book | undefined,
  openPart: (flags: PartFlags) => Promise<void>,
): BookExits {
  if (!book || flags.trace !== undefined) return {};
  const { name, scenarios, challenges = [], rulesFrom } = chapter;
  const farewell = [!rulesFrom && describeExerciseToDo(chapter), chapter.edits?.warning]
    .filter(Boolean)
    .join('\n\n');
  const open = book.openNextChapter;
  const nextChapter = open && { name: `chapter ${parseChapterNumber(name) + 1}`, open };
  if (flags.challenge === undefined) {
    const toChallenges = { name: 'challenges', open: () => openPart({ challenge: true }) };
    return { next: challenges.length > 0 ? toChallenges : nextChapter, farewell };
  }
  const last = scenarios.at(-1);
  const previous = last && { name: 'runs', open: () => openPart({ scenario: last.name }) };
  return { next: nextChapter, previous, farewell };
}

/** Whether the stepper has all the runs of the chapter, and not just one from a file. */
const isInLesson = ({ chapter: { scenarios }, trace }: LoadedRun, place: number, count: number) =>
  scenarios.length === count && scenarios[place]?.name === trace.header.scenario;

/** The warning takes several lines, so a screen has it only in a chapter's first run. */
export function editNoticeLines({ edits }: Chapter, width: number, place = 0): string[] {
  const texts = [
    edits?.changes && applyStyle('strong', edits.changes),
    place === 0 && edits?.warning,
  ];
  return texts.flatMap((text) => (text ? wrapToColumns(text, width) : []));
}

export function chapterProblemLines(
  scene: LoadedRun,
  place: number,
  count: number,
  width: number,
): string[] {
  const { problem } = scene.chapter;
  if (problem === undefined || place > 0 || !isInLesson(scene, place, count)) return [];
  return wrapToColumns(`${applyStyle('strong', 'The problem:')} ${problem}`, width);
}

export function runEndLines(
  scene: LoadedRun,
  place: number,
  count: number,
  width: number,
): string[] {
  const { chapter, trace } = scene;
  const { outcome, story } = trace.header;
  const section = (title: string, ...texts: (string | undefined)[]) => [
    applyStyle('accent', title),
    ...joinLineBlocks(...texts.map((text) => (text ? wrapToColumns(text, width) : []))),
  ];
  const broken =
    outcome.violates && applyStyle('bad', `${outcome.violates} does not hold in this run.`);
  const shown = section('What this run showed', outcome.says, broken, story?.teaches);
  if (!isInLesson(scene, place, count)) return shown;
  const next = chapter.scenarios[place + 1];
  if (next) return joinLineBlocks(shown, section(`Next, with →: ${next.title}`, next.about));
  return joinLineBlocks(shown, section('That was the last run', describeExerciseToDo(chapter)));
}

/** Its command is on a line of its own. */
export const describeExerciseToDo = (chapter: Chapter): string =>
  chapter.rulesFrom
    ? 'This chapter adds no rules, so it has no exercise.'
    : `Now write the rules yourself, in ${exerciseFile(chapter)}. This checks each save:\n${formatCommand('watch')} ${parseChapterNumber(chapter.name)}`;
