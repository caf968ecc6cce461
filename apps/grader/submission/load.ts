// Loads the node of a submission: into the sandbox, or as a process.

import { runCommandSync } from '../../../lib/grader/sandbox/command.ts';
import { LimitError, HostMemoryError, ProgramError } from '../../../lib/grader/sandbox/errors.ts';
import type { JsonNode } from '../../../lib/grader/sandbox/json-node.ts';
import type { ExternalProgram } from '../../../lib/grader/sandbox/process-node.ts';
import { ProcessNode } from '../../../lib/grader/sandbox/process-node.ts';
import { describeLimitHit } from '../../../lib/grader/sandbox/process.ts';
import { bundleSubmission } from '../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../lib/grader/sandbox/sandbox.ts';
import type { SubmittedProgram } from '../../../lib/grader/sandbox/submitted.ts';
import type { GradedSource } from '../../../lib/grader/describe/source.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { describeOutdatedToolchain } from './outdated-toolchain.ts';

export class BuildError extends ProgramError {
  /** Why our compiler may be to blame, if it may. */
  readonly doubt: string | undefined;

  constructor(message: string, doubt: string | undefined) {
    super(message);
    this.doubt = doubt;
  }
}

/** Throws ProgramError or LimitError if it cannot be loaded. */
export const loadSubmittedNode = async (
  submitted: SubmittedProgram | ExternalProgram,
): Promise<JsonNode> =>
  'command' in submitted
    ? new ProcessNode(built(submitted))
    : Sandbox.load(await bundleSubmission(submitted));

/** The same for somebody who has named it on a command line. Throws UsageError. */
export async function requireSubmittedNode(
  submitted: SubmittedProgram | ExternalProgram | undefined,
  name: string,
): Promise<JsonNode> {
  try {
    if (submitted) return await loadSubmittedNode(submitted);
    throw new ProgramError('it has no exercise');
  } catch (error) {
    if (error instanceof HostMemoryError) throw new UsageError(error.message);
    if (!(error instanceof ProgramError || error instanceof LimitError)) throw error;
    const place = error instanceof ProgramError ? error.location : undefined;
    throw new UsageError(
      `${place ? `${place.file}:${place.line}` : name} cannot be loaded: ${error.message}`,
    );
  }
}

/** The file that has the rules of a submission. A program in another language has none. */
export function mainSourceOf(
  submitted: SubmittedProgram | ExternalProgram | undefined,
): GradedSource | undefined {
  const file = submitted && 'files' in submitted ? submitted.files.get(submitted.place) : undefined;
  return file && { file: file.name, text: file.text };
}

/** The node in a file, a folder, or a zip file, for a suite. Throws UsageError. */
export async function loadNodeForSuite(
  path: string,
  assignment: Assignment,
  commandFor: (path: string) => string,
) {
  const { openTestedSubmission: testedAt } = await import('./suite-submission.ts');
  const { exercises, title, rivalsNote } = await testedAt(
    path,
    { chapters: [assignment] },
    commandFor,
  );
  const submitted = exercises.get(assignment)?.submitted;
  return {
    node: await requireSubmittedNode(submitted, title),
    source: mainSourceOf(submitted),
    title,
    rivalsNote,
  };
}

/** The program after it was compiled. Throws BuildError if it cannot be, and LimitError if that takes too long. */
function built(program: ExternalProgram): ExternalProgram {
  const { build, folder, env, maxBuildSeconds, buildLimits, version } = program;
  if (build === undefined) return program;
  const { status, stderr, error } = runCommandSync(build, {
    cwd: folder,
    env,
    encoding: 'utf8',
    timeout: maxBuildSeconds && 1000 * maxBuildSeconds,
    killSignal: 'SIGKILL',
  });
  if (error && 'code' in error && error.code === 'ETIMEDOUT') {
    throw new LimitError(`building it took more than ${maxBuildSeconds} s`, { wasTooSlow: true });
  }
  if (status === 0) return program;
  if (stderr.trim() === '') {
    const reason = 'its build command failed, and wrote nothing to standard error';
    throw new BuildError(reason, undefined);
  }
  const lines = stderr.trim().split(/\r?\n/);
  // The first line with a line number says what to fix.
  const says = lines.find((line) => /:\d+/.test(line)) ?? lines.at(-1) ?? '';
  throw new BuildError(
    says + describeLimitHit(stderr, buildLimits),
    describeOutdatedToolchain(version, { during: 'build', says: stderr }),
  );
}
