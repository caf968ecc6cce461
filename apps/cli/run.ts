// `raft-notebook run 3` opens the stepper, which shows a run step by step in the terminal. Its
// first argument is a chapter, the capstone, or a trace, which is a recorded run. The second one is
// the user's own node. Only the capstone has a default node: a trace never decides which code runs.

import { existsSync } from 'node:fs';
import { splitLogsError } from '../../chapters/06-partitions/teaching/logs-flag.ts';
import { isOwnChapterName } from '../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { openStepper, withStepperFlags } from '../../lib/stepper/open.ts';
import { buildUnloadedChapter } from '../../lib/stepper/own-chapter.ts';
import { createSubcommand, UsageError } from '../../lib/terminal/flags.ts';
import { formatCommand, quoteForShell } from '../../lib/terminal/format-command.ts';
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
  refuseBuildWithoutExec,
  refuseChallengeAndLogs,
  withChapterFlags,
} from './common/open-chapter.ts';
import { isPath, isTraceName, parseTarget } from './common/target.ts';

const stepperCommand = withStepperFlags(
  createSubcommand(
    'run',
    'Steps through the scenarios of a chapter, a recorded run, or a cluster of your own nodes. It can also start a challenge, in which you control the network. Press ? to see the keyboard shortcuts.',
  )
    .argument(
      '<what>',
      'a chapter, such as 3, voting, or the folder of your own chapter; capstone, or one of its milestones; a trace file; the name of a myth (a run that disproves a misconception); or the name of a run that the grader mentions',
    )
    .argument('[node...]', 'the file or folder with your own node, in any language'),
);

interface Flags extends ChapterFlags {
  readonly chapter?: string;
}

export const command = withChapterFlags(stepperCommand)
  .option(
    '--chapter <folder>',
    "explain a trace of an instructor's own chapter with the rules in this folder",
  )
  .action(async (what: string, rest: string[], { chapter: chapterFlag, ...flags }: Flags) => {
    if (flags.logs !== undefined && rest.some((word) => !existsSync(word))) throw splitLogsError();

    const target = parseTarget('run', [what, ...rest]);
    const { node } = target;
    if (node !== undefined) assertMayBeNode(node, { hasScenarios: target.kind !== 'trace' });
    if (target.kind === 'trace') return runTrace(target.file, node, chapterFlag, flags);

    if (chapterFlag !== undefined) {
      throw new UsageError(
        '`--chapter` can only be used with a trace file. To open a chapter, pass it as the argument.',
      );
    }
    if (target.kind === 'capstone') {
      refuseChapterFlags(flags, 'the capstone');
      const { runCapstone } = await import('./common/run-node.ts');
      return runCapstone(target.milestone, node, flags);
    }

    const chapter = await (target.kind === 'chapter'
      ? loadChapterByName(target.name)
      : loadNamedChapter(target.folder));
    if (node === undefined) return openChapterWithFlags(chapter, flags);

    if (typeof flags.exercise === 'string') {
      throw new UsageError(`Both ${node} and \`--exercise\` name a node. Remove one of them.`);
    }
    return openChapterWithFlags(chapter, { ...flags, exercise: node });
  });

/** The second argument is a node, but users also put a scenario, a step, or a trace there. */
function assertMayBeNode(word: string, { hasScenarios }: { readonly hasScenarios: boolean }): void {
  if (isTraceName(word)) {
    throw new UsageError(
      `The second argument must be your node, but ${word} is a recorded run. To step through it, run:\n  ${formatCommand('run')} ${quoteForShell(word)}`,
    );
  }
  if (isPath(word)) return;

  const problem = `The second argument must be your node, but there is no file or folder ${word}.`;
  if (/^\d+$/.test(word)) throw new UsageError(`${problem} Did you mean \`--step ${word}\`?`);
  if (hasScenarios) throw new UsageError(`${problem} Did you mean \`--scenario ${word}\`?`);
  throw new UsageError(problem);
}

async function runTrace(
  file: string,
  node: string | undefined,
  chapterFlag: string | undefined,
  flags: ChapterFlags,
): Promise<void> {
  refuseChapterFlags(flags, 'a recorded run');
  refuseBuildWithoutExec(flags);

  const chapter = await (chapterFlag === undefined
    ? loadChapterOfTrace(file)
    : loadNamedChapter(chapterFlag));
  if (node === undefined && flags.exec === undefined) {
    return openStepper(markSpoilers(chapter), { ...flags, trace: file });
  }

  const { runTraceOnNode } = await import('./common/run-node.ts');
  return runTraceOnNode(file, chapter, node ?? '.', flags);
}

/** `subject` names what the user has asked for instead of a chapter. */
function refuseChapterFlags(flags: ChapterFlags, subject: string): void {
  const chapterOnlyFlag = (['own', 'exercise'] as const).find((flag) => flags[flag]);
  if (chapterOnlyFlag) {
    throw new UsageError(
      `\`--${chapterOnlyFlag}\` can only be used with a chapter, not with ${subject}. To run your node, pass its path as the second argument.`,
    );
  }
  refuseChallengeAndLogs(flags, subject);
}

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
