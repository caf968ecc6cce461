// Describes how a correct node and a flawed node differ in what they do with the same event, from
// the correct node's side: `B rejects the message from A. It does not step down.`
//
// Each result is turned into verb phrases, such as `['reject', 'the message from A']`. The
// description is made of the phrases that only one of the results has.

import { voteGrantedOf, successOf } from '../../node-readers/messages.ts';
import { fieldOf } from '../../presentation/moment/step-summary.ts';
import type { VerbPhrase } from '../../presentation/narrator/changes.ts';
import { listChangePhrases, formatVerbPhrases } from '../../presentation/narrator/changes.ts';
import { listAnswerPhrases, hasFieldGrown } from '../../presentation/narrator/outcome.ts';
import { sameContent } from '../../node/canonical.ts';
import type {
  Effect,
  Message,
  NodeEvent,
  NodeState,
  StepResult,
  Write,
} from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { changedFields } from '../../rules/step.ts';
import { list } from '../../trace/format-values.ts';

type Result = Required<StepResult<NodeState>>;

/** Returns undefined if both nodes do the same. */
export function describeStepDifference(
  before: NodeState,
  event: NodeEvent,
  real: Result,
  flawed: Result,
): string | undefined {
  if (sameContent([real.state, real.effects], [flawed.state, flawed.effects])) return undefined;

  const listPhrases = ({ state, effects }: Result) => [
    ...listStatePhrases(before, state, event),
    ...effects.flatMap((effect) => listEffectPhrases(effect, before)),
  ];
  const realPhrases = listPhrases(real);
  const flawedPhrases = listPhrases(flawed);
  const onlyReal = subtractPhrases(realPhrases, flawedPhrases);
  const onlyFlawed = subtractPhrases(flawedPhrases, realPhrases);

  const { id } = before;
  const omissions = onlyFlawed.map(([verb, rest]) => `${verb} ${rest}`).join(' or ');
  if (onlyReal.length > 0) {
    const sentence = `${id} ${formatVerbPhrases(onlyReal)}.`;
    return onlyFlawed.length > 0 ? `${sentence} It does not ${omissions}.` : sentence;
  }
  if (onlyFlawed.length > 0) return `${id} does not ${omissions}.`;

  // No phrase captures the difference, so name the fields that differ, if any.
  const fields = Object.keys(changedFields(flawed.state, real.state));
  if (fields.length > 0) return `${id} ends up with a different ${list(fields)}.`;
  return `${id} acts differently.`;
}

/** Returns the phrases that `others` lacks. Writes to disk count only if nothing else is left. */
function subtractPhrases(phrases: readonly VerbPhrase[], others: readonly VerbPhrase[]) {
  const remaining = phrases.filter((phrase) => !others.some((each) => sameContent(each, phrase)));
  const withoutWrites = remaining.filter(([verb]) => verb !== 'write');
  return withoutWrites.length > 0 ? withoutWrites : remaining;
}

/**
 * Lists the changes that a caption usually mentions, plus the bookkeeping that matters only if a
 * node gets it wrong.
 */
function listStatePhrases(before: NodeState, after: NodeState, event: NodeEvent): VerbPhrase[] {
  const phrases: VerbPhrase[] = [];
  if (isMessage(event) && hasFieldGrown('votesGranted', before, after)) {
    phrases.push(['count', `this vote from ${event.from}`]);
  }

  // A difference in voting is described by the reply, in `listEffectPhrases`.
  phrases.push(...listChangePhrases(before, after, event).filter(([verb]) => verb !== 'vote'));

  const commitIndex = after.commitIndex ?? 0;
  if (commitIndex < (before.commitIndex ?? 0)) {
    phrases.push(['go', `back to the state after entry ${commitIndex}`]);
  }
  if (hasFieldGrown('waitingReads', before, after)) {
    phrases.push(['queue', 'the read for a round of heartbeats']);
  }
  if (!sameContent(fieldOf(before, 'sessions'), fieldOf(after, 'sessions'))) {
    phrases.push(['record', "that it has executed the client's command"]);
  }
  return phrases;
}

function listEffectPhrases(effect: Effect, state: NodeState): VerbPhrase[] {
  if (effect.type === 'answer') {
    return effect.applied ? listAnswerPhrases([effect], state) : [['refuse', 'the request']];
  }
  if (effect.type === 'persist') return listWritePhrases(effect.fields);
  if (effect.type === 'send') return listRefusalPhrases(effect.message);
  return [];
}

function listWritePhrases({ currentTerm, votedFor, log }: Write): VerbPhrase[] {
  const phrases: VerbPhrase[] = [];
  if (currentTerm !== undefined) phrases.push(['write', `term ${currentTerm} to disk`]);
  if (votedFor) phrases.push(['write', `its vote for ${votedFor} to disk`]);
  if (log?.entries) phrases.push(['write', 'the new entries to disk']);
  return phrases;
}

function listRefusalPhrases(message: Message): VerbPhrase[] {
  if (voteGrantedOf(message) === false) {
    const vote = message.type === 'PreVoteReply' ? 'pre-vote' : 'vote';
    return [['refuse', `to give ${message.to} its ${vote}`]];
  }
  if (successOf(message) === false) return [['reject', `the message from ${message.to}`]];
  return [];
}
