// When the replay of a run differs from its recording, two large JSON values are of little help.
// This file narrows the difference down to the first field that differs, and describes it.

import { sameContent } from '../node/canonical.ts';
import type { Trace } from './trace.ts';
import { describeActBriefly } from './format-values.ts';

export interface Mismatch {
  /** The number of the step, from 1. It is 0 if the nodes' initial states differ. */
  readonly step: number;
  /** The path of the value, as in `effects[0].message.term`. */
  readonly field: string;
  readonly recorded: unknown;
  readonly replayed: unknown;
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Finds the innermost value that differs. `field` is the path of the two values so far. */
export function findValueMismatch(
  step: number,
  recorded: unknown,
  replayed: unknown,
  field = '',
): Mismatch | undefined {
  if (sameContent(recorded, replayed)) return undefined;

  const mismatch = { step, field, recorded, replayed };
  if (!isObject(recorded) || !isObject(replayed)) return mismatch;

  // Effects or messages of different types are clearer when they are shown in full.
  if (Reflect.get(recorded, 'type') !== Reflect.get(replayed, 'type')) return mismatch;

  for (const key of Object.keys({ ...recorded, ...replayed })) {
    const innerMismatch = findValueMismatch(
      step,
      Reflect.get(recorded, key),
      Reflect.get(replayed, key),
      extendPath(field, recorded, key),
    );
    if (innerMismatch) return innerMismatch;
  }
  return mismatch;
}

function extendPath(path: string, container: object, key: string): string {
  if (Array.isArray(container)) return `${path}[${key}]`;
  return path ? `${path}.${key}` : key;
}

/** Returns three lines: where the runs differ, the recorded value, and the replayed value. */
export function describeReplayMismatch(trace: Trace, mismatch: Mismatch): string {
  const { step, field, recorded, replayed } = mismatch;
  const inField = field ? ` in ${field}` : '';
  return [
    `${formatStepLabel(trace, step)} differs${inField}:`,
    `  recorded: ${formatTruncatedJson(recorded)}`,
    `  replayed: ${formatTruncatedJson(replayed)}`,
  ].join('\n');
}

function formatStepLabel({ steps }: Trace, stepNumber: number): string {
  if (stepNumber === 0) return 'The start';

  const step = steps[stepNumber - 1];
  return step ? `Step ${stepNumber} (${describeActBriefly(step)})` : `Step ${stepNumber}`;
}

const maxValueCharacters = 300;

function formatTruncatedJson(value: unknown): string {
  const text = JSON.stringify(value) ?? 'nothing';
  return text.length > maxValueCharacters ? `${text.slice(0, maxValueCharacters)}…` : text;
}
