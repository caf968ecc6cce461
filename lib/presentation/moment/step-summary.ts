// Pictures and narration must work for a live run and a stored trace, and for nodes of any chapter.
// This file has the part of a step that runs and traces share, and accessors for the fields that
// only some nodes' states and messages have.

import type { Step } from '../../cluster/step.ts';
import type { Effect } from '../../node/contract.ts';
import type { EffectRecord } from '../../trace/trace.ts';

/**
 * `act` is what was made to happen, such as a delivery or a crash. `event` is what `node` received
 * as a result, `fired` lists the rules that handled it, and `effects` is what the node did. `disk`
 * reports a disk fault, and `prologue` marks a step that is mere setup.
 */
export type StepSummary = Pick<Step, 'act' | 'node' | 'event' | 'fired' | 'disk' | 'prologue'> & {
  readonly effects?: readonly (Effect | EffectRecord)[];
  /** Why the node failed in this step. For a trace, `markViolation` fills this in. */
  readonly error?: Step['error'];
};

/** Reads a field that may be missing, from a value that may not be an object. */
export const fieldOf = (source: unknown, name: string): unknown =>
  typeof source === 'object' && source !== null ? Reflect.get(source, name) : undefined;

/** Lists the keys and values of a field that holds a record or an array. */
export function listFieldEntries(source: object | undefined, name: string): [string, unknown][] {
  const value = fieldOf(source, name);
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}

/**
 * Reads the round of a leader, a message, or a waiting read. A leader numbers rounds of heartbeats,
 * from 1, to tell which replies confirm its leadership for a read.
 */
export function roundOf(source: unknown): number | undefined {
  const round = fieldOf(source, 'round');
  return typeof round === 'number' && round > 0 ? round : undefined;
}
