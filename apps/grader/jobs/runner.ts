// A NodeRunner provides a student's node to the judge, and hides where that node runs. An external
// program runs as a process. A script runs in the sandbox, which limits its time and memory. When
// its author grades it on their own computer, it may run directly instead, which is faster.

import { hash } from 'node:crypto';
import type { RaftNode } from '../../../lib/node/contract.ts';
import type { Diagnosis } from '../../../lib/grader/diagnose/diagnose.ts';
import type { PrintCapturer } from '../../../lib/grader/diagnose/printed-output.ts';
import {
  Printout,
  loadPrintCapturer,
  createPrintCapturer,
  collectPrintedLines,
} from '../../../lib/grader/diagnose/printed-output.ts';
import { DirectNode } from '../../../lib/grader/in-process/direct-node.ts';
import { LimitError } from '../../../lib/student-code/errors.ts';
import type { JsonNode } from '../../../lib/student-code/json-node.ts';
import { PrintingProcess } from '../../../lib/grader/child-process/printing-process.ts';
import type { ExternalProgram } from '../../../lib/grader/child-process/process-node.ts';
import { ProcessNode } from '../../../lib/grader/child-process/process-node.ts';
import { bundleWithSourceMap, bundleSubmission } from '../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../lib/grader/sandbox/sandbox.ts';
import type { SubmittedProgram } from '../../../lib/student-code/submitted.ts';
import { loadSubmittedNode } from '../submission/load.ts';
import type { StepWatchdog } from './step-watchdog.ts';

export interface NodeRunner {
  /** Distinguishes the different programs of one grading. */
  readonly fingerprint: string;
  /**
   * Does some work with the node. If the node turns out to need the sandbox, the work is done again
   * there.
   */
  use<T>(work: (node: JsonNode) => Promise<T>): Promise<T>;
  /** Returns a node whose limits are unused, as far as that is possible. */
  fresh(): Promise<JsonNode>;
  /**
   * Returns a node that shares nothing with the others, even if that takes new processes. The
   * caller must stop it.
   */
  isolated(): Promise<JsonNode>;
  /** Returns a node whose errors say where they were thrown. */
  traced(): Promise<RaftNode | undefined>;
  /**
   * Returns what the node prints in the failing step. If there is no diagnosis, or that step prints
   * nothing, a script's runner returns some lines that the node printed during the latest `use`,
   * provided that it ran outside the sandbox.
   */
  printed(diagnosis?: Diagnosis): Promise<readonly string[]>;
  /** Returns a tool that captures what a script prints, or undefined if it never prints. */
  printer(): Promise<PrintCapturer | undefined>;
}

/**
 * Starting a program takes long, so all work shares one node and its cached answers. An isolated
 * node runs the `copy`, if there is one, which still has to be built.
 */
export const createProcessRunner = (
  node: JsonNode,
  program: ExternalProgram,
  copy?: ExternalProgram,
): NodeRunner => ({
  fingerprint: 'process',
  use: (work) => work(node),
  fresh: () => Promise.resolve(node),
  isolated: async () => (copy ? loadSubmittedNode(copy) : new ProcessNode(program)),
  traced: () => Promise.resolve(node),
  printed: (diagnosis) =>
    Promise.resolve(diagnosis && !node.wasTooSlow ? captureStderr(diagnosis, program) : []),
  printer: () => Promise.resolve(undefined),
});

/** The judged processes have printed in many runs, so a new process repeats the failing run. */
function captureStderr(diagnosis: Diagnosis, program: ExternalProgram): string[] {
  const printout = new Printout();
  const node = new PrintingProcess(program, printout.print);
  try {
    return createPrintCapturer(node, printout).inFailure(diagnosis, 'step');
  } finally {
    node.stop();
  }
}

interface ScriptOptions {
  /**
   * A watchdog is given only if the script may run without the sandbox. It lets another thread
   * notice a step that does not end.
   */
  readonly pulse: StepWatchdog | undefined;
}

/**
 * Gives each piece of work a new node, so that none affects another's result. Throws ProgramError
 * or LimitError.
 */
export async function createScriptRunner(
  submitted: SubmittedProgram,
  { pulse }: ScriptOptions,
): Promise<NodeRunner> {
  const program = await bundleSubmission(submitted);
  const loadTraced = async () => {
    const mapped = await bundleWithSourceMap(submitted);
    return Sandbox.loadTraced(mapped.program, mapped.map);
  };
  // If the program cannot be loaded, `loadTraced` fails in the same way, but with a line number.
  const fresh = () =>
    Sandbox.load(program).catch((error: unknown) => {
      if (error instanceof LimitError) throw error;
      return loadTraced();
    });

  // `use` collects here what the node prints outside the sandbox, and `printed` reads it later.
  let sample = new Printout();
  return {
    fingerprint: hash('sha256', program),
    async use(work) {
      sample = new Printout();

      // Try the fast way first, if it is permitted: without the sandbox.
      const direct = pulse && DirectNode.load(program, pulse.runStep, sample.print);
      if (direct) {
        try {
          const outcome = await work(direct);
          // The outcome counts only if the node has behaved as a pure function.
          if (direct.isPure()) return outcome;
        } catch {
          // Fall back to the sandbox. Without its conversion to JSON, a node can return values that
          // we cannot read. If the error is the grader's, it will be thrown again below.
        }
      }

      pulse?.throwIfCancelled();
      return work(await fresh());
    },
    fresh,
    isolated: fresh,
    printed: (diagnosis) => collectPrintedLines(program, diagnosis, sample.lines, 'step'),
    printer: () => loadPrintCapturer(program),
    traced: () => loadTraced().catch(() => undefined),
  };
}
