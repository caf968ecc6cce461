// Records every entry that a run commits, so that checks can still look it up after log compaction, in any snapshot format.

import type { NodeState, Snapshot } from '../node/contract.ts';
import type { Entry } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeStep } from './property.ts';
import { isLeaderInSameTerm } from './steps.ts';

/** The last index that a snapshot covers. */
export const lastSnapshotIndex = (state: NodeState): number =>
  Math.max(logOf(state).lastIncludedIndex, state.snapshot?.lastIncludedIndex ?? 0);

export class CommittedEntries {
  /** The snapshots with which the run begins. No step shows their entries, but we wrote them, so they are trusted. */
  readonly initialSnapshots: Snapshot[] = [];
  private readonly entries = new Map<number, Entry>();

  /** Records the entries that a step commits. Call it for every step of the run. */
  see({ state: after, lost: state = after, effects = [] }: NodeStep, before?: NodeStep): void {
    if (!before && state.snapshot) this.initialSnapshots.push(state.snapshot);
    const { commitIndex = 0 } = state;
    const log = logOf(state);
    // Stop at the end of the surviving log: an entry that a sole voter crashed before writing was never committed.
    const lastCommit = Math.min(commitIndex, logOf(after).lastIndex);
    const isOrWasLeader = state.role === 'leader' || isLeaderInSameTerm(before?.state, state);
    for (let index = (before?.state.commitIndex ?? 0) + 1; index <= lastCommit; index++) {
      if (this.entries.has(index)) continue;
      // A leader may compact an entry in the step that commits it, and a sole voter even in the step that appends it.
      const leaderLog = before && isOrWasLeader ? logOf(before.state) : undefined;
      const entry =
        log.entryAt(index) ?? leaderLog?.entryAt(index) ?? findPersistedEntry(index, effects);
      if (entry) this.entries.set(index, entry);
    }
  }

  /** Undefined if no step has shown the commit of an entry at this index. */
  termAt(index: number): number | undefined {
    return this.entries.get(index)?.term;
  }

  /** A node's entry at an index, even if it is compacted. Undefined if no step has shown it. */
  entryAt(state: NodeState, index: number): Entry | undefined {
    const log = logOf(state);
    return index > log.lastIncludedIndex ? log.entryAt(index) : this.entries.get(index);
  }
}

function findPersistedEntry(
  index: number,
  effects: NonNullable<NodeStep['effects']>,
): Entry | undefined {
  for (const effect of effects) {
    const { from, entries } = (effect.type === 'persist' && effect.fields.log) || {};
    const entry = from === undefined ? undefined : entries?.[index - from];
    if (entry) return entry;
  }
  return undefined;
}
