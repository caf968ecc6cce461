// Replays the schedule of a recorded run with another implementation.

import type { Property, Violation } from '../checks/property.ts';
import { Run } from '../cluster/run.ts';
import type { FieldDifference } from '../node/canonical.ts';
import { differences, sameContent } from '../node/canonical.ts';
import type { RaftNode } from '../node/contract.ts';
import type { Trace, TraceStep } from '../trace/trace.ts';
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
export const clusterOf = ({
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
  const run = new Run(implementation, { ...clusterOf(header), properties });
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
  for (const envelope of [...cluster.inFlight]) {
    const { from, to } = envelope.message;
    const arrives = cluster.isUp(to) && cluster.connected(from, to);
    run.act({ type: arrives ? 'deliver' : 'drop', message: cluster.addressOf(envelope) });
  }
  for (const node of cluster.nodes) {
    if (run.stateOf(node).role === 'leader') {
      run.attempt({ type: 'timeout', node, timer: 'heartbeat' });
    }
  }
}

/** The first step at which a node does something other than what was recorded; 0 if a node already starts differently. */
export function differsAt({ header, steps }: Trace, node: RaftNode): number | undefined {
  const { trace } = recordRun(header, node, clusterOf(header), (run) => {
    for (const { act } of steps) if (!run.attempt(act)) break;
  });
  if (!sameContent(trace.header.initial, header.initial)) return 0;
  const did = ({ event, effects, changed }: Partial<TraceStep> = {}) => [event, effects, changed];
  const at = steps.findIndex((step, place) => !sameContent(did(step), did(trace.steps[place])));
  return at < 0 ? undefined : at + 1;
}
