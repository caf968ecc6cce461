// The commands of `--exec` and `--build` may need something that the sandbox hides, such as a
// library in the home folder. Every submission would then get 0 points. So this file tries the
// commands in the sandbox first, and refuses to grade if they don't work there.

import { readExceededBudget } from '../../../lib/grader/child-process/budget-file.ts';
import { sanitizeLine } from '../../../lib/grader/report/sanitize.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { NeedsRepairError } from '../intake/items.ts';
import { findSandboxProblem, isCommandAvailableInSandbox } from './bubblewrap.ts';
import { toRealPath } from './confine/mounts.ts';
import { loadStartedNode, StartError } from './load.ts';
import type { ProgramCommands } from './programs.ts';
import { findCommandName } from './programs.ts';
import type { SandboxPolicy } from './sandbox-policy.ts';
import { buildSandbox, unsandboxedAdvice } from './sandbox-policy.ts';
import type { FoundProgram, Submission } from './types.ts';

const formatRefusal = (reason: string) =>
  `Nothing was graded, because ${reason} To run the commands ${unsandboxedAdvice}`;

const refuseCommands = (reason: string) => new UsageError(formatRefusal(reason));

/** Throws UsageError if there is no sandbox, or if it lacks a tool that the commands begin with. */
export function assertCommandsFitSandbox(commands: ProgramCommands, policy: SandboxPolicy): void {
  const problem = findSandboxProblem();
  if (problem !== undefined) {
    throw refuseCommands(
      `\`--exec\` needs a sandbox when it is used with \`--all\` or \`--course\`. ${problem}`,
    );
  }

  for (const command of [commands.build ?? '', commands.command]) {
    const name = findCommandName(command);
    if (name !== undefined && !isCommandAvailableInSandbox(name, buildSandbox(policy))) {
      throw refuseCommands(
        `\`${name}\` is not available in the sandbox, so the command \`${command}\` cannot run there.`,
      );
    }
  }
}

/** A program gets a copy of its whole folder, so that must not be the course. */
export function assertIsNotCourse(path: string, course: string | undefined): void {
  if (course === undefined || toRealPath(path) !== toRealPath(course)) return;
  throw new UsageError(
    'Nothing was graded, because `--exec` would run in a copy of the course, where the program could read your tests. Put the program in a folder of its own, and pass that folder as an argument.',
  );
}

/**
 * Tries the submissions in turn, and closes each. Throws NeedsRepairError if some have a program,
 * but none of those starts.
 */
export async function assertSomeProgramStarts(
  openers: readonly (() => Promise<Submission | undefined>)[],
): Promise<void> {
  let firstFailure: string | undefined;
  for (const open of openers) {
    const submission = await open();
    const [program] = submission?.exercises.values() ?? [];
    if (!submission || !program) continue;

    const reason = await findStartFailure(program).finally(submission.close);
    if (reason === undefined) return;
    const name = submission.title === '.' ? 'The current folder' : sanitizeLine(submission.title);
    firstFailure ??= `${name} fails with: ${sanitizeLine(reason, 500)}`;
  }
  if (firstFailure === undefined) return;

  // Add a period, unless the failure already ends a sentence.
  const sentence = firstFailure.replace(/(?<![.?!…])$/, '.');
  throw new NeedsRepairError(
    formatRefusal(
      `no submission starts in the sandbox. ${sentence} If that is no mistake in the program, the sandbox may lack a file that the commands need.`,
    ),
    `the program does not start. ${sentence} Fix that, and submit it again. If it starts on your computer, tell your instructor, because the grader's sandbox may lack a file that it needs.`,
  );
}

const hasExceededBudget = (submitted: FoundProgram['submitted']) =>
  submitted.kind === 'program' && readExceededBudget(submitted.budgetFile) !== undefined;

/**
 * A program has started if it can be built, and answers its first request. One that exceeds a
 * budget has also run, and is graded for that.
 */
async function findStartFailure({ submitted }: FoundProgram): Promise<string | undefined> {
  try {
    (await loadStartedNode(submitted)).stop();
    return undefined;
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    if (hasExceededBudget(submitted)) return undefined;
    return error.place === undefined ? error.message : `${error.place}: ${error.message}`;
  }
}
