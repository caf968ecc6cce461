// A node that does again what the nodes of a trace did. This way, a run of somebody's own program can be shown without it.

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
  private readonly starts = new Map<string, NodeState>();
  private readonly results = new Map<string, StepResult<NodeState>>();

  constructor(trace: Trace) {
    const { header, steps } = trace;
    const states = computeStatesByStep(trace);
    const disks = computeDisksByStep(trace);
    for (const [id, state] of Object.entries(header.initial)) {
      this.starts.set(keyOf(id, undefined), state);
    }
    for (const { step, act, node, event, effects, fired } of steps) {
      const [before, after] = [states[step - 1], states[step]].map((all) =>
        node === undefined ? undefined : all?.[node],
      );
      if (node === undefined || !before || !after) continue;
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

const notRecorded = 'this run was recorded, and the program that did it is not here';

const keyOf = (...question: readonly unknown[]): string => canonical(question);
