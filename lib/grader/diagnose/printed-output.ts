// Finds out what a student's code prints. Steps are taken again in a sandbox or a process of their own, so that printing changes no points.

import { withStartOnDisk } from '../../chapter/start.ts';
import { Run } from '../../cluster/run.ts';
import type { NodeEvent, NodeId, NodeState } from '../../node/contract.ts';
import type { Diagnosis } from './diagnose.ts';
import type { JsonNode } from '../sandbox/json-node.ts';
import { Sandbox } from '../sandbox/sandbox.ts';

const maxLines = 50;
const maxLineCharacters = 500;

/** The first lines of what is printed, without anything that could control a terminal. */
export class Printout {
  readonly lines: string[] = [];

  readonly print = (text: string, node?: NodeId): void => {
    const lines = text
      .replace(/\p{Cc}\[[\d;]*m|\r?\n$/gu, '')
      .replaceAll('\t', '  ')
      .split(/\r?\n/, maxLines - this.lines.length)
      .map((line) =>
        line.length > maxLineCharacters ? `${line.slice(0, maxLineCharacters)}…` : line,
      )
      .map((line) => line.replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}]/gu, '\ufffd'));
    this.lines.push(...lines.map((line) => (node ? `${node}: ${line}` : line)));
  };
}

/** The whole failing run, or its failing step. If that step is silent, the last one before it that prints, or else the first after it. */
type Extent = 'run' | 'step';

export interface PrintCapturer {
  readonly inStep: (state: NodeState, event: NodeEvent) => string[];
  readonly inRule: (rule: string, state: NodeState, event: NodeEvent) => string[];
  readonly inFailure: (diagnosis: Diagnosis, extent: Extent) => string[];
}

/** Undefined if the program (bundle.ts) never prints, or cannot be loaded. */
export async function loadPrintCapturer(program: string): Promise<PrintCapturer | undefined> {
  if (!/\b(console|stdout|stderr)\b/.test(program)) return undefined;
  const printout = new Printout();
  const node = await Sandbox.load(program, printout.print).catch(() => undefined);
  return node && createPrintCapturer(node, printout);
}

/** `node` must print to `printout`. */
export function createPrintCapturer(node: JsonNode, printout: Printout): PrintCapturer {
  const during = (work: () => unknown): string[] => {
    printout.lines.length = 0;
    node.clearAnswerCache();
    try {
      work();
    } catch {
      // The verdict tells of the error. What was printed before it helps to find it.
    }
    return [...printout.lines];
  };
  return {
    inStep: (state, event) => during(() => node.step(state, event)),
    inRule: (...given) => during(() => node.byRule()?.stepBy(...given)),
    inFailure({ shortest: { nodes, start, acts, violation }, cause }, extent) {
      const failing = cause?.step ?? violation?.later.step ?? acts.length;
      let run: Run | undefined;
      const atStart = during(() => (run = new Run(withStartOnDisk(start, node), { nodes })));
      let found: string[] = [];
      for (const act of acts) {
        const step = (run?.steps ?? 0) + 1;
        if (extent === 'run' ? found.length >= maxLines : step > failing && found.length > 0) break;
        const lines = during(() => run?.attempt(act));
        if (extent === 'step' && lines.length > 0) found = [];
        found.push(...lines.map((line) => `step ${step}, ${line}`));
      }
      return found.length > 0 ? found.slice(0, maxLines) : atStart;
    },
  };
}

/** The program's output in the failing run, or else `sample`, which is what it printed first while it was judged. */
export async function collectPrintedLines(
  program: string,
  diagnosis: Diagnosis | undefined,
  sample: readonly string[],
  extent: Extent,
): Promise<readonly string[]> {
  if (!diagnosis) return sample;
  const lines = (await loadPrintCapturer(program))?.inFailure(diagnosis, extent) ?? [];
  return lines.length > 0 ? lines : sample.map((line) => `outside this run, ${line}`);
}
