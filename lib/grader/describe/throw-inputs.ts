// When a student's node throws, its values at that moment are lost with the step. But we know what
// the node was given. This file recognizes two inputs that can explain a throw, and returns a
// sentence about them for the verdict.

import type { Step } from '../../cluster/step.ts';
import { usesRules } from '../../exercise/rule-source.ts';
import { successOf } from '../../node-readers/messages.ts';
import { isMessage } from '../../node/contract.ts';
import type { Failure } from '../judge/verdict.ts';
import type { SourceLocation } from '../../student-code/errors.ts';
import type { GradedSource } from './source.ts';

/**
 * Applies if `init` gets a saved state, and throws in a line that mentions the log. Its author may
 * have expected an array, which is what a separate program that reads JSON gets.
 */
export function describeSavedLog(
  { acts, start }: Failure,
  [throwSite]: readonly SourceLocation[],
  source: GradedSource | undefined,
): string | undefined {
  // A run without acts has thrown while its nodes started, and `start` is then what was on their
  // disks. Any other run has thrown in its last act, which calls `init` only if it is a restart.
  const throwsAtStart = acts.length === 0;
  const hasSavedState = throwsAtStart ? start !== undefined : acts.at(-1)?.type === 'restart';
  if (!hasSavedState) return undefined;
  if (!source || throwSite?.file !== source.file) return undefined;

  // The advice is for a node that is written from scratch, and not built from our rules.
  if (usesRules(source.text)) return undefined;

  const throwingLine = source.text.split('\n')[throwSite.line - 1] ?? '';
  if (!/\blog\b/.test(throwingLine)) return undefined;
  return '`saved.log`, if present, is a Log, not an array. Use `saved.log.entriesFrom(1)` to get its entries.';
}

/** Applies if a leader throws at a rejection when it can't lower nextIndex any further. */
export function describeNextIndex(step: Step | undefined): string | undefined {
  if (step?.error === undefined) return undefined;

  const { before, event } = step;
  if (before?.role !== 'leader') return undefined;
  if (!event || !isMessage(event) || successOf(event) !== false) return undefined;
  if (before.nextIndex?.[event.from] !== 1) return undefined;
  return `Before this rejection, ${before.id}'s nextIndex for ${event.from} is already 1, the lowest valid value.`;
}
