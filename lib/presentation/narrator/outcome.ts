// Says what has come of a step: what its node has changed, answered, or refused.

import { isNo } from '../../meaning/messages.ts';
import { groupsOf, isMajority } from '../../checks/quorums.ts';
import { sameContent } from '../../node/canonical.ts';
import type { ClientAnswer, NodeId, NodeState } from '../../node/contract.ts';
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

/** `B moves to term 2 and votes for A.` Empty if there is nothing to tell. */
export function describeNodeChanges(before?: NodeState, after?: NodeState): string {
  const did = before && after ? listChangePhrases(before, after) : [];
  return did.length > 0 ? `${after?.id} ${formatVerbPhrases(did)}.` : '';
}

/** What the node of a step has changed, granted, and answered. */
export function listStepPhrases(
  step: StepSummary,
  before: NodeState,
  after: NodeState,
): VerbPhrase[] {
  const { act, event, effects = [] } = step;
  if (act.type === 'restart') return restartOf(before, after, act.disk);
  const grants = effects.flatMap((effect): VerbPhrase[] =>
    effect.type === 'send' && effect.message.type === 'PreVoteReply' && !isNo(effect.message)
      ? [['would', `vote for ${effect.message.to}`]]
      : [],
  );
  const waits: VerbPhrase[] = hasFieldGrown('waitingReads', before, after)
    ? [['wait', 'for a quorum to confirm that it still leads']]
    : [];
  const [had, has] = [before, after].map((state) => fieldOf(fieldOf(state, 'receiving'), 'data'));
  const stores: VerbPhrase[] =
    event?.type === 'InstallSnapshot' &&
    Array.isArray(has) &&
    has.length > 0 &&
    !sameContent(had, has)
      ? [['store', 'a chunk of the snapshot']]
      : [];
  // A node that crashes within the step is left as a follower, whatever it was about to become.
  const changes = listChangePhrases(before, after, event).filter(
    ([verb]) => verb !== 'become' || after.role !== 'follower' || !crashesMidStep(step),
  );
  // A refusal of a request already says no.
  const isRefused = event && !isMessage(event) && findStepRefusal(step, after);
  const answers = effects.filter(
    (each): each is ClientAnswer =>
      each.type === 'answer' && !(isRefused && each.leaderId === after.id),
  );
  const all = [...changes, ...stores, ...grants, ...waits, ...listAnswerPhrases(answers, after)];
  return all.length > 0 ? all : checkedQuorum(step, before, after);
}

/** To a leader with CheckQuorum, an election timeout means something else than to other nodes. */
function checkedQuorum({ act }: StepSummary, before: NodeState, after: NodeState): VerbPhrase[] {
  const heard = fieldOf(before, 'heardFrom');
  const stays =
    act.type === 'timeout' &&
    act.timer === 'election' &&
    before.role === 'leader' &&
    after.role === 'leader';
  return stays &&
    Array.isArray(heard) &&
    heard.length > 0 &&
    isMajority(groupsOf(before), new Set([before.id, ...heard.map(String)]))
    ? [['stay', 'leader, because it has heard from a quorum']]
    : [];
}

function restartOf(before: NodeState, after: NodeState, disk?: 'lost' | 'forced'): VerbPhrase[] {
  if (disk === 'lost') return [['have', 'forgotten everything that it had stored or promised']];
  const { role, currentTerm, votedFor } = after;
  const inTerm = currentTerm === undefined ? '' : ` in term ${currentTerm}`;
  const changes = listChangePhrases(before, after);
  const candidate = before.votedFor === after.id ? 'itself' : before.votedFor;
  const lost = [
    ...(!disk && before.votedFor && !votedFor ? [`its vote for ${candidate}`] : []),
    ...changes.flatMap(([verb, rest]) => (verb === 'delete' ? rest : [])),
  ];
  const phrases: VerbPhrase[] = [['come', `back as a ${role}${inTerm}`]];
  if (lost.length > 0) phrases.push(['have', `lost ${list(lost)}`]);
  return [...phrases, ...changes.filter(([verb]) => verb === 'append')];
}

/** `answer`, `Ann “x=1 is done” and “y=2 is done”`. */
export function listAnswerPhrases(
  answers: readonly ClientAnswer[],
  { id }: NodeState,
): VerbPhrase[] {
  const told = new Map<string, string[]>();
  for (const { command, applied, leaderId, result, ...answer } of answers) {
    // Nobody has asked for a joint configuration, and the change is not done with it.
    if (/^voters .* and /.test(command)) continue;
    const isChange = /^(voters|leader) /.test(command);
    const { client = isChange ? 'the administrator' : 'the client' } = answer;
    const done = isChange ? 'done' : describeCommandResult(command, result);
    const says = applied ? done : leaderId === id ? 'no' : `ask ${leaderId ?? 'another node'}`;
    told.set(client, [...(told.get(client) ?? []), `“${says}”`]);
  }
  const all = [...told].map(([client, words]) => `${client} ${list(words)}`);
  return all.length > 0 ? [['answer', list(all)]] : [];
}

/** What the node of a step has changed and answered, and why it has refused. */
export function describeStepOutcome(
  step: StepSummary,
  before?: NodeState,
  after?: NodeState,
): string {
  if (!before || !after) return '';
  const { act, effects = [], fired = [] } = step;
  const { id } = after;
  const did = listStepPhrases(step, before, after);
  const refusal = findStepRefusal(step, after);
  const heard = sayHeard(step, before, after);
  const isReset = effects.some((each) => each.type === 'restartTimer' && each.timer === 'election');
  if (did.length === 0 && !refusal && !heard.says && act.type === 'deliver' && isReset) {
    did.push(
      hasAllSentEntries(step, after)
        ? ['have', 'these entries already, and keeps its log']
        : ['reset', 'its election timer'],
    );
  }
  const isAlone = before.role !== after.role && fired.some(({ rule }) => rule === 'step-down');
  const because = isAlone ? ', because it has not heard from a quorum' : '';
  const done = did.length > 0 && `${formatVerbPhrases(did)}${because}.`;
  const refused =
    refusal && `${formatVerbPhrases([refusal.phrase])}${refusal.why && `: ${refusal.why}`}.`;
  const own = (act.type === 'deliver' ? [done, refused] : [refused, done]).filter(Boolean);
  const sentences = own.map(
    (says, place) => `${place > 0 || heard.subject === id ? 'It' : id} ${says}`,
  );
  return [heard.says, ...sentences].filter(Boolean).join(' ');
}

/** What a follower's reply claims, which may be more than is true. Empty if the node has only got entries again, or claims nothing. */
export function describeAcknowledgment(step: StepSummary, after: NodeState): string {
  const reply = step.effects
    ?.flatMap((each) => (each.type === 'send' ? [each.message] : []))
    .find((message) => message.type === 'AppendEntriesReply' && !isNo(message));
  const upTo = Number(fieldOf(reply, 'lastIndex'));
  return upTo > 0 && !hasAllSentEntries(step, after)
    ? `${after.id} replies that its log matches up to entry ${upTo}.`
    : '';
}

/** True for a message with entries, all of which are in the node's log. */
export function hasAllSentEntries({ event }: StepSummary, state: NodeState): boolean {
  const entries = event && isMessage(event) ? listSentEntries(event) : [];
  const first = Number(fieldOf(event, 'prevLogIndex')) + 1;
  return (
    entries.length > 0 &&
    first > 0 &&
    entries.every(({ term }, place) => logOf(state).termAt(first + place) === term)
  );
}

/** The number of nodes, or of reads, in a field. */
function countIn(state: NodeState, field: string): number {
  const value = fieldOf(state, field);
  return typeof value === 'object' && value !== null ? Object.keys(value).length : 0;
}

export const hasFieldGrown = (field: string, before: NodeState, after: NodeState): boolean =>
  countIn(after, field) > countIn(before, field);

/** The fields in which a node collects a majority, and what it collects. */
export const majorityFieldLabels = {
  votesGranted: 'votes',
  preVotesGranted: 'pre-votes',
  promises: 'promises',
  acceptedBy: 'acceptances',
};

/** What a reply means to a node that keeps its role. The next sentence may refer to its `subject` with a pronoun. */
function sayHeard(
  { event }: StepSummary,
  before: NodeState,
  after: NodeState,
): { readonly says: string; readonly subject?: NodeId } {
  if (!event || !isMessage(event) || !isReply(event) || before.role !== after.role) {
    return { says: '' };
  }
  const { type, from } = event;
  const { id, nextIndex, matchIndex, commitIndex } = after;
  const [next = 0, match = 0] = [nextIndex?.[from], matchIndex?.[from]];
  if (isNo(event)) {
    if (type === 'RequestVoteReply') return { says: `${from} has refused its vote.` };
    if (type === 'PreVoteReply') return { says: `${from} would not vote for ${id}.` };
    const goesBack = next > 0 && next < (before.nextIndex?.[from] ?? 0);
    return {
      says: `The reply is a rejection${goesBack ? `, so ${id} goes back to entry ${next} for ${from}` : ''}.`,
    };
  }
  for (const [field, what] of Object.entries(majorityFieldLabels)) {
    if (hasFieldGrown(field, before, after)) {
      return { says: `${id} now has ${countIn(after, field)} ${what}.`, subject: id };
    }
  }
  const isNews = match > (before.matchIndex?.[from] ?? 0) && commitIndex === before.commitIndex;
  if (!isNews) return { says: '' };
  return {
    says: `${id} notes that ${from}'s log matches its own up to entry ${match}.`,
    subject: id,
  };
}
