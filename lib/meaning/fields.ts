// Decides what the fields of a node's state and effects mean. Languages spell "nothing" differently: Go has `""` for no name, and
// null for an empty list. A state is never rewritten, so the node gets its own spelling back, and a trace has it, too.

import type { ClientAnswer, Effect, NodeId, NodeState, StepResult } from '../node/contract.ts';
import type { Configuration } from '../node/log.ts';

/** Whether a value is the zero value of its type. */
export const isZeroValue = (value: unknown): boolean =>
  !value || (typeof value === 'object' && Object.keys(value).length === 0);

/** The candidate for which a node has voted, in memory or on disk. */
export const voteOf = ({ votedFor }: Pick<NodeState, 'votedFor'>): NodeId | undefined =>
  votedFor || undefined;

/** The client that an entry or an answer names. Without one, its `sequence` means nothing, either. */
export const clientOf = ({ client }: { readonly client?: string }): string | undefined =>
  client || undefined;

/** The voters that an entry or a snapshot sets. */
export const configurationOf = (
  record: { readonly configuration?: Configuration } | null | undefined,
): Configuration | undefined =>
  isZeroValue(record?.configuration) ? undefined : record?.configuration;

/** A node's snapshot. One at index 0 is none, unless it holds the first voters of the cluster. */
export const snapshotOf = ({ snapshot }: Pick<NodeState, 'snapshot'>) =>
  snapshot && (snapshot.lastIncludedIndex !== 0 || configurationOf(snapshot))
    ? snapshot
    : undefined;

/** A leader's nextIndex for each other node. Its table may also have an unused slot for itself. */
export const nextIndexesOf = ({ id, nextIndex }: NodeState): [NodeId, number][] =>
  Object.entries(nextIndex ?? {}).filter(([peer]) => peer !== id);

/** A step's effects, with each answer in its usual form. What is malformed stays, so that the grader can say what is wrong. */
export function normalizeEffects({
  effects,
}: Pick<StepResult<unknown>, 'effects'>): readonly Effect[] {
  if (effects === null) return [];
  const given: unknown = effects;
  if (!Array.isArray(given) || !effects.some(isUnusualAnswer)) return effects;
  return effects.map((effect) => (isUnusualAnswer(effect) ? usualAnswer(effect) : effect));
}

const isUnusualAnswer = (effect: Effect): effect is ClientAnswer =>
  effect?.type === 'answer' &&
  (effect.applied === undefined ||
    effect.leaderId !== (effect.leaderId || null) ||
    effect.client !== clientOf(effect));

const usualAnswer = ({ client, ...answer }: ClientAnswer): ClientAnswer => ({
  ...answer,
  ...(client && { client }),
  applied: answer.applied ?? false,
  leaderId: answer.leaderId || null,
});
