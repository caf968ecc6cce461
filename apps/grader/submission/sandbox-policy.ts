// Decides which programs run inside bubblewrap, and what it hides from them. A Python or Go program
// that the grader finds in a submission runs there unless the user allows otherwise. Only the
// user's own program still runs on a computer without bubblewrap. The commands of `--exec` and
// `--build` run in the sandbox only if the grading asks for it; see sandbox-trial.ts.

import { dirname, resolve } from 'node:path';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import { NotRunError } from '../intake/items.ts';
import type { Sandbox } from './bubblewrap.ts';
import { findSandboxProblem } from './bubblewrap.ts';
import { listSystemPaths, toRealPath } from './confine/mounts.ts';
import type { ConfinedProgram } from './process-limits.ts';

export interface SandboxPolicy {
  /** Whether a Python or Go program that is found runs outside the sandbox. */
  readonly allowsUnsandboxed?: boolean | undefined;
  /** Whether the program is the user's own, and so may run where there is no sandbox. */
  readonly isUsersOwn?: boolean;
  /** Whether the commands of `--exec` and `--build` run in the sandbox. */
  readonly sandboxesCommands?: boolean;
  /** Whether a whole class is graded. */
  readonly hasClassmates?: boolean;
  /** Where the course, the submissions, the results, and the failing runs are. */
  readonly privatePaths?: readonly string[];
  /** The folders of the course and of the failing runs, in which a program may lie directly. */
  readonly gradersFolders?: readonly string[];
  /** What is graded. The folder of an instructor's own chapter is private, too. */
  readonly chapters?: readonly Assignment[];
}

/** How a program was put into the sandbox. */
export interface Sandboxing {
  readonly sandbox: Sandbox;
  /** The user's commands, as they were before they were wrapped, if `--exec` starts the program. */
  readonly commands?: Omit<ExternalProgram, 'kind' | 'folder'>;
  /** Prepares the program once more, in a new folder that shares nothing with the first. */
  readonly openCopy: () => Promise<ConfinedProgram>;
}

/** This ends a sentence such as "To run the program …". */
export const unsandboxedAdvice =
  'outside the sandbox, with the permissions of the user who runs the grader, add `--allow-unsandboxed`.';

/** Lists one student's path, and the folder around it, where the classmates' work may lie. */
export const withSurroundings = (path: string): string[] => [path, dirname(resolve(path))];

export function buildSandbox(policy: SandboxPolicy): Sandbox {
  const { privatePaths = [], chapters = [], hasClassmates = false } = policy;
  // The folder around /usr/app is /usr, without which no program starts.
  const systemPaths = listSystemPaths();
  const chapterFolders = chapters.flatMap(({ folder }) => folder ?? []);
  const paths = [...privatePaths, ...chapterFolders].map((path) => resolve(path));
  return { hiddenPaths: paths.filter((path) => !systemPaths.includes(path)), hasClassmates };
}

/** Whether a copy of this whole folder would hold the course, a solution, or failing runs. */
export function isGradersFolder(
  folder: string,
  { gradersFolders = [], chapters = [] }: SandboxPolicy,
): boolean {
  const chapterFolders = chapters.flatMap(({ folder }) => folder ?? []);
  return [...gradersFolders, ...chapterFolders].map(toRealPath).includes(toRealPath(folder));
}

/**
 * Returns the sandbox for a Python or Go program, or undefined if the program runs without one.
 * Throws NotRunError if it needs one, and this computer has none.
 */
export function chooseSandbox(
  policy: SandboxPolicy,
  name: string,
  notes: readonly string[],
): Sandbox | undefined {
  if (policy.allowsUnsandboxed) return undefined;

  const problem = findSandboxProblem();
  if (problem === undefined) return buildSandbox(policy);
  if (policy.isUsersOwn) return undefined;

  const message = `The program ${name} was not run, because the grader has no sandbox for it. ${problem} To run the program ${unsandboxedAdvice}`;
  throw new NotRunError([message, ...notes].join(' '));
}
