// Says what a node has left out in a failing run. The protocol allows each omission, so only the fact is stated, and nothing is blamed.

import { messageField } from '../../meaning/messages.ts';
import { logOf } from '../../node/log.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { findKeySteps } from '../diagnose/recorded-steps.ts';

/** One sentence at most. A node with rules gets none, because its types already ask for every field. */
export function describeOmission({
  shortest,
  cause,
  steps = [],
}: Pick<Diagnosis, 'shortest' | 'cause' | 'steps'>): string | undefined {
  if (steps.some(({ fired }) => fired)) return undefined;
  const numbers = findKeySteps(steps, shortest, cause);
  const marked = steps.filter(({ number }) => numbers.includes(number));
  return [
    ...marked.map(describeNullEffects),
    ...marked.map((step) => describeVoteRequest(step, steps)),
    ...steps.map(describeAnswer),
    // Without a cause, the mistake may be in any step. Go returns null from many, but a step that adds entries usually has effects.
    ...(cause ? [] : steps.filter(addsEntries).map(describeNullEffects)),
  ].find((each) => each !== undefined);
}

const addsEntries = ({ before, after }: RecordedStep) =>
  before && after && logOf(after).lastIndex > logOf(before).lastIndex;

const describeNullEffects = ({ number, node, returned }: RecordedStep) =>
  returned === null
    ? `In step ${number}, ${node} returns "effects": null, which counts as no effects.`
    : undefined;

/** A refusal may omit `applied`, so only an answer beside the `apply` of its command is mentioned. */
function describeAnswer({ number, node, returned }: RecordedStep): string | undefined {
  const isLacking = returned?.some(
    (answer) =>
      answer.type === 'answer' &&
      answer.applied === undefined &&
      returned.some((each) => each.type === 'apply' && each.command === answer.command),
  );
  return isLacking
    ? `In step ${number}, the answer of ${node} has no field applied, so it counts as a refusal.`
    : undefined;
}

function describeVoteRequest(
  { event, sentInStep: sentIn }: RecordedStep,
  steps: readonly RecordedStep[],
) {
  const { after, lost: sender = after } = steps.find(({ number }) => number === sentIn) ?? {};
  if (event?.type !== 'RequestVote' || !sender) return undefined;
  const { lastIndex } = logOf(sender);
  // Go's `omitempty` leaves out both zeros of an empty log.
  if (lastIndex === 0 && !Object.values<unknown>({ ...event }).includes(0)) return undefined;
  const ofLog = ['lastLogIndex', 'lastLogTerm'];
  const usual = ['type', 'from', 'to', 'term', 'candidateId', ...ofLog];
  // Any other field may say the same under the node's own name.
  if (Object.keys(event).some((name) => !usual.includes(name))) return undefined;
  const absent = ofLog.filter((name) => messageField(event, name) === undefined);
  return absent.length > 0
    ? `The RequestVote that ${sender.id} sends in step ${sentIn} has no ${absent.join(' and no ')}.`
    : undefined;
}
