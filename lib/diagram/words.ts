// Shortens roles, changes and messages for a diagram, and estimates how much room they need.

import { keyOf } from '../node/key-value.ts';
import { sayId, sayValue } from '../trace/words.ts';
import type { MessageRecord, NodeRecord } from '../trace/trace.ts';

/** `leader, term 1`, or `leader` before there are terms. */
export const sayRole = ({ role, currentTerm }: NodeRecord): string =>
  currentTerm === undefined ? role : `${role}, term ${currentTerm}`;

/** What a step made of a node, as far as a diagram shows it: `candidate, term 1`, `commit 3`, `snapshot 4`. */
export function sayChange(before: NodeRecord, after: NodeRecord): string | undefined {
  const commits =
    after.commitIndex === before.commitIndex ? [] : [`commit ${after.commitIndex ?? 'unknown'}`];
  // The log of a real system shows no entries, only how many there are.
  const grows =
    commits.length > 0 || after.lastIndex === before.lastIndex
      ? []
      : [`log to ${sayValue(after.lastIndex)}`];
  const [old, now] = [before.snapshot?.lastIncludedIndex, after.snapshot?.lastIncludedIndex];
  const snapshots = now === old || now === undefined ? [] : [`snapshot ${now}`];
  const values = Object.entries(after)
    .filter(([field, value]) => isProposal(value) && sayValue(value) !== sayValue(before[field]))
    .map(([field, value]) => `${field} ${sayValue(value)}`);
  const changes = [sayNewRole(before, after) ?? [], commits, grows, snapshots, values].flat();
  return changes.length === 0 ? undefined : changes.join(', ');
}

/** True for a single command or entry. Paxos proposes one at a time; in Raft they stand in a log. */
const isProposal = (value: unknown): boolean =>
  typeof value === 'string'
    ? keyOf(value) !== undefined
    : typeof value === 'object' && value !== null && 'command' in value;

/** The new role of a node, or at least its new term. */
export function sayNewRole(before: NodeRecord, after: NodeRecord): string | undefined {
  if (before.role !== after.role) return sayRole(after);
  if (before.currentTerm === after.currentTerm) return undefined;
  return after.role === 'follower' ? `term ${after.currentTerm}` : sayRole(after);
}

/** A message without its type: its id, term, answer and number of entries: `m3 · t1 · yes · +2`. */
export function sayContent(id: number, message: MessageRecord): string {
  const parts = Object.entries(message).flatMap(([field, value]) => {
    if (field === 'term') return [`t${String(value)}`];
    if (typeof value === 'boolean') return [value ? 'yes' : 'no'];
    if (Array.isArray(value) && value.length > 0) return [`+${value.length}`];
    return isProposal(value) ? [sayValue(value)] : [];
  });
  return [sayId(id), ...parts].join(' · ');
}

/** `m3 m5`, and `m3–m6` for three or more in a row. */
export function sayIds(ids: readonly number[]): string {
  const [first = 0] = ids;
  const inRow = ids.length > 2 && ids.every((id, index) => id === first + index);
  return inRow ? `${sayId(first)}–${sayId(first + ids.length - 1)}` : ids.map(sayId).join(' ');
}

export const fontSize = 11;

/** About how wide a text is, on the generous side, since fonts differ. */
export const widthOf = (text: string, size = fontSize) => [...text].length * size * 0.54;
