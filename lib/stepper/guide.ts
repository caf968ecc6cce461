// Leads a reader of the terminal's stepper through the book: from a chapter's problem, through its
// scripted runs (scenarios), to its challenges, and on to the next chapter. This file has the links
// between those parts, and the text that opens a chapter and ends a run.

import { join } from 'node:path';
import { parseChapterNumber, exerciseFile } from '../chapter/files.ts';
import { formatChapterPath } from '../terminal/chapter-path.ts';
import { applyStyle, wrapToColumns } from '../terminal/text.ts';
import { formatCommand, quoteForShell } from '../terminal/format-command.ts';
import { joinLineBlocks } from '../trace/format-values.ts';
import type { LoadedRun } from './loaded-run.ts';
import type { OpenedChapter } from './opened-chapter.ts';
import { describeUnloadedChapter } from './own-chapter.ts';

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

/** Where a reader can go from a chapter's runs, or from its challenges. */
export interface BookExits {
  readonly next?: BookExit | undefined;
  readonly previous?: BookExit | undefined;
  /** The text that stays on the screen when the reader quits. */
  readonly farewell?: string | undefined;
}

/** The flags that choose a part of a chapter. */
interface PartFlags {
  /** A challenge's name, or `true` for the chapter's first. */
  readonly challenge?: string | true;
  readonly scenario?: string;
  readonly trace?: string;
}

/** Links the part that `flags` choose to its neighbors. A trace file has no neighbors. */
export function buildBookExits(
  chapter: OpenedChapter,
  flags: PartFlags,
  book: Book | undefined,
  openPart: (flags: PartFlags) => Promise<void>,
): BookExits {
  if (!book || flags.trace !== undefined) return {};

  const { name, scenarios, challenges = [], rulesFrom } = chapter;

  // A chapter that takes its rules from another chapter (`rulesFrom`) has no exercise.
  const exerciseAdvice = rulesFrom ? undefined : describeExerciseToDo(chapter);
  const farewell = [exerciseAdvice, chapter.edits?.warning].filter(Boolean).join('\n\n');

  const open = book.openNextChapter;
  const nextChapter = open && { name: `chapter ${parseChapterNumber(name) + 1}`, open };

  // From the runs, the way leads on to the challenges, if there are any.
  if (flags.challenge === undefined) {
    const toChallenges = { name: 'challenges', open: () => openPart({ challenge: true }) };
    return { next: challenges.length > 0 ? toChallenges : nextChapter, farewell };
  }

  // From the challenges, it leads on to the next chapter, or back to the last run.
  const lastRun = scenarios.at(-1);
  const previous = lastRun && { name: 'runs', open: () => openPart({ scenario: lastRun.name }) };
  return { next: nextChapter, previous, farewell };
}

/**
 * Whether the stepper shows all the chapter's scenarios, and not just one run, as from a file.
 * The run is at `position`, counted from 0, among the stepper's `runCount` runs.
 */
function isInLesson({ chapter, trace }: LoadedRun, position: number, runCount: number): boolean {
  const { scenarios } = chapter;
  return scenarios.length === runCount && scenarios[position]?.name === trace.header.scenario;
}

/**
 * Says how the reader's code changes the chapter's runs. The warning about edited rules takes
 * several lines, so only the first run (at position 0) has it.
 */
export function editNoticeLines(chapter: OpenedChapter, width: number, position = 0): string[] {
  const { edits } = chapter;
  const lines: string[] = [];
  if (chapter.isUnloaded) lines.push(...wrapToColumns(describeUnloadedChapter(chapter), width));
  if (edits?.changes) lines.push(...wrapToColumns(applyStyle('strong', edits.changes), width));
  if (edits?.warning && position === 0) lines.push(...wrapToColumns(edits.warning, width));
  return lines;
}

/** States the problem that the chapter solves, if this is the first run of its lesson. */
export function chapterProblemLines(
  run: LoadedRun,
  position: number,
  runCount: number,
  width: number,
): string[] {
  const { problem } = run.chapter;
  if (problem === undefined || position > 0 || !isInLesson(run, position, runCount)) return [];
  return wrapToColumns(`${applyStyle('strong', 'The problem:')} ${problem}`, width);
}

/** Returns the page after a run's last step: what the run showed, and what comes next. */
export function runEndLines(
  run: LoadedRun,
  position: number,
  runCount: number,
  width: number,
): string[] {
  const { chapter, trace } = run;
  const { outcome, story } = trace.header;
  const section = (title: string, ...texts: (string | undefined)[]) => [
    applyStyle('accent', title),
    ...joinLineBlocks(...texts.map((text) => (text ? wrapToColumns(text, width) : []))),
  ];

  const violation =
    outcome.violates && applyStyle('bad', `${outcome.violates} does not hold in this run.`);
  const summary = section('What this run showed', outcome.says, violation, story?.teaches);
  if (!isInLesson(run, position, runCount)) return summary;

  const next = chapter.scenarios[position + 1];
  if (next) {
    // `about` tells what our nodes do in that run.
    const about = run.exercise?.student ? undefined : next.about;
    return joinLineBlocks(summary, section(`Next, with →: ${next.title}`, about));
  }
  return joinLineBlocks(summary, section('That was the last run', describeExerciseToDo(chapter)));
}

/** Sends the reader to the chapter's exercise. The command to run is on a line of its own. */
export function describeExerciseToDo(chapter: OpenedChapter): string {
  if (chapter.rulesFrom) return 'This chapter adds no rules, so it has no exercise.';

  const { folder, recorded } = chapter;
  const argument = formatChapterArgument(chapter);
  if (folder && !recorded) {
    return `This command checks your solution, and whether the tests notice a missing rule:\n${formatCommand('grade')} --solution --chapter ${argument}`;
  }

  const file = folder ? join(formatChapterPath(folder), 'exercise.ts') : exerciseFile(chapter);
  return `Now write the rules yourself, in ${file}. This command checks your code each time you save:\n${formatCommand('watch')} ${argument}`;
}

/** Names a chapter in a command: by its path if it has a `folder`, and else by its number. */
export const formatChapterArgument = ({ name, folder }: OpenedChapter): string =>
  folder ? quoteForShell(formatChapterPath(folder)) : String(parseChapterNumber(name));
