// As much of a step as a run and a trace have in common, and how to read the fields of any node's states and messages.

import type { Step } from '../../cluster/step.ts';
import type { Effect } from '../../node/contract.ts';
import type { EffectRecord } from '../../trace/trace.ts';

export type StepSummary = Pick<Step, 'act' | 'node' | 'event' | 'fired' | 'disk' | 'prologue'> & {
  readonly effects?: readonly (Effect | EffectRecord)[];
};

/** A field that not every node or message has. */
export const fieldOf = (some: unknown, name: string): unknown =>
  typeof some === 'object' && some !== null ? Reflect.get(some, name) : undefined;

/** The names and values in such a field, if it is a record. */
export function listFieldEntries(some: object | undefined, name: string): [string, unknown][] {
  const value = fieldOf(some, name);
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

/** The round of a leader, of a message, or of a read that waits. Rounds begin at 1. */
export function roundOf(some: unknown): number | undefined {
  const round = fieldOf(some, 'round');
  return typeof round === 'number' && round > 0 ? round : undefined;
}
