// Says how two nodes differ in what they do with the same event: `B rejects the message from A. It does not step down.`

import { voteGrantedOf, successOf } from '../../meaning/messages.ts';
import { fieldOf } from '../../presentation/moment/step-summary.ts';
import type { VerbPhrase } from '../../presentation/narrator/changes.ts';
import { listChangePhrases, formatVerbPhrases } from '../../presentation/narrator/changes.ts';
import { listAnswerPhrases, hasFieldGrown } from '../../presentation/narrator/outcome.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Effect, NodeEvent, NodeState, StepResult } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { changedFields } from '../../rules/step.ts';
import { list } from '../../trace/format-values.ts';

type Result = Required<StepResult<NodeState>>;

/** What the narrator tells, and the bookkeeping that matters only if a node gets it wrong. */
function allChangesOf(before: NodeState, after: NodeState, event: NodeEvent): VerbPhrase[] {
  const phrases: VerbPhrase[] = [];
  if (isMessage(event) && hasFieldGrown('votesGranted', before, after)) {
    phrases.push(['count', `this vote from ${event.from}`]);
  }
  // The reply tells of a vote.
  phrases.push(...listChangePhrases(before, after, event).filter(([verb]) => verb !== 'vote'));
  const [known = 0, commitIndex = 0] = [before.commitIndex, after.commitIndex];
  if (commitIndex < known) phrases.push(['go', `back to the state after entry ${commitIndex}`]);
  if (hasFieldGrown('waitingReads', before, after)) {
    phrases.push(['queue', 'the read for a round of heartbeats']);
  }
  if (!sameContent(fieldOf(before, 'sessions'), fieldOf(after, 'sessions'))) {
    phrases.push(['record', "that it has executed the client's command"]);
  }
  return phrases;
}

function phrasesIn(effect: Effect, state: NodeState): VerbPhrase[] {
  if (effect.type === 'answer') {
    return effect.applied ? listAnswerPhrases([effect], state) : [['refuse', 'the request']];
  }
  if (effect.type === 'persist') {
    const { currentTerm, votedFor, log } = effect.fields;
    const written = [
      currentTerm !== undefined && `term ${currentTerm}`,
      votedFor && `its vote for ${votedFor}`,
      log?.entries && 'the new entries',
    ];
    return written.flatMap((what): VerbPhrase[] => (what ? [['write', `${what} to disk`]] : []));
  }
  if (effect.type !== 'send') return [];
  const { message } = effect;
  const vote = message.type === 'PreVoteReply' ? 'pre-vote' : 'vote';
  if (voteGrantedOf(message) === false) return [['refuse', `to give ${message.to} its ${vote}`]];
  return successOf(message) === false ? [['reject', `the message from ${message.to}`]] : [];
}

/** Undefined if both do the same. */
export function describeStepDifference(
  before: NodeState,
  event: NodeEvent,
  real: Result,
  flawed: Result,
): string | undefined {
  if (sameContent([real.state, real.effects], [flawed.state, flawed.effects])) return undefined;
  const phrasesOf = ({ state, effects }: Result) => [
    ...allChangesOf(before, state, event),
    ...effects.flatMap((effect) => phrasesIn(effect, before)),
  ];
  // A write to the disk is only worth a word if nothing else differs.
  const only = (one: Result, other: Result) =>
    phrasesOf(one)
      .filter((phrase) => !phrasesOf(other).some((each) => sameContent(each, phrase)))
      .filter(([verb], _, all) => verb !== 'write' || all.every(([each]) => each === 'write'));
  const does = only(real, flawed);
  const omits = only(flawed, real).map(([verb, rest]) => `${verb} ${rest}`);
  const not = `does not ${omits.join(' or ')}`;
  const { id } = before;
  if (does.length > 0) {
    return `${id} ${formatVerbPhrases(does)}.${omits.length > 0 ? ` It ${not}.` : ''}`;
  }
  if (omits.length > 0) return `${id} ${not}.`;
  const fields = Object.keys(changedFields(flawed.state, real.state));
  return fields.length > 0
    ? `${id} ends up with another ${list(fields)}.`
    : `${id} acts differently.`;
}
