// Opens a chapter with our node or the student's. `raft-notebook run` and each chapter's run.ts share these flags.

import type { Command } from 'commander';
import type { LogsFlags } from '../../../chapters/06-partitions/teaching/logs-flag.ts';
import { openWithLogs, withLogsFlag } from '../../../chapters/06-partitions/teaching/logs-flag.ts';
import { parseChapterNumber, exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Book } from '../../../lib/stepper/guide.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { loadChapterByName, chapterNames, requireChapterExercise } from './chapter-names.ts';
import { requireProjectPath } from './project.ts';

export interface ChapterFlags extends LogsFlags {
  readonly exercise?: string | true;
  readonly own?: true;
}

export const withChapterFlags = (stepper: Command): Command =>
  withLogsFlag(stepper)
    .option('--exercise [file]', "let your own node take the chapter's steps")
    .option('--own', 'the same, and build it on your earlier exercises instead of our solutions');

/** Throws UsageError if a flag needs the chapter's own rules, which `other` would replace. */
export function refuseChallengeAndLogs(flags: LogsFlags, other: string): void {
  const flag = (['challenge', 'logs'] as const).find((each) => flags[each] !== undefined);
  if (flag) throw new UsageError(`--${flag} plays with the rules of a chapter, not with ${other}.`);
}

function bookAt({ name }: Chapter): Book {
  const next = chapterNames.find(
    (each) => parseChapterNumber(each) === parseChapterNumber(name) + 1,
  );
  return {
    openNextChapter: next && (async () => openChapterWithFlags(await loadChapterByName(next), {})),
  };
}

export async function openChapterWithFlags(
  chapter: Chapter,
  { own, exercise = own, ...flags }: ChapterFlags,
): Promise<void> {
  if (!exercise) return openWithLogs(chapter, flags, bookAt(chapter));
  refuseChallengeAndLogs(flags, own ? '--own' : '--exercise');
  requireChapterExercise(chapter);
  const { loadOpeningFromFile: openingFor } = await import('../../grader/student-runs.ts');
  const file = exercise === true ? requireProjectPath(exerciseFile(chapter)) : exercise;
  const nodeFlags = [
    own && '--own',
    exercise === true ? !own && '--exercise' : `--exercise ${quoteForShell(exercise)}`,
  ];
  const opening = await openingFor(chapter, file, { own: own ?? false });
  return openStepper(chapter, flags, opening, nodeFlags.filter(Boolean).join(' '));
}
