// Describes what a node did in one step: what it changed, answered, or refused. For example:
// "B moves to term 2 and votes for A." Most of it is first listed as verb phrases, such as
// `['vote', 'for A']`, which changes.ts conjugates and joins.

import { isNo } from '../../node-readers/messages.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { sameContent } from '../../node/canonical.ts';
import type { ClientAnswer, Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, isReply } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { crashesMidStep } from '../../trace/trace.ts';
import { list, describeCommandResult } from '../../trace/format-values.ts';
import type { StepSummary } from '../moment/step-summary.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { VerbPhrase } from './changes.ts';
import { listChangePhrases, formatVerbPhrases } from './changes.ts';
import { listSentEntries } from './messages.ts';
import { findStepRefusal } from './refusals.ts';

/** Describes the difference between two states of a node. It is empty if nothing has changed. */
export function describeNodeChanges(before?: NodeState, after?: NodeState): string {
  if (!before || !after) return '';
  const phrases = listChangePhrases(before, after);
  return phrases.length > 0 ? `${after.id} ${formatVerbPhrases(phrases)}.` : '';
}

/** Lists what the node of a step has changed, granted, and answered. */
export function listStepPhrases(
  step: StepSummary,
  before: NodeState,
  after: NodeState,
): VerbPhrase[] {
  const { act, event, effects = [] } = step;
  if (act.type === 'restart') return listRestartPhrases(before, after, act.disk);

  // A node that crashes within the step is left as a follower, whatever it was about to become.
  // That is no decision of the node, so it is not told.
  const isDemotedByCrash = after.role === 'follower' && crashesMidStep(step);
  const phrases = listChangePhrases(before, after, event).filter(
    ([verb]) => !(verb === 'become' && isDemotedByCrash),
  );

  if (event?.type === 'InstallSnapshot' && hasStoredChunk(before, after)) {
    phrases.push(['store', 'a chunk of the snapshot']);
  }
  for (const effect of effects) {
    if (effect.type === 'send' && effect.message.type === 'PreVoteReply' && !isNo(effect.message)) {
      phrases.push(['would', `vote for ${effect.message.to}`]);
    }
  }
  if (hasFieldGrown('waitingReads', before, after)) {
    phrases.push(['wait', 'for a quorum to confirm that it still leads']);
  }

  // A refused request gets a sentence of its own, so a plain "no" is left out. That is an answer in
  // which the node names itself as the leader, instead of sending the client elsewhere.
  const isRefused = event && !isMessage(event) && findStepRefusal(step, after);
  const answers = effects.filter(
    (each): each is ClientAnswer =>
      each.type === 'answer' && !(isRefused && each.leaderId === after.id),
  );
  phrases.push(...listAnswerPhrases(answers, after));

  if (phrases.length === 0 && passesQuorumCheck(step, before, after)) {
    return [['stay', 'leader, because it has heard from a quorum']];
  }
  return phrases;
}

function hasStoredChunk(before: NodeState, after: NodeState): boolean {
  const oldData = fieldOf(fieldOf(before, 'receiving'), 'data');
  const newData = fieldOf(fieldOf(after, 'receiving'), 'data');
  return Array.isArray(newData) && newData.length > 0 && !sameContent(oldData, newData);
}

/** At an election timeout, a leader with CheckQuorum checks that a quorum has replied to it. */
function passesQuorumCheck({ act }: StepSummary, before: NodeState, after: NodeState): boolean {
  if (act.type !== 'timeout' || act.timer !== 'election') return false;
  if (before.role !== 'leader' || after.role !== 'leader') return false;

  const heardFrom = fieldOf(before, 'heardFrom');
  if (!Array.isArray(heardFrom) || heardFrom.length === 0) return false;
  return isMajority(groupsOf(before), new Set([before.id, ...heardFrom.map(String)]));
}

/** `disk` is set if the node restarts on an empty disk (`lost`), or an edited one (`forced`). */
function listRestartPhrases(
  before: NodeState,
  after: NodeState,
  disk?: 'lost' | 'forced',
): VerbPhrase[] {
  if (disk === 'lost') return [['have', 'forgotten everything that it had stored or promised']];

  const changes = listChangePhrases(before, after);
  const deleted = changes.find(([verb]) => verb === 'delete')?.[1];
  const added = changes.find(([verb]) => verb === 'append')?.[1];
  const lost = deleted === undefined ? [] : [deleted];
  if (!disk && before.votedFor && !after.votedFor) {
    const candidate = before.votedFor === after.id ? 'itself' : before.votedFor;
    lost.unshift(`its vote for ${candidate}`);
  }

  const inTerm = after.currentTerm === undefined ? '' : ` in term ${after.currentTerm}`;
  const phrases: VerbPhrase[] = [['come', `back as a ${after.role}${inTerm}`]];
  if (lost.length > 0) phrases.push(['have', `lost ${list(lost)}`]);
  if (added === undefined) return phrases;
  if (disk === 'forced') return [...phrases, ['append', added]];

  // An ordinary restart appends nothing. A node that has failed to write a deletion gets the old
  // entries back.
  const entries = added === deleted ? `another version of ${added}` : added;
  return [...phrases, ['start', `with ${entries} in its log`]];
}

/** Returns at most one phrase, such as `['answer', 'Ann “x=1 is done” and “y=2 is done”']`. */
export function listAnswerPhrases(
  answers: readonly ClientAnswer[],
  { id }: NodeState,
): VerbPhrase[] {
  const quotesByClient = new Map<string, string[]>();
  for (const answer of answers) {
    // A joint configuration (`voters A B and B C`) is only the first half of a change of the
    // voters, so its commit is no answer to the administrator yet.
    if (/^voters .* and /.test(answer.command)) continue;

    const defaultClient = isAdminCommand(answer.command) ? 'the administrator' : 'the client';
    const { client = defaultClient } = answer;
    const quotes = quotesByClient.get(client) ?? [];
    quotesByClient.set(client, [...quotes, `“${formatAnswer(answer, id)}”`]);
  }

  const parts = [...quotesByClient].map(([client, quotes]) => `${client} ${list(quotes)}`);
  return parts.length > 0 ? [['answer', list(parts)]] : [];
}

const isAdminCommand = (command: string): boolean => /^(voters|leader) /.test(command);

function formatAnswer(
  { command, applied, leaderId, result }: ClientAnswer,
  sender: NodeId,
): string {
  if (applied) return isAdminCommand(command) ? 'done' : describeCommandResult(command, result);

  // A refusal names the leader. If that is the sender itself, there is nobody else to ask.
  return leaderId === sender ? 'no' : `ask ${leaderId ?? 'another node'}`;
}

/** Describes what the node of a step has heard, changed, and answered, and why it has refused. */
export function describeStepOutcome(
  step: StepSummary,
  before?: NodeState,
  after?: NodeState,
): string {
  if (!before || !after) return '';
  const phrases = listStepPhrases(step, before, after);
  const refusal = findStepRefusal(step, after);
  const reply = describeReceivedReply(step, before, after);
  const isUneventful = phrases.length === 0 && !refusal && !reply.says;
  if (isUneventful) phrases.push(...listRoutinePhrases(step, after));

  // A predicate is a sentence that still lacks its subject.
  const predicates: string[] = [];
  if (phrases.length > 0) {
    const hasLostQuorum =
      before.role !== after.role && step.fired?.some(({ rule }) => rule === 'step-down');
    const because = hasLostQuorum ? ', because it has not heard from a quorum' : '';
    predicates.push(`${formatVerbPhrases(phrases)}${because}.`);
  }
  if (refusal) {
    const reason = refusal.why ? `: ${refusal.why}` : '';
    const refused = `${formatVerbPhrases([refusal.phrase])}${reason}.`;

    // A message may change a node's term before the node refuses it, so that refusal comes last.
    // The refusal of a request comes first, before the answer that it leads to.
    if (step.act.type === 'deliver') predicates.push(refused);
    else predicates.unshift(refused);
  }

  const sentences = predicates.map((predicate, position) => {
    const isNamedAlready = position > 0 || reply.subject === after.id;
    return `${isNamedAlready ? 'It' : after.id} ${predicate}`;
  });
  return [reply.says, ...sentences].filter(Boolean).join(' ');
}

/** Returns a phrase for a message that did no more than reset the node's election timer. */
function listRoutinePhrases(step: StepSummary, after: NodeState): VerbPhrase[] {
  const { act, effects = [] } = step;
  const isReset = effects.some((each) => each.type === 'restartTimer' && each.timer === 'election');
  if (act.type !== 'deliver' || !isReset) return [];

  return hasAllSentEntries(step, after)
    ? [['have', 'these entries already, and keeps its log']]
    : [['reset', 'its election timer']];
}

/**
 * Describes what a follower's reply claims, which may be more than is true. It is empty if the
 * reply claims nothing, or the message had entries and the follower's log has them all.
 */
export function describeAcknowledgment(step: StepSummary, after: NodeState): string {
  const reply = step.effects
    ?.flatMap((each) => (each.type === 'send' ? [each.message] : []))
    .find((message) => message.type === 'AppendEntriesReply' && !isNo(message));
  // Without such a reply, or without the field, this is NaN, which fails the test below.
  const upTo = Number(fieldOf(reply, 'lastIndex'));
  return upTo > 0 && !hasAllSentEntries(step, after)
    ? `${after.id} replies that its log matches up to entry ${upTo}.`
    : '';
}

/** True for a message with entries, all of which are in the node's log. */
export function hasAllSentEntries({ event }: StepSummary, state: NodeState): boolean {
  const entries = event && isMessage(event) ? listSentEntries(event) : [];

  // This is NaN for a message without a prevLogIndex, which `first > 0` rules out.
  const first = Number(fieldOf(event, 'prevLogIndex')) + 1;
  return (
    entries.length > 0 &&
    first > 0 &&
    entries.every(({ term }, offset) => logOf(state).termAt(first + offset) === term)
  );
}

/** Counts the items in a field that holds an array or a record, such as votes or waiting reads. */
function countItems(state: NodeState, field: string): number {
  const value = fieldOf(state, field);
  return typeof value === 'object' && value !== null ? Object.keys(value).length : 0;
}

export const hasFieldGrown = (field: string, before: NodeState, after: NodeState): boolean =>
  countItems(after, field) > countItems(before, field);

/** The fields in which a node collects a majority, and what it collects. */
export const majorityFieldLabels = {
  votesGranted: 'votes',
  preVotesGranted: 'pre-votes',
  promises: 'promises',
  acceptedBy: 'acceptances',
};

interface ReplyNarration {
  readonly says: string;
  /** The subject of the sentence, to which the next sentence may refer with a pronoun. */
  readonly subject?: NodeId;
}

/** Describes what a reply means to its receiver, unless it changes the receiver's role. */
function describeReceivedReply(
  { event }: StepSummary,
  before: NodeState,
  after: NodeState,
): ReplyNarration {
  if (!event || !isMessage(event) || !isReply(event)) return { says: '' };
  if (before.role !== after.role) return { says: '' };
  if (isNo(event)) return { says: describeRejection(event, before, after) };

  const { id } = after;
  for (const [field, label] of Object.entries(majorityFieldLabels)) {
    if (hasFieldGrown(field, before, after)) {
      return { says: `${id} now has ${countItems(after, field)} ${label}.`, subject: id };
    }
  }

  // If the reply leads to a commit, the sentence about the commit is enough.
  const { from } = event;
  const matchIndex = after.matchIndex?.[from] ?? 0;
  const hasAdvanced = matchIndex > (before.matchIndex?.[from] ?? 0);
  if (!hasAdvanced || after.commitIndex !== before.commitIndex) return { says: '' };
  return {
    says: `${id} notes that ${from}'s log matches its own up to entry ${matchIndex}.`,
    subject: id,
  };
}

function describeRejection({ type, from }: Message, before: NodeState, after: NodeState): string {
  if (type === 'RequestVoteReply') return `${from} has refused its vote.`;
  if (type === 'PreVoteReply') return `${from} would not vote for ${after.id}.`;

  const nextIndex = after.nextIndex?.[from] ?? 0;
  const goesBack = nextIndex > 0 && nextIndex < (before.nextIndex?.[from] ?? 0);
  return goesBack
    ? `The reply is a rejection, so ${after.id} goes back to entry ${nextIndex} for ${from}.`
    : 'The reply is a rejection.';
}
