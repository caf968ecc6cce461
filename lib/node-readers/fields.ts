// Reads the fields of a node's state and effects. A student's node may be written in any language,
// and languages spell "nothing" differently: Go has `""` for no name, and null for an empty list.
// These accessors hide the difference. The state itself is never rewritten, so the node gets its
// own spelling back, and a recorded run keeps it, too.

import type {
  ClientAnswer,
  Effect,
  NodeId,
  NodeState,
  Snapshot,
  StepResult,
} from '../node/contract.ts';
import type { Configuration } from '../node/log.ts';

/** Whether a value is empty: undefined, null, false, 0, `''`, `[]`, or `{}`. */
export const isZeroValue = (value: unknown): boolean =>
  !value || (typeof value === 'object' && Object.keys(value).length === 0);

/** The candidate for which a node has voted, in memory or on disk. */
export const voteOf = ({ votedFor }: Pick<NodeState, 'votedFor'>): NodeId | undefined =>
  votedFor || undefined;

/** The client that an entry or an answer names. If there is none, ignore its `sequence`, too. */
export const clientOf = ({ client }: { readonly client?: string }): string | undefined =>
  client || undefined;

/** The voters that an entry or a snapshot sets. */
export const configurationOf = (
  record: { readonly configuration?: Configuration } | null | undefined,
): Configuration | undefined =>
  isZeroValue(record?.configuration) ? undefined : record?.configuration;

/** A node's snapshot. A snapshot at index 0 counts only if it holds the first voters. */
export function snapshotOf({ snapshot }: Pick<NodeState, 'snapshot'>): Snapshot | undefined {
  if (!snapshot) return undefined;
  const isEmpty = snapshot.lastIncludedIndex === 0 && !configurationOf(snapshot);
  return isEmpty ? undefined : snapshot;
}

/** A leader's nextIndex for each other node. Its table may also have an unused slot for itself. */
export const nextIndexesOf = ({ id, nextIndex }: NodeState): [NodeId, number][] =>
  Object.entries(nextIndex ?? {}).filter(([peer]) => peer !== id);

/**
 * Returns a step's effects, with each answer to a client spelled as the contract has it. Malformed
 * effects are passed through, so that the grader can say what is wrong with them.
 */
export function normalizeEffects({
  effects,
}: Pick<StepResult<unknown>, 'effects'>): readonly Effect[] {
  if (effects === null) return [];

  // Despite its type, a student's node can return anything here. The test is made on an alias, so
  // that it doesn't narrow `effects` to `any[]`.
  const unchecked: unknown = effects;
  if (!Array.isArray(unchecked)) return effects;

  if (!effects.some(needsNormalizing)) return effects;
  return effects.map((effect) => (needsNormalizing(effect) ? normalizeAnswer(effect) : effect));
}

/**
 * Whether an effect is an answer that departs from the contract's spelling, in which `applied` is
 * always present, "no leader" is null, and "no client" is an absent field.
 */
function needsNormalizing(effect: Effect): effect is ClientAnswer {
  if (effect?.type !== 'answer') return false;
  if (effect.applied === undefined) return true;

  const hasOddLeader = !effect.leaderId && effect.leaderId !== null;
  const hasOddClient = !effect.client && effect.client !== undefined;
  return hasOddLeader || hasOddClient;
}

const normalizeAnswer = ({ client, ...answer }: ClientAnswer): ClientAnswer => ({
  ...answer,
  ...(client && { client }),
  applied: answer.applied ?? false,
  leaderId: answer.leaderId || null,
});
