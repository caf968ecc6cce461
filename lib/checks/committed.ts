// Remembers the entries that a run has committed. So checks know what a snapshot stands for, whatever a node keeps in it.

import type { NodeState, Snapshot } from '../node/contract.ts';
import type { Entry } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeStep } from './property.ts';

/** The last index that a snapshot covers. */
export const coveredBy = (state: NodeState): number =>
  Math.max(logOf(state).lastIncludedIndex, state.snapshot?.lastIncludedIndex ?? 0);

export class Committed {
  /** The snapshots with which the run begins. Nobody saw their entries, but they are of our own making. */
  readonly given: Snapshot[] = [];
  private readonly entries = new Map<number, Entry>();

  /** Must see every step. */
  see({ state: after, lost: state = after, effects = [] }: NodeStep, before?: NodeStep): void {
    if (!before && state.snapshot) this.given.push(state.snapshot);
    const { commitIndex = 0 } = state;
    const log = logOf(state);
    const last = Math.min(commitIndex, log.lastIndex);
    for (let index = (before?.state.commitIndex ?? 0) + 1; index <= last; index++) {
      if (this.entries.has(index)) continue;
      // A leader may discard an entry in the step that commits it, and the only voter even in the step that appends it.
      const led = before?.state.role === 'leader' ? logOf(before.state) : undefined;
      const entry = log.entryAt(index) ?? led?.entryAt(index) ?? writtenAt(index, effects);
      if (entry) this.entries.set(index, entry);
    }
  }

  /** The entry of a node at an index, even if it has discarded it. Undefined if nobody saw it. */
  entryAt(state: NodeState, index: number): Entry | undefined {
    const log = logOf(state);
    return index > log.lastIncludedIndex ? log.entryAt(index) : this.entries.get(index);
  }
}

function writtenAt(index: number, effects: NonNullable<NodeStep['effects']>): Entry | undefined {
  for (const effect of effects) {
    const { from, entries } = (effect.type === 'persist' && effect.fields.log) || {};
    const entry = from === undefined ? undefined : entries?.[index - from];
    if (entry) return entry;
  }
  return undefined;
}
