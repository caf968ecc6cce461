// Replays the schedule of a recorded run with another implementation.

import type { Property, Violation } from '../checks/property.ts';
import { Run } from '../cluster/run.ts';
import type { FieldDifference } from '../node/canonical.ts';
import { differences } from '../node/canonical.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Trace, TraceStep } from '../trace/trace.ts';
import { computeStatesByStep } from '../trace/trace.ts';
import type { Mismatch } from '../trace/mismatch.ts';
import { findValueMismatch } from '../trace/mismatch.ts';
import type { ClusterOptions } from '../cluster/cluster.ts';
import { recordRun } from './scenario.ts';

interface Behavior {
  readonly violation: Violation | undefined;
  /** The fields of the outcome that were not reached, by node. */
  readonly unreached: readonly (FieldDifference & { readonly node: string })[];
  /** Acts of the schedule that this implementation gave no occasion for. */
  readonly skipped: readonly TraceStep[];
}

/** The cluster in which a recorded run began. */
export const clusterOptionsOf = ({
  nodes,
  given,
  initial,
  clockRates,
}: Trace['header']): ClusterOptions => ({
  nodes,
  ...(given && { start: initial }),
  ...(clockRates && { clockRates }),
});

/** A variant may need more messages to reach the same outcome; this many rounds are enough. */
const settlingRounds = 12;

/** Replays the schedule of a trace in a cluster of the implementation, which sends its own messages. */
export function replayBehavior(
  { header, steps }: Trace,
  implementation: RaftNode,
  properties: readonly Property[],
): Behavior {
  const run = new Run(implementation, { ...clusterOptionsOf(header), properties });
  const skipped = steps.filter(({ act }) => !run.attempt(act));
  const unreached = () =>
    Object.entries(header.outcome.nodes).flatMap(([node, fields]) =>
      differences(fields, run.stateOf(node)).map((difference) => ({ node, ...difference })),
    );
  for (let round = 0; round < settlingRounds && unreached().length > 0; round++) repeat(run);
  return { violation: run.violation, unreached: unreached(), skipped };
}

/** One round of what happens by itself: every message arrives that can, and each leader sends heartbeats. */
function repeat(run: Run): void {
  const { cluster } = run;
  run.deliverAll();
  for (const node of cluster.nodes) {
    if (run.stateOf(node).role === 'leader') {
      run.attempt({ type: 'timeout', node, timer: 'heartbeat' });
    }
  }
}

/**
 * Gives a node the acts of a trace, and finds the first node, message, state, or effect that is not as recorded. Times, notes, and the names of
 * rules are not compared, because they are not what a node does.
 */
export function findReplayMismatch(trace: Trace, node: RaftNode): Mismatch | undefined {
  const { header, steps } = trace;
  const states = computeStatesByStep(trace);
  // A step that throws is recorded as one that does nothing, so a recorded failure may hide an error.
  const mayThrow = (header.violation ?? header.findings ?? header.outcome.violates) !== undefined;
  let step = 0;
  try {
    const { trace: replay, run } = recordRun(header, node, clusterOptionsOf(header), () => {});
    const atStart = findValueMismatch(0, header.initial, replay.header.initial, 'initial');
    if (atStart) return atStart;
    for (const recorded of steps) {
      const before = states[step++]?.[recorded.node ?? ''];
      const { error } = run.act(recorded.act);
      const did = (taken: Partial<TraceStep> = {}) => ({
        node: taken.node,
        event: taken.event,
        state: { ...before, ...taken.changed },
        effects: taken.effects,
        message: taken.message,
        copy: taken.copy,
        others: taken.others,
      });
      const mismatch = findValueMismatch(step, did(recorded), did(replay.steps.at(-1)));
      if (error !== undefined && (mismatch || !mayThrow)) throw new Error(error);
      if (mismatch) return mismatch;
    }
    return undefined;
  } catch (error) {
    const replayed = error instanceof Error ? error.message : String(error);
    return { step, field: 'error', recorded: undefined, replayed };
  }
}

/** The number of that step; 0 if a node already starts differently. */
export const findMismatchStep = (trace: Trace, node: RaftNode): number | undefined =>
  findReplayMismatch(trace, node)?.step;
