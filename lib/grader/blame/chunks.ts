// Compares snapshots that two nodes send in different pieces, or in another form.

import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeState, Snapshot, StepResult } from '../../node/contract.ts';
import type { HandledStep } from './evidence.ts';
import type { Fields } from './fields.ts';

/**
 * Each node cuts a snapshot into pieces in its own way, so ours may be unable to put them together. Then it takes `content`, what
 * the snapshot should hold.
 */
export function withContent(
  ours: StepResult<NodeState>,
  { event, state }: HandledStep,
  content: SnapshotContent = contentOf(state.snapshot),
): StepResult<NodeState> {
  const { snapshot } = ours.state;
  const { lastIncludedIndex } = snapshot ?? {};
  const isBoth = snapshot && state.snapshot?.lastIncludedIndex === lastIncludedIndex;
  if (event.type !== 'InstallSnapshot' || !isBoth) return ours;
  if (sameContent(contentOf(snapshot), contentOf(state.snapshot))) return ours;
  const installed = { snapshot: { ...snapshot, ...content } };
  // It may have applied some entries after that.
  const isLast = ours.state.lastApplied === lastIncludedIndex;
  return {
    state: { ...ours.state, ...installed, ...(isLast && content) },
    effects: ours.effects.map((effect) =>
      effect.type === 'persist' && effect.fields.snapshot
        ? { ...effect, fields: { ...effect.fields, ...installed } }
        : effect,
    ),
  };
}

type SnapshotContent = Pick<Snapshot, 'machine' | 'sessions'>;

export const contentOf = (snapshot: Partial<SnapshotContent> | null | undefined) => ({
  machine: snapshot?.machine ?? {},
  sessions: snapshot?.sessions ?? {},
});

/**
 * Until a follower says how much has arrived, its leader may send any part of a snapshot, or all of it. It may also say the same in
 * another form, such as text. Then only the offset can be compared.
 */
export function withSameChunk(
  message: Message,
  counterpart: Message | undefined,
  isFree: boolean,
): Message {
  if (message.type !== 'InstallSnapshot') return message;
  const { offset, data, done }: Fields = { ...counterpart };
  const { offset: own, data: said, done: isAll }: Fields = { ...message };
  const text = valuesIn(said).join('');
  const isSame = isFree
    ? own !== offset || isAll !== done || valuesIn(data).every((value) => text.includes(value))
    : own === offset && isText(said);
  return isSame || text === '' ? Object.assign({}, message, { offset, data, done }) : message;
}

/** The pieces of a snapshot that travels as text. */
export const piecesOfText = (texts: Iterable<string>) => [...texts].map((text) => ({ text }));

const isText = (data: unknown): boolean =>
  Array.isArray(data) && data.some((piece: object) => 'text' in piece);

/** The texts and numbers anywhere in a value. */
const valuesIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null
    ? Object.values(value).flatMap(valuesIn)
    : [String(value)];
