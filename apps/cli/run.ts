// `raft-notebook run 3` opens the stepper, which shows a run step by step in the terminal. Its
// argument is a chapter or a trace, which is a recorded run. A trace is given by its path, or by
// its name if it comes with the package.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isOwnChapterName } from '../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { packageRoot } from '../../lib/files/root.ts';
import { openStepper, withStepperFlags } from '../../lib/stepper/open.ts';
import { buildUnloadedChapter } from '../../lib/stepper/own-chapter.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import {
  findProjectChapterFolder,
  isOwnChapterPath,
  loadChapterByName,
  parseChapterName,
} from './common/chapter-names.ts';
import type { ChapterFlags } from './common/open-chapter.ts';
import {
  markSpoilers,
  openChapterWithFlags,
  refuseChallengeAndLogs,
  withChapterFlags,
} from './common/open-chapter.ts';

/**
 * The folders in traces/ whose runs can be opened by name: myths (misconceptions about Raft), runs
 * that show the harm of violating a property, and runs of etcd.
 */
const namedTraceFolders = ['myths', 'harm', 'etcd'];

const stepperCommand = withStepperFlags(
  createSubcommand(
    'run',
    'Steps through the scenarios of a chapter or through a recorded run. It can also start a challenge, in which you control the network. Press ? to see the keyboard shortcuts.',
  ).argument(
    '<what>',
    'a chapter, such as 3, voting, or the folder of your own chapter; a trace file; the name of a myth (a run that disproves a misconception); or the name of a run that the grader mentions',
  ),
);

interface Flags extends ChapterFlags {
  readonly chapter?: string;
}

export const command = withChapterFlags(stepperCommand)
  .option(
    '--chapter <folder>',
    "explain a trace of an instructor's own chapter with the rules in this folder",
  )
  .action(async (target: string, { chapter: chapterFlag, ...flags }: Flags) => {
    const traceFile = findTraceFile(target);
    if (traceFile === undefined) {
      if (chapterFlag !== undefined) {
        throw new UsageError(
          '`--chapter` can only be used with a trace file. To open a chapter, pass it as the argument.',
        );
      }
      return openChapterWithFlags(await loadNamedChapter(target), flags);
    }

    const chapterOnlyFlag = (['own', 'exercise'] as const).find((flag) => flags[flag]);
    if (chapterOnlyFlag) {
      throw new UsageError(
        `\`--${chapterOnlyFlag}\` can only be used with a chapter, not with a recorded run.`,
      );
    }
    refuseChallengeAndLogs(flags, 'a recorded run');

    const chapter = await (chapterFlag === undefined
      ? loadChapterOfTrace(traceFile)
      : loadNamedChapter(chapterFlag));
    return openStepper(markSpoilers(chapter), { ...flags, trace: traceFile });
  });

/** Loads one of our chapters, or runs the code of the own chapter that the user has named. */
async function loadNamedChapter(input: string): Promise<Chapter> {
  const path = findProjectChapterFolder(input) ?? input;
  if (!isOwnChapterPath(path)) return loadChapterByName(parseChapterName(input));

  const { loadOwnChapter } = await import('../own-chapter/load.ts');
  const { rehearseChapter } = await import('../own-chapter/rehearse.ts');
  const chapter = loadOwnChapter(path);
  rehearseChapter(chapter);
  return chapter;
}

/** Returns undefined if the argument names no trace, and so should be a chapter. */
function findTraceFile(target: string): string | undefined {
  if (statSync(target, { throwIfNoEntry: false })?.isFile()) return target;

  const hasTraceExtension = /\.jsonl?(\.gz)?$/i.test(target);
  if (hasTraceExtension) throw new UsageError(`The file ${target} does not exist.`);

  const fileName = `${target}.trace.jsonl`;
  for (const name of namedTraceFolders) {
    const folder = join(packageRoot, 'traces', name);
    if (existsSync(folder) && readdirSync(folder).includes(fileName)) return join(folder, fileName);
  }
  return undefined;
}

/** Loads the chapter whose rules explain the steps of a trace. */
async function loadChapterOfTrace(file: string): Promise<Chapter> {
  const { readTrace } = await import('../../lib/trace/files.ts');
  const { header } = readTrace(file);

  // Anybody can write a trace, so its header must not decide what code runs.
  if (isOwnChapterName(header.chapter)) return buildUnloadedChapter(header.chapter);

  // Some myths run a variant of a chapter's rules.
  if (header.myth !== undefined) {
    const { chapterOf, variantMyths } = await import('../../chapters/myths/myths.ts');
    const myth = variantMyths.find(({ name }) => name === header.myth);
    if (myth) return chapterOf(myth);
  }
  return loadChapterByName(parseChapterName(header.chapter));
}
