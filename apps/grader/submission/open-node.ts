// Opens the one node that a command was asked to run: a file, a folder, or an archive in any
// language, or the program behind `--exec`. The node is found, built, and started, or else the user
// gets one UsageError, and nothing is left behind.
//
// Only the request decides which code runs. Callers fill it in from the command line and the
// project, and never from a trace, which anybody may have written.

import { existsSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { PrintingProcess } from '../../../lib/grader/child-process/printing-process.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import { fillTemporaryFolder } from '../../../lib/grader/child-process/temporary-folder.ts';
import type { GradedSource } from '../../../lib/grader/describe/source.ts';
import { bundleSubmission } from '../../../lib/grader/sandbox/bundle.ts';
import type { PrintListener } from '../../../lib/grader/sandbox/sandbox.ts';
import { Sandbox } from '../../../lib/grader/sandbox/sandbox.ts';
import { HostMemoryError } from '../../../lib/student-code/errors.ts';
import type { JsonNode } from '../../../lib/student-code/json-node.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { isBlankStarter, languageOf } from '../intake/choose-program.ts';
import { NoWorkError } from '../intake/items.ts';
import { findBegunCapstoneFile } from './begun-capstone.ts';
import { toRealPath } from './confine/mounts.ts';
import { loadStartedNode, mainSourceOf, StartError } from './load.ts';
import type { ProgramCommands, ProgramFlags } from './programs.ts';
import { openProgramAtPath, parseProgramCommands } from './programs.ts';
import { withSurroundings } from './sandbox-policy.ts';
import type { GradingScope } from './submissions.ts';
import { openCapstoneInFolder } from './submissions.ts';
import type { TestedSubmission } from './suite-submission.ts';
import { openTestedSubmission } from './suite-submission.ts';
import type { Submission } from './types.ts';

export interface OpenNodeOptions extends ProgramFlags {
  /** A file, a folder, or an archive. With `exec`, it is where the commands run. */
  readonly path: string;
  /** What the node will play. It decides which exercise is meant, and what a script may import. */
  readonly assignment: Assignment;
  /** The folder with the user's own work, which also runs on a computer without a sandbox. */
  readonly project?: string | undefined;
  readonly allowUnsandboxed?: boolean | undefined;
  /** What the sandbox must hide besides the node's surroundings, such as a course. */
  readonly privatePaths?: readonly string[];
  /** If `path` has several nodes, the message offers this command for each of their paths. */
  readonly commandFor?: (path: string) => string;
  /** Changes the work before it starts, for example to build it on the earlier exercises. */
  readonly adapt?: (submission: Submission) => Promise<Submission>;
}

type NodeCode =
  | { readonly kind: 'script'; readonly submitted: SubmittedProgram }
  | { readonly kind: 'program'; readonly submitted: ExternalProgram };

export type OpenedNode = NodeCode &
  AsyncDisposable &
  Pick<TestedSubmission, 'title' | 'chosenPath' | 'rivalsNote'> & {
    readonly node: JsonNode;
    readonly submission: Submission;
    /** The main file of a script. */
    readonly source: GradedSource | undefined;
    /**
     * Starts another copy of the node, which passes on what it prints, and goes on after a step
     * that fails. `close` stops it, too.
     */
    readonly openPrinting: (print: PrintListener) => Promise<JsonNode>;
    /** Stops the processes at once, and then removes their folders. It may be called again. */
    readonly close: () => Promise<void>;
  };

/** Throws UsageError unless the options lead to exactly one node, and that node starts. */
export async function openNode(options: OpenNodeOptions): Promise<OpenedNode> {
  const found = await findSubmission(options);
  try {
    const adapted = await options.adapt?.(found);
    return await startNode({ ...found, ...adapted }, options.assignment);
  } catch (error) {
    await found.close?.();
    throw error;
  }
}

/**
 * The second half of `openNode`, for work that has already been found. Closing the node also closes
 * the submission.
 */
export async function startNode(
  submission: TestedSubmission,
  assignment: Assignment,
): Promise<OpenedNode> {
  const { title, chosenPath, rivalsNote } = submission;
  const submitted = submission.exercises.get(assignment)?.submitted;
  if (!submitted) {
    throw new UsageError(`${title} cannot be loaded: it does not contain an exercise`);
  }

  const node = await loadStartedNode(submitted).catch((error: unknown) => {
    if (error instanceof HostMemoryError) throw new UsageError(error.message);
    if (!(error instanceof StartError)) throw error;
    throw new UsageError(`${error.place ?? title} cannot be loaded: ${error.message}`);
  });
  const copies = [node];

  async function openPrinting(print: PrintListener): Promise<JsonNode> {
    const copy =
      code.kind === 'program'
        ? new PrintingProcess(code.submitted, print, { survivesViolations: true })
        : await Sandbox.load(await bundleSubmission(code.submitted), print);
    copies.push(copy);
    return copy;
  }

  let closing: Promise<void> | undefined;
  async function close(): Promise<void> {
    for (const copy of copies.splice(0)) copy.stop();
    closing ??= submission.close?.();
    await closing;
  }

  const code: NodeCode =
    submitted.kind === 'script' ? { kind: 'script', submitted } : { kind: 'program', submitted };
  return {
    ...code,
    node,
    submission,
    title,
    chosenPath,
    rivalsNote,
    source: mainSourceOf(submitted),
    openPrinting,
    close,
    [Symbol.asyncDispose]: close,
  };
}

async function findSubmission(options: OpenNodeOptions): Promise<TestedSubmission> {
  const { path, assignment, project, privatePaths = [], commandFor = quoteForShell } = options;
  const scope: GradingScope = {
    chapters: [assignment],
    allowsUnsandboxed: options.allowUnsandboxed,
    isUsersOwn: project !== undefined && isOwnWork(path, project),
    privatePaths: [...privatePaths, ...withSurroundings(path)],
  };

  const commands = parseProgramCommands(options, scope);
  if (commands) return openCommands(path, scope, commands);

  const language = languageOf(path);
  const isPythonOrGo = language === 'Python' || language === 'Go';
  if (isPythonOrGo || milestones.includes(assignment)) return openFullRaft(path, scope, commandFor);

  return openExerciseOrFullRaft(path, scope, commandFor);
}

/** A link may lead out of the project, and an archive in it may be anybody's. */
function isOwnWork(path: string, project: string): boolean {
  if (!existsSync(path)) return false;

  const isInProject = join(toRealPath(path), sep).startsWith(join(toRealPath(project), sep));
  return isInProject && (isFolder(path) || languageOf(path) !== undefined);
}

const isFolder = (path: string) => existsSync(path) && statSync(path).isDirectory();

/** The commands run in the user's folder, or in a temporary one if an archive must be unpacked. */
async function openCommands(path: string, scope: GradingScope, commands: ProgramCommands) {
  if (isFolder(path)) return openProgramAtPath(path, scope, commands, '');

  const { filled, close } = await fillTemporaryFolder((root) =>
    openProgramAtPath(path, scope, commands, join(root, 'program')),
  );
  return { ...filled, close };
}

/** Opens a Raft that is written from scratch, whatever the assignment is. */
async function openFullRaft(
  path: string,
  scope: GradingScope,
  commandFor: (path: string) => string,
): Promise<TestedSubmission> {
  const capstoneScope = { ...scope, isCapstone: true };

  // At home, the file that was saved last counts, as it does for `watch` and `grade`.
  const ownFile = scope.isUsersOwn && isFolder(path) ? findBegunCapstoneFile(path) : undefined;
  if (ownFile === undefined) return openTestedSubmission(path, capstoneScope, commandFor);
  return { ...(await openCapstoneInFolder(ownFile, capstoneScope)), chosenPath: ownFile };
}

/** A full Raft can play a chapter, too, so it stands in if the path has no exercise. */
async function openExerciseOrFullRaft(
  path: string,
  scope: GradingScope,
  commandFor: (path: string) => string,
): Promise<TestedSubmission> {
  let exercise: TestedSubmission;
  try {
    exercise = await openTestedSubmission(path, scope, commandFor);
  } catch (error) {
    if (!(error instanceof NoWorkError)) throw error;

    // If there is no full Raft either, the missing exercise is what the user should hear about.
    return openFullRaft(path, scope, commandFor).catch((fullRaftError: unknown) => {
      throw fullRaftError instanceof NoWorkError ? error : fullRaftError;
    });
  }

  // Beside a capstone in Python or Go, an untouched or abandoned raft.ts can pass for the exercise.
  const [found] = exercise.exercises.values();
  const text = mainSourceOf(found?.submitted)?.text;
  const isUntouched = exercise.chosenPath !== path && text !== undefined && isBlankStarter(text);
  const isOwnCapstone = scope.isUsersOwn && exercise.chosenPath === join(path, 'raft.ts');
  return isUntouched || isOwnCapstone ? openFullRaft(path, scope, commandFor) : exercise;
}
