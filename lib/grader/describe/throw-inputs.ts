// Says what a node was given when it threw. Its values at the throw itself are lost with the step.

import type { Step } from '../../cluster/step.ts';
import { usesRules } from '../../exercise/rule-source.ts';
import { successOf } from '../../meaning/messages.ts';
import { isMessage } from '../../node/contract.ts';
import type { Failure } from '../judge/verdict.ts';
import type { SourceLocation } from '../sandbox/errors.ts';
import type { GradedSource } from './source.ts';

/** For a script whose `init` throws in a line that mentions the log. Only a program that reads JSON gets a list. */
export function describeSavedLog(
  { acts, start }: Failure,
  [place]: readonly SourceLocation[],
  source: GradedSource | undefined,
): string | undefined {
  const hasSaved = acts.length === 0 ? start !== undefined : acts.at(-1)?.type === 'restart';
  if (!hasSaved || !source || place?.file !== source.file || usesRules(source.text)) {
    return undefined;
  }
  return /\blog\b/.test(source.text.split('\n')[place.line - 1] ?? '')
    ? 'saved.log, if present, is a Log, not an array. saved.log.entriesFrom(1) returns its entries.'
    : undefined;
}

/** For a leader that throws at a rejection when it can't back up any further. */
export function describeNextIndex(step: Step | undefined): string | undefined {
  const { before, event, error } = step ?? {};
  if (error === undefined || before?.role !== 'leader' || !event || !isMessage(event)) {
    return undefined;
  }
  return successOf(event) === false && before.nextIndex?.[event.from] === 1
    ? `Before this rejection, ${before.id} has nextIndex 1 for ${event.from}, the lowest valid value.`
    : undefined;
}
