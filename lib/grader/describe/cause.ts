// Describes a cause in full: the blamed rule, its step, and what else may be at fault.

import type { Cause } from '../diagnose/evidence.ts';
import type { Note } from './diagnostic.ts';
import { note, spoiler } from './diagnostic.ts';
import { describeConditions, describeDifferences, describeEvent } from './differences.ts';
import type { Source } from './source.ts';
import { locateCause } from './source.ts';

export const eitherStep = "Either the leader's step or the follower's may be at fault:";

/** Whether the violation is certain, but not which of our rules stands for the submission's code. */
const isRuleGuessed = ({ isInSubmission, line, says }: Cause) =>
  !isInSubmission && line !== undefined && says === undefined;

/** `isInHeadline` says that the headline already has the event and the first difference. */
export function describeCause(
  cause: Cause,
  source?: Source,
  { isInHeadline = false } = {},
): Note[] {
  const otherStep = cause.isInSubmission ? undefined : cause.line?.otherStep;
  const [first, ...others] = describeDifferences(cause);
  const rule = spoiler('rule', 'required', describeBlamedRule(cause, source));
  const steps = [
    ...note('doubt', 'required', otherStep && eitherStep),
    ...note('other step', 'required', otherStep),
    ...note('event', isInHeadline ? 'none' : otherStep ? 'required' : 'high', describeEvent(cause)),
  ];
  const details = [
    ...spoiler('value', 'high', ...describeConditions(cause)),
    ...spoiler('value', isInHeadline ? 'none' : 'high', first),
    // The other differences mostly follow from the first.
    ...spoiler('value', isInHeadline ? 'high' : 'lowest', ...others),
    ...note('alternative', 'required', ...describeAlternative(cause, source)),
  ];
  return isRuleGuessed(cause)
    ? [...steps, ...rule, ...details.map((each): Note => ({ ...each, priority: 'none' }))]
    : [...rule, ...steps, ...details];
}

function formatPlace(cause: Cause, source: Source | undefined): string {
  const place = locateCause(cause, source);
  if (!place) return '';
  return `, ${place.file === source?.file ? 'line ' : `${place.file}:`}${place.line}`;
}

export function describeBlamedRule(cause: Cause, source: Source | undefined): string {
  const { rule, paper, isInSubmission, says } = cause;
  if (isRuleGuessed(cause)) return `In our node, ${rule} is the closest rule.`;
  const where = isInSubmission
    ? `is in ${rule}`
    : `${says === undefined ? 'is probably' : 'is'} in what we call ${rule}`;
  const line = formatPlace(cause, source);
  const fault = cause.lacksCondition
    ? `It fires, and must not: ours also asks '${cause.condition}'.`
    : says;
  return `The cause ${where} (${paper})${line}.${fault === undefined ? '' : ` ${fault}`}`;
}

/** The other rule that may be at fault, if there is one. */
export function describeAlternative(cause: Cause, source: Source | undefined): string[] {
  const { alternative } = cause;
  if (!alternative) return [];
  const line = formatPlace(alternative, source);
  const describeCure = ({ rule, isAdded }: Cause) =>
    `${isAdded ? 'without' : 'with our version of'} ${rule}`;
  const cures =
    cause.isAdded || alternative.isAdded
      ? `${describeCure(cause)}, or ${describeCure(alternative)}`
      : 'with our version of either rule';
  return [
    `Or it is in ${alternative.rule}${line}, in step ${alternative.step}: the run passes ${cures}.`,
  ];
}
