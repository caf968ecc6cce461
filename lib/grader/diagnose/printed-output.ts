// Shows students what their code printed in a failing run, for example with `console.log`. The
// steps are replayed in a separate sandbox or process, so that printing can't change the points.

import { withStartOnDisk } from '../../chapter/start.ts';
import { Run } from '../../cluster/run.ts';
import type { Act } from '../../cluster/step.ts';
import type { NodeEvent, NodeId, NodeState, RaftNode, Saved } from '../../node/contract.ts';
import type { Diagnosis } from './diagnose.ts';
import type { JsonNode } from '../../student-code/json-node.ts';
import { Sandbox } from '../sandbox/sandbox.ts';

const maxLines = 50;
const maxLineCharacters = 500;

/** Collects the first printed lines, without any character that could control a terminal. */
export class Printout {
  readonly lines: string[] = [];

  readonly print = (text: string, node?: NodeId): void => {
    // Remove color codes, such as ESC [ 3 1 m, and the final line break.
    const plainText = text.replace(/\p{Cc}\[[\d;]*m|\r?\n$/gu, '').replaceAll('\t', '  ');
    const remainingLines = maxLines - this.lines.length;
    const lines = plainText.split(/\r?\n/, remainingLines).map(sanitizeLine);
    this.lines.push(...lines.map((line) => (node ? `${node}: ${line}` : line)));
  };
}

/** Shortens a line, and masks control characters, lone surrogates, and text direction marks. */
function sanitizeLine(line: string): string {
  const shortened = line.length > maxLineCharacters ? `${line.slice(0, maxLineCharacters)}…` : line;
  return shortened.replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu, '\ufffd');
}

/**
 * Whose output to show: the whole failing run's, or the failing step's. If that step is silent, the
 * last earlier step that prints takes its place, or else the first later step.
 */
type Extent = 'run' | 'step';

/** Each function runs some of the student's code, and returns the lines that it prints. */
export interface PrintCapturer {
  readonly inRule: (rule: string, state: NodeState, event: NodeEvent) => string[];
  readonly inFailure: (diagnosis: Diagnosis, extent: Extent) => string[];
}

/**
 * Wraps a node that prints to `printout`, and remembers what it has printed for each request. The
 * node itself answers a repeated request from its cache, without printing again.
 */
export function rememberPrints(node: RaftNode, printout: Printout) {
  const linesByRequest = new Map<string, readonly string[]>();

  function ask<T>(request: readonly unknown[], call: () => T): T {
    printout.lines.length = 0;
    try {
      return call();
    } finally {
      const key = JSON.stringify(request);
      if (!linesByRequest.has(key)) linesByRequest.set(key, [...printout.lines]);
    }
  }

  function recall(request: readonly unknown[], call: () => unknown): readonly string[] {
    const key = JSON.stringify(request);
    try {
      if (!linesByRequest.has(key)) ask(request, call);
    } catch {
      // The run reports the error. What was printed before it helps the student to find it.
    }
    return linesByRequest.get(key) ?? [];
  }

  const remembering: RaftNode = {
    init: (id, peers, saved) => ask([id, peers, saved], () => node.init(id, peers, saved)),
    step: (state, event) => ask([state, event], () => node.step(state, event)),
  };
  return {
    node: remembering,
    printsIn: (state: NodeState, event: NodeEvent) =>
      recall([state, event], () => node.step(state, event)),
    printsInInit: (id: NodeId, peers: readonly NodeId[], saved?: Saved) =>
      recall([id, peers, saved], () => node.init(id, peers, saved)),
  };
}

/**
 * Loads a bundled program into a new sandbox. Returns undefined if the program has no means of
 * printing, or cannot be loaded.
 */
export async function loadPrintCapturer(program: string): Promise<PrintCapturer | undefined> {
  if (!/\b(console|stdout|stderr)\b/.test(program)) return undefined;
  const printout = new Printout();
  const node = await Sandbox.load(program, printout.print).catch(() => undefined);
  return node && createPrintCapturer(node, printout);
}

/** The caller must have set up `node` to print to `printout`. */
export function createPrintCapturer(node: JsonNode, printout: Printout): PrintCapturer {
  const capture = (task: () => unknown): string[] => {
    printout.lines.length = 0;
    // A cached answer would skip the student's code, and print nothing.
    node.clearAnswerCache();
    try {
      task();
    } catch {
      // The verdict reports the error. What was printed before it helps the student to find it.
    }
    return [...printout.lines];
  };

  const inFailure: PrintCapturer['inFailure'] = ({ shortest, cause }, extent) => {
    const { nodes, start, acts, violation } = shortest;

    // `run` stays undefined if the nodes throw as they start.
    let run: Run | undefined;
    const linesAtStart = capture(() => {
      run = new Run(withStartOnDisk(start, node), { nodes });
    });

    const nextStep = () => (run?.steps ?? 0) + 1;
    const playAct = (act: Act): string[] => {
      const step = nextStep();
      return capture(() => run?.attempt(act)).map((line) => `step ${step}, ${line}`);
    };

    const captureWholeRun = (): string[] => {
      const output: string[] = [];
      for (const act of acts) {
        if (output.length >= maxLines) break;
        output.push(...playAct(act));
      }
      return output;
    };

    const captureFailingStep = (): string[] => {
      // Prefer the blamed step to the step in which the run fails: a violation, or else its end.
      const finalStep = violation?.later.step ?? acts.length;
      const failingStep = cause?.step ?? finalStep;

      // Keep the latest output, and go past the failing step only while there is none.
      let latestOutput: string[] = [];
      for (const act of acts) {
        if (nextStep() > failingStep && latestOutput.length > 0) break;
        const lines = playAct(act);
        if (lines.length > 0) latestOutput = lines;
      }
      return latestOutput;
    };

    const output = extent === 'run' ? captureWholeRun() : captureFailingStep();
    return output.length > 0 ? output.slice(0, maxLines) : linesAtStart;
  };

  return {
    inRule: (...args) => capture(() => node.byRule()?.stepBy(...args)),
    inFailure,
  };
}

/**
 * Returns the program's output in the failing run. If there is none, returns `sample`, the first
 * lines that the program printed while it was judged.
 */
export async function collectPrintedLines(
  program: string,
  diagnosis: Diagnosis | undefined,
  sample: readonly string[],
  extent: Extent,
): Promise<readonly string[]> {
  if (!diagnosis) return sample;

  const capturer = await loadPrintCapturer(program);
  const lines = capturer?.inFailure(diagnosis, extent) ?? [];
  return lines.length > 0 ? lines : sample.map((line) => `outside this run, ${line}`);
}
