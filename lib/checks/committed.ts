// Once a node compacts its log, a check can't read the discarded entries, and a snapshot may have
// any format. So this file records each entry when a run commits it, for checks to look up later.

import type { NodeState, Snapshot } from '../node/contract.ts';
import type { Entry } from '../node/log.ts';
import { logOf } from '../node/log.ts';
import type { NodeStep } from './property.ts';
import { isLeaderInSameTerm } from './steps.ts';

/** The last index that a snapshot covers. */
export const lastSnapshotIndex = (state: NodeState): number =>
  Math.max(logOf(state).lastIncludedIndex, state.snapshot?.lastIncludedIndex ?? 0);

export class CommittedEntries {
  /**
   * The snapshots that the run begins with. No step shows their entries; we wrote and trust them.
   */
  readonly initialSnapshots: Snapshot[] = [];
  private readonly entries = new Map<number, Entry>();

  /**
   * Records the entries that a step commits. Call it for every step of the run. `before` is the
   * same node's previous step, and is absent at the start of the run.
   */
  see(now: NodeStep, before?: NodeStep): void {
    // If the node crashed during the step, `now.lost` is the state that it would have reached, and
    // `now.state` is what survived.
    const state = now.lost ?? now.state;
    if (!before && state.snapshot) this.initialSnapshots.push(state.snapshot);

    const log = logOf(state);
    // Stop at the end of the log that survives the step. If a sole voter crashes before it writes
    // an entry, that entry was never committed.
    const lastCommit = Math.min(state.commitIndex ?? 0, logOf(now.state).lastIndex);
    const isOrWasLeader = state.role === 'leader' || isLeaderInSameTerm(before?.state, state);

    for (let index = (before?.state.commitIndex ?? 0) + 1; index <= lastCommit; index++) {
      if (this.entries.has(index)) continue;

      // A leader may compact an entry in the step that commits it, and a sole voter may even do so
      // in the step that appends it. Then only the previous log or a disk write shows the entry.
      // A follower's previous log is no evidence, because this step may have replaced the entry.
      const previousLog = before && isOrWasLeader ? logOf(before.state) : undefined;
      const entry =
        log.entryAt(index) ?? previousLog?.entryAt(index) ?? findPersistedEntry(index, now.effects);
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

/** Looks for an entry in a step's disk writes. A write stores `entries` from index `from` on. */
function findPersistedEntry(index: number, effects: NodeStep['effects'] = []): Entry | undefined {
  for (const effect of effects) {
    if (effect.type !== 'persist') continue;
    const write = effect.fields.log;
    if (write?.from === undefined) continue;
    const entry = write.entries?.[index - write.from];
    if (entry) return entry;
  }
  return undefined;
}
