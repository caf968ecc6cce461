// A node that repeats what the nodes of a trace (a recorded run) did, so that a run of a student's
// program can be shown without that program. A node is a pure function, so two lookup tables can
// stand in for it. They throw for any input that the trace does not contain.

import { canonical } from '../../../../lib/node/canonical.ts';
import type {
  NodeEvent,
  NodeId,
  NodeState,
  RaftNode,
  Saved,
  StepResult,
} from '../../../../lib/node/contract.ts';
import type { Trace } from '../../../../lib/trace/trace.ts';
import {
  computeDisksByStep,
  effectFromRecord,
  computeStatesByStep,
} from '../../../../lib/trace/trace.ts';

export class RecordedNode implements RaftNode {
  /** The results of `init`, by the node's id and the contents of its disk. */
  private readonly starts = new Map<string, NodeState>();
  /** The results of `step`, by the state and the event. */
  private readonly results = new Map<string, StepResult<NodeState>>();

  constructor(trace: Trace) {
    const { header, steps } = trace;
    const states = computeStatesByStep(trace);
    const disks = computeDisksByStep(trace);
    for (const [id, state] of Object.entries(header.initial)) {
      this.starts.set(keyOf(id, undefined), state);
    }

    for (const { step, act, node, event, effects, fired } of steps) {
      if (node === undefined) continue;
      const before = states[step - 1]?.[node];
      const after = states[step]?.[node];
      if (!before || !after) continue;

      // Record each restart from a surviving disk. A restart with `act.disk` has lost the disk, and
      // uses the initial state that was stored above.
      if (act.type === 'restart' && !act.disk) {
        this.starts.set(keyOf(node, disks[step - 1]?.[node]?.synced), after);
      }

      if (!event || !effects) continue;
      const result = {
        state: after,
        effects: effects.map(effectFromRecord),
        ...(fired && { fired }),
      };
      this.results.set(keyOf(before, event), result);
    }
  }

  init(id: NodeId, peers: readonly NodeId[], saved?: Saved): NodeState {
    const state = this.starts.get(keyOf(id, saved));
    if (!state) throw new Error(notRecorded);
    return state;
  }

  step(state: NodeState, event: NodeEvent): StepResult<NodeState> {
    const result = this.results.get(keyOf(state, event));
    if (!result) throw new Error(notRecorded);
    return result;
  }
}

const notRecorded =
  'this run is a recording, and the program that produced it is not available here';

const keyOf = (...inputs: readonly unknown[]): string => canonical(inputs);
