// Finds the first value in which a run differs from its recording, and says so.

import { sameContent } from '../node/canonical.ts';
import type { Trace } from './trace.ts';
import { describeActBriefly } from './format-values.ts';

export interface Mismatch {
  /** From 1; 0 for the header, which has the states in which the nodes start. */
  readonly step: number;
  /** The path of the value, as in `effects[0].message.term`. */
  readonly field: string;
  readonly recorded: unknown;
  readonly replayed: unknown;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** The innermost value that differs. */
export function findValueMismatch(
  step: number,
  recorded: unknown,
  replayed: unknown,
  field = '',
): Mismatch | undefined {
  if (sameContent(recorded, replayed)) return undefined;
  const whole = { step, field, recorded, replayed };
  if (!isObject(recorded) || !isObject(replayed)) return whole;
  // Effects or messages of different types are clearer whole.
  if (Reflect.get(recorded, 'type') !== Reflect.get(replayed, 'type')) return whole;
  for (const key of Object.keys({ ...recorded, ...replayed })) {
    const path = Array.isArray(recorded) ? `${field}[${key}]` : field ? `${field}.${key}` : key;
    const inner = findValueMismatch(
      step,
      Reflect.get(recorded, key),
      Reflect.get(replayed, key),
      path,
    );
    if (inner) return inner;
  }
  return whole;
}

const maxValueCharacters = 300;

function sayJson(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > maxValueCharacters ? `${text.slice(0, maxValueCharacters)}…` : text;
}

/** Three lines: where the runs differ, and both values. */
export function describeReplayMismatch({ steps }: Trace, mismatch: Mismatch): string {
  const { step, field, recorded, replayed } = mismatch;
  const taken = steps[step - 1];
  const when =
    step === 0 ? 'The start' : `Step ${step}${taken ? ` (${describeActBriefly(taken)})` : ''}`;
  return [
    `${when} differs${field && ` in ${field}`}:`,
    `  recorded: ${sayJson(recorded)}`,
    `  replayed: ${sayJson(replayed)}`,
  ].join('\n');
}
