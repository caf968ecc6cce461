// A node may fail because it leaves something out, such as the field `applied` of an answer. This
// file looks for such omissions in a failing run. The protocol allows each of them, so the sentence
// that we return only states the fact, and blames nothing.

import { messageField } from '../../node-readers/messages.ts';
import { logOf } from '../../node/log.ts';
import type { Diagnosis } from '../diagnose/diagnose.ts';
import type { RecordedStep } from '../diagnose/recorded-steps.ts';
import { findKeySteps } from '../diagnose/recorded-steps.ts';

/** The fields in which a RequestVote describes the end of the candidate's log. */
const logFields = ['lastLogIndex', 'lastLogTerm'];
const standardRequestVoteFields = ['type', 'from', 'to', 'term', 'candidateId', ...logFields];

/** Returns a sentence about the first omission that we find, if there is one. */
export function describeOmission({
  shortest: failure,
  cause,
  steps = [],
}: Diagnosis): string | undefined {
  // A node that is built from rules omits nothing, because its types ask for every field.
  // Only the steps of such a node report which rules `fired`.
  const hasRules = steps.some(({ fired }) => fired);
  if (hasRules) return undefined;

  // The key steps may be at fault, or repeat in a stall. A `cause` has the blamed step.
  const keyStepNumbers = findKeySteps(steps, failure, cause);
  const keySteps = steps.filter(({ number }) => keyStepNumbers.includes(number));

  // Without a cause, the mistake may be in any step. A Go program returns null effects from many
  // steps, so we look only at the steps that add entries, which usually do have effects.
  const otherSuspects = cause ? [] : steps.filter(addsEntries);

  return [
    ...keySteps.map(describeNullEffects),
    ...keySteps.map((step) => describeMissingLogFields(step, steps)),
    ...steps.map(describeMissingApplied),
    ...otherSuspects.map(describeNullEffects),
  ].find((sentence) => sentence !== undefined);
}

const addsEntries = ({ before, after }: RecordedStep) =>
  before && after && logOf(after).lastIndex > logOf(before).lastIndex;

function describeNullEffects({ number, node, returned }: RecordedStep): string | undefined {
  if (returned !== null) return undefined;
  return `In step ${number}, ${node} returns "effects": null, which counts as no effects.`;
}

/** A refusal may omit `applied`, so we mention an answer only if its step applies the command. */
function describeMissingApplied({ number, node, returned }: RecordedStep): string | undefined {
  const effects = returned ?? [];
  const isApplied = (command: unknown) =>
    effects.some((effect) => effect.type === 'apply' && effect.command === command);
  const lacksApplied = effects.some(
    (effect) =>
      effect.type === 'answer' && effect.applied === undefined && isApplied(effect.command),
  );

  if (!lacksApplied) return undefined;
  return `In step ${number}, ${node}'s answer has no \`applied\` field, so the client's request counts as refused.`;
}

/** Applies if the step delivers a RequestVote that doesn't fully describe the candidate's log. */
function describeMissingLogFields(
  { event, sentInStep }: RecordedStep,
  steps: readonly RecordedStep[],
): string | undefined {
  if (event?.type !== 'RequestVote') return undefined;

  // If the sender crashed during its step, `lost` is the state that it would have reached.
  const sendingStep = steps.find(({ number }) => number === sentInStep);
  const sender = sendingStep?.lost ?? sendingStep?.after;
  if (!sender) return undefined;

  // For an empty log, both fields are 0, and a serializer such as Go's `omitempty` may just have
  // dropped them. A zero in another field would prove that this serializer keeps zeros.
  const isLogEmpty = logOf(sender).lastIndex === 0;
  const mayOmitZeros = !Object.values<unknown>({ ...event }).includes(0);
  if (isLogEmpty && mayOmitZeros) return undefined;

  // An unknown field may hold the same information under another name.
  if (Object.keys(event).some((name) => !standardRequestVoteFields.includes(name))) {
    return undefined;
  }

  const missing = logFields.filter((name) => messageField(event, name) === undefined);
  if (missing.length === 0) return undefined;
  return `The RequestVote that ${sender.id} sends in step ${sentInStep} has no ${missing.join(' and no ')}.`;
}
