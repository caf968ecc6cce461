// Opens a chapter in the stepper, the terminal program that shows a run step by step. The node is
// the reference solution, or the student's exercise if a flag asks for that. `raft-notebook run`
// and each chapter's run.ts share these flags.

import type { Command } from 'commander';
import type { LogsFlags } from '../../../chapters/06-partitions/teaching/logs-flag.ts';
import { openWithLogs, withLogsFlag } from '../../../chapters/06-partitions/teaching/logs-flag.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Book } from '../../../lib/stepper/guide.ts';
import { openStepper } from '../../../lib/stepper/open.ts';
import type { OpenedChapter } from '../../../lib/stepper/opened-chapter.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import type { ProgramFlags } from '../../grader/submission/programs.ts';
import { formatNodeArguments } from '../../grader/debug/node-arguments.ts';
import { loadChapterByName, chapterNames, requireChapterExercise } from './chapter-names.ts';
import { findProjectFolder, hasTodosInProject, requireExercisePath } from './project.ts';

/** The flags that say how to start a node in another language. */
export interface NodeFlags extends ProgramFlags {
  readonly allowUnsandboxed?: true;
}

export interface ChapterFlags extends LogsFlags, NodeFlags {
  /** The student's file, or `true` for the chapter's exercise in the current project. */
  readonly exercise?: string | true;
  /** Builds the exercise on the student's earlier exercises. It implies `exercise`. */
  readonly own?: true;
}

export const withChapterFlags = (stepper: Command): Command =>
  withLogsFlag(stepper)
    .option('--exercise [file]', "run the chapter's scenarios with your own node")
    .option(
      '--own',
      'like `--exercise`, but use your code for the earlier chapters instead of our solutions',
    )
    .option(
      '--exec <command>',
      "run your own node, written in any language; <command> starts it, and runs in the node's folder",
    )
    .option('--build <command>', 'run <command> first to compile the program')
    .option(
      '--allow-unsandboxed',
      'run a program from outside your project even if this computer has no sandbox for it',
    );

/**
 * Throws UsageError for `--challenge` (a game) and `--logs` (an analysis of given Raft logs), which
 * need the chapter's reference rules.
 * `replacement` names what the user has asked for instead, such as `a recorded run`.
 */
export function refuseChallengeAndLogs(flags: LogsFlags, replacement: string): void {
  const flag = (['challenge', 'logs'] as const).find((name) => flags[name] !== undefined);
  if (flag) {
    throw new UsageError(
      `\`--${flag}\` works only with our solution to a chapter, so it cannot be used with ${replacement}.`,
    );
  }
}

export async function openChapterWithFlags(chapter: Chapter, flags: ChapterFlags): Promise<void> {
  const { own, exec } = flags;
  // `--own` by itself acts like `--exercise` without a file. `--exec` runs in the current folder.
  const exercise = flags.exercise ?? (exec === undefined ? own : '.');
  if (!exercise) {
    refuseBuildWithoutExec(flags);
    return openWithLogs(markSpoilers(chapter), flags, linkToNextChapter(chapter));
  }

  refuseChallengeAndLogs(flags, own ? '`--own`' : '`--exercise`');
  requireChapterExercise(chapter);

  const { loadOpeningFromFile } = await import('../../grader/student-runs.ts');
  const defaultPath = () => (exec === undefined ? requireExercisePath(chapter) : '.');
  const path = exercise === true ? defaultPath() : exercise;

  // The opening makes the stepper show the student's node instead of the reference solution.
  const options = { ...buildOpenOptions(flags), own: own ?? false };
  const { opened, exercise: view, ...opening } = await loadOpeningFromFile(chapter, path, options);
  try {
    const student = { ...view.student, args: formatNodeArguments(path, flags) };
    const shown = { ...opening, exercise: own ? view : { ...view, student } };
    await openStepper(chapter, flags, shown, formatNodeFlags({ ...flags, exercise }));
  } finally {
    await opened.close();
  }
}

export function refuseBuildWithoutExec({ exec, build }: NodeFlags): void {
  if (build !== undefined && exec === undefined) {
    throw new UsageError('`--build` can only be used with `--exec`.');
  }
}

/** Picks what `openNode` needs besides the path and the assignment. */
export const buildOpenOptions = ({ exec, build, allowUnsandboxed }: NodeFlags) => ({
  ...(exec !== undefined && { exec }),
  ...(build !== undefined && { build }),
  allowUnsandboxed,
  project: findProjectFolder(),
});

/** A chapter's node includes the earlier chapters' rules, so it answers their exercises, too. */
export function markSpoilers(chapter: Chapter): OpenedChapter {
  const names = chapterNames.slice(0, chapterNames.findIndex((name) => name === chapter.name) + 1);
  return hasTodosInProject(names) ? { ...chapter, answersTodos: true } : chapter;
}

/** Lets the user go on to the next chapter, if there is one, from within the stepper. */
function linkToNextChapter(chapter: Chapter): Book {
  const nextNumber = parseChapterNumber(chapter.name) + 1;
  const next = chapterNames.find((name) => parseChapterNumber(name) === nextNumber);
  return {
    openNextChapter: next && (async () => openChapterWithFlags(await loadChapterByName(next), {})),
  };
}

/** Returns the flags that select the same student's node again, for commands that we print. */
function formatNodeFlags(flags: ChapterFlags): string {
  const { own, exercise } = flags;
  if (typeof exercise !== 'string') return own ? '--own' : '--exercise';

  const fileFlag = `--exercise ${formatNodeArguments(exercise, flags)}`;
  return own ? `--own ${fileFlag}` : fileFlag;
}
