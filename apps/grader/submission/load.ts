// Turns a submitted program into a Raft node that the grader can step. TypeScript and JavaScript
// (a 'script') are bundled into the sandbox. Any other language (a 'program') is compiled if
// necessary, and runs as a process.

import { readExceededBudget } from '../../../lib/grader/child-process/budget-file.ts';
import { findFullDisk } from '../../../lib/grader/child-process/disk-space.ts';
import {
  describeSignal,
  findSignal,
  killSignals,
} from '../../../lib/grader/child-process/signals.ts';
import { runCommandSync } from '../../../lib/grader/child-process/command.ts';
import type { SourceLocation } from '../../../lib/student-code/errors.ts';
import { ContractError, LimitError, ProgramError } from '../../../lib/student-code/errors.ts';
import type { JsonNode } from '../../../lib/student-code/json-node.ts';
import type {
  defaultProcessLimits,
  ExternalProgram,
} from '../../../lib/grader/child-process/process-node.ts';
import { ProcessNode } from '../../../lib/grader/child-process/process-node.ts';
import { describeLimitHit } from '../../../lib/grader/child-process/process.ts';
import { bundleSubmission } from '../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../lib/grader/sandbox/sandbox.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import type { GradedSource } from '../../../lib/grader/describe/source.ts';
import { NotRunError } from '../intake/items.ts';
import { describeOutdatedToolchain } from './outdated-toolchain.ts';
import { findGoToolchain } from './toolchains.ts';

export class BuildError extends ProgramError {
  /** A note for the instructor if the compiler on this computer may be too old. */
  readonly doubt: string | undefined;

  constructor(message: string, doubt: string | undefined) {
    super(message);
    this.doubt = doubt;
  }
}

/** Throws ProgramError or LimitError if it cannot be loaded. */
export async function loadSubmittedNode(
  submitted: SubmittedProgram | ExternalProgram,
  processLimits?: Partial<typeof defaultProcessLimits>,
): Promise<JsonNode> {
  if (submitted.kind === 'program') {
    compileProgram(submitted);
    return new ProcessNode(submitted, processLimits);
  }
  return Sandbox.load(await bundleSubmission(submitted));
}

/** The submitted code is to blame that it can't be loaded or started. */
export class StartError extends Error {
  /** The file and the line, as in `raft.py:12`, if they are known. */
  readonly place: string | undefined;

  constructor(cause: Error, location: SourceLocation | undefined) {
    super(cause.message, { cause });
    this.place = location && `${location.file}:${location.line}`;
  }
}

/**
 * Loads a node, and lets a program answer its first request, because only then does a syntax error
 * in Python show. Throws StartError if the submitted code fails, and leaves no process running.
 */
export async function loadStartedNode(
  submitted: SubmittedProgram | ExternalProgram,
): Promise<JsonNode> {
  let node: JsonNode | undefined;
  try {
    node = await loadSubmittedNode(submitted);
    if (submitted.kind === 'program') node.init('A', ['B', 'C']);
    return node;
  } catch (error) {
    node?.stop();
    if (error instanceof ProgramError) throw new StartError(error, error.location);
    if (!(error instanceof LimitError || error instanceof ContractError)) throw error;
    throw new StartError(error, node?.startCrashLocation);
  }
}

/** Returns the file that exports the node. A program in another language has none. */
export function mainSourceOf(
  submitted: SubmittedProgram | ExternalProgram | undefined,
): GradedSource | undefined {
  if (submitted?.kind !== 'script') return undefined;
  const { files, place: mainModulePath } = submitted;
  const file = files.get(mainModulePath);
  return file && { file: file.name, text: file.text };
}

/**
 * Runs the build command, if any. Throws BuildError if it fails, LimitError if it times out or is
 * killed, DiskFullError if it fails on a full disk, and NotRunError if it can't even start.
 */
function compileProgram(program: ExternalProgram): void {
  const { build, folder, env, maxBuildSeconds, buildLimits, version } = program;
  if (build === undefined) return;

  const { pid, status, signal, stderr, error } = runCommandSync(build, {
    cwd: folder,
    env,
    encoding: 'utf8',
    // Without `maxBuildSeconds`, the build has no timeout.
    timeout: maxBuildSeconds && 1000 * maxBuildSeconds,
    killSignal: 'SIGKILL',
  });
  if (status === 0) return;

  // A build that has exceeded its budget is graded, even if it has filled the disk.
  const exceeded = readExceededBudget(program.budgetFile);
  if (exceeded !== undefined) throw new BuildError(exceeded, undefined);

  const fullDisk = findFullDisk('build', listBuildFolders(program));
  if (fullDisk) throw fullDisk;

  if (error && 'code' in error && error.code === 'ETIMEDOUT') {
    throw new LimitError(`the build timed out after ${maxBuildSeconds} s`, { wasTooSlow: true });
  }
  if (error && !pid) {
    throw new NotRunError(
      `The program was not run, because its build could not be started (${error.message}).`,
    );
  }

  // After an `error`, such as too much output, the signal is our own.
  if (!error) throwIfSignaled(findSignal({ exitCode: status, signalCode: signal }), stderr);

  if (stderr.trim() === '') {
    const reason = 'the build command failed without writing anything to standard error';
    throw new BuildError(reason, undefined);
  }

  const lines = stderr.trim().split(/\r?\n/);
  // The first line with a line number says what to fix. Failing that, we show the last line.
  const reason = lines.find((line) => /:\d+/.test(line)) ?? lines.at(-1) ?? '';
  throw new BuildError(
    reason + describeLimitHit(stderr, buildLimits),
    describeOutdatedToolchain(version, { during: 'build', says: stderr }),
  );
}

/** A build with its own `env` uses Go's usual cache only if that names it. */
function listBuildFolders({ folder, env, version }: ExternalProgram): string[] {
  if (!version?.startsWith('Go ')) return [folder];

  const goCache = env ? env.GOCACHE : findGoToolchain()[1];
  return goCache ? [folder, goCache] : [folder];
}

function throwIfSignaled(ownSignal: string | undefined, stderr: string): void {
  // If its compiler is killed, `go` exits with 1, and prints `…/compile: signal: killed`. A build
  // that only claims so gains nothing but a second attempt.
  const signal = ownSignal ?? (/: signal: killed$/m.test(stderr) ? 'SIGKILL' : undefined);
  if (signal === undefined) return;

  const says = `the build ${describeSignal(signal)}`;
  if (killSignals.includes(signal)) throw new LimitError(says, { wasTooSlow: true });
  // After other signals, what the compiler has printed may tell more.
  if (signal === 'SIGXCPU' || signal === 'SIGXFSZ') throw new BuildError(says, undefined);
}
