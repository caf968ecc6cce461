// Remembers what nodes can't take back: who has led which term, and which entries were applied.
// A node's current state may have lost both, but contradictions.ts needs them to show that a
// guarantee is broken.

import type { World } from '../../cluster/world.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import type { KeyValues } from '../../node/key-value.ts';
import { applyCommand } from '../../node/key-value.ts';
import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { listFieldEntries } from './step-summary.ts';
import { runningIn } from './reach.ts';

/** An entry that a node has applied while it was in the term `during`. */
export interface AppliedEntryRecord extends Entry {
  readonly node: NodeId;
  readonly index: number;
  readonly during: number;
  /** False for a follower, which may have applied an entry that nobody has committed. */
  readonly asLeader: boolean;
  /**
   * True if the command has a sequence number, and the state machine shows that it was executed.
   * A client's session may have skipped it as a duplicate instead.
   */
  readonly hadEffect: boolean;
}

export interface RunHistory {
  readonly leaders: readonly { readonly node: NodeId; readonly term: number }[];
  readonly applied: readonly AppliedEntryRecord[];
}

/** Older leaders and applied entries are dropped, because a cluster may run for hours. */
const maxRecords = 200;

export const emptyRunHistory: RunHistory = { leaders: [], applied: [] };

/** Adds what a step has brought. If that is nothing, it returns the same object. */
export function updateRunHistory(
  history: RunHistory,
  before: World | undefined,
  after: World,
): RunHistory {
  const leaders = runningIn(after).flatMap(({ id: node, role, currentTerm: term }) => {
    const isKnown = history.leaders.some((each) => each.node === node && each.term === term);
    return role === 'leader' && term !== undefined && !isKnown ? { node, term } : [];
  });
  const applied = Object.values(after.states).flatMap((state) =>
    listNewlyApplied(before?.states[state.id], state),
  );
  if (leaders.length + applied.length === 0) return history;
  return {
    leaders: [...history.leaders, ...leaders].slice(-maxRecords),
    applied: [...history.applied, ...applied].slice(-maxRecords),
  };
}

function listNewlyApplied(before: NodeState | undefined, after: NodeState): AppliedEntryRecord[] {
  const { id: node, lastApplied = 0, currentTerm: during = 0 } = after;

  // Skip what was applied before this step, and what would exceed the limit of records anyway.
  const skipUpTo = Math.max(before?.lastApplied ?? 0, lastApplied - maxRecords);
  if (lastApplied <= skipUpTo) return [];

  // A leader may step down in the very step in which it applies an entry.
  const asLeader =
    after.role === 'leader' || (before?.role === 'leader' && before.currentTerm === during);
  const log = logOf(after);
  const firstIndex = Math.max(skipUpTo, log.lastIncludedIndex) + 1;
  const entries = log.entriesFrom(firstIndex, lastApplied - firstIndex + 1);

  // A state doesn't say which entries a session skipped, so replay them on the old state machine.
  // An entry was executed if replaying all of them gives the new values, and replaying them without
  // that entry does not. If even the full replay fails, no entry counts as executed.
  const valuesBefore = keyValuesOf(before);
  const valuesAfter = keyValuesOf(after);
  const yieldsNewValues = (replayed: readonly Entry[]) => {
    const values = replayed.map(({ command }) => command).reduce(applyCommand, valuesBefore);
    return sameContent(values, valuesAfter);
  };
  const fullReplayMatches = yieldsNewValues(entries);

  return entries.map((entry, offset) => {
    const canTell = entry.sequence !== undefined && fullReplayMatches;
    const hadEffect = canTell && !yieldsNewValues(entries.toSpliced(offset, 1));
    return { ...entry, node, index: firstIndex + offset, during, asLeader, hadEffect };
  });
}

/** What a node's state machine holds. */
export const keyValuesOf = (state: object | undefined): KeyValues =>
  Object.fromEntries(
    listFieldEntries(state, 'machine').map(([key, value]) => [key, String(value)]),
  );
