// Remembers what the nodes can't take back: who has led which term, and what was applied.

import type { World } from '../../cluster/world.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import type { KeyValues } from '../../node/key-value.ts';
import { applyCommand, noOp } from '../../node/key-value.ts';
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
  /** True for a numbered command if the state machine shows that it was executed. A session may have caught it instead. */
  readonly hadEffect: boolean;
}

export interface RunHistory {
  readonly leaders: readonly { readonly node: NodeId; readonly term: number }[];
  readonly applied: readonly AppliedEntryRecord[];
}

/** A cluster that runs for hours keeps only so many of each. */
const mostKept = 200;

export const emptyRunHistory: RunHistory = { leaders: [], applied: [] };

/** The same object if there is nothing new. */
export function updateRunHistory(
  past: RunHistory,
  before: World | undefined,
  after: World,
): RunHistory {
  const leaders = runningIn(after).flatMap(({ id: node, role, currentTerm: term }) => {
    const isKnown = past.leaders.some((each) => each.node === node && each.term === term);
    return role === 'leader' && term !== undefined && !isKnown ? { node, term } : [];
  });
  const applied = Object.values(after.states).flatMap((state) =>
    appliedBetween(before?.states[state.id], state),
  );
  if (leaders.length + applied.length === 0) return past;
  return {
    leaders: [...past.leaders, ...leaders].slice(-mostKept),
    applied: [...past.applied, ...applied].slice(-mostKept),
  };
}

function appliedBetween(was: NodeState | undefined, is: NodeState): AppliedEntryRecord[] {
  const { id: node, lastApplied = 0, currentTerm: during = 0 } = is;
  const known = Math.max(was?.lastApplied ?? 0, lastApplied - mostKept);
  if (lastApplied <= known) return [];
  const asLeader = is.role === 'leader' || (was?.role === 'leader' && was.currentTerm === during);
  const log = logOf(is);
  const first = Math.max(known, log.lastIncludedIndex) + 1;
  const entries = log.entriesFrom(first, lastApplied - first + 1);
  const start = keyValuesOf(was);
  const end = keyValuesOf(is);
  const after = (some: readonly Entry[]) =>
    some.map(({ command }) => command).reduce(applyCommand, start);
  const isExplained = sameContent(after(entries), end);
  return entries.map((entry, place) => {
    const hadEffect =
      entry.sequence !== undefined &&
      isExplained &&
      !sameContent(after(entries.toSpliced(place, 1)), end);
    return { ...entry, node, index: first + place, during, asLeader, hadEffect };
  });
}

/** The last command that a leader committed before it crashed, as long as no other node knows of that. */
export function findUnannouncedCommit({ states, down }: World, id: NodeId): string | undefined {
  const state = states[id];
  if (state?.role !== 'leader' || !down.has(id)) return undefined;
  const { commitIndex = 0 } = state;
  const command = logOf(state).entryAt(commitIndex)?.command;
  const isKnown = Object.values(states).some(
    (each) => each !== state && (each.commitIndex ?? 0) >= commitIndex,
  );
  return isKnown || command === noOp ? undefined : command;
}

/** What a node's state machine holds. */
export const keyValuesOf = (state: object | undefined): KeyValues =>
  Object.fromEntries(
    listFieldEntries(state, 'machine').map(([key, value]) => [key, String(value)]),
  );
