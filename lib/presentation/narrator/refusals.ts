// Detects that a node has refused a message or a request, and explains why: "B refuses to vote for
// A: it has already voted for C in term 2." Our nodes are lists of named rules with named
// conditions. A step records which rules fired and which condition failed, and those names select
// the explanation.

import { isNo } from '../../node-readers/messages.ts';
import type { NodeEvent, NodeState, RuleOutcome } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { StepSummary } from '../moment/step-summary.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { VerbPhrase } from './changes.ts';

/** Builds an explanation from the refusing node's state. `field` reads the refused event. */
type Reason = (me: NodeState, field: (name: string) => string) => string;

const staleTermReason: Reason = (me, field) =>
  `${field('from')} is still in term ${field('term')}, and ${me.id} is in term ${me.currentTerm}`;

const leaderContactReason: Reason = (me) => {
  if (me.role === 'leader') return 'it is the leader itself';
  // A node that restarts has heard from nobody, but may have had a leader before it crashed.
  return fieldOf(me, 'leaderId') === null
    ? 'it waits out a timeout first, in case there is a leader'
    : 'it has recently heard from a leader';
};

const upToDateCondition = "the candidate's log is at least as up to date";

/** True if a node refuses a vote or a pre-vote in this step because of the candidate's log. */
export const refusesForLog = (step: Pick<StepSummary, 'fired'> | undefined): boolean =>
  step?.fired?.some(({ refused }) => refused === upToDateCondition) ?? false;

/** The keys are the names of rules that refuse, and of conditions whose failure is a refusal. */
export const refusalReasons: Readonly<Record<string, Reason>> = {
  'refuse-stale-leader': staleTermReason,
  'refuse-stale-candidate': staleTermReason,
  'refuse-stale-snapshot': staleTermReason,
  'check-consistency': (_, field) =>
    `it has no entry ${field('prevLogIndex')} of term ${field('prevLogTerm')}`,
  'refuse-conflict': () => 'they conflict with its log',
  'has not voted for another candidate this term': ({ id, votedFor, currentTerm }) =>
    `it has already voted for ${votedFor === id ? 'itself' : votedFor} in term ${currentTerm}`,
  [upToDateCondition]: (_, field) => `its own log is more up to date than ${field('from')}'s`,
  'does not hear from a leader': leaderContactReason,
  "the candidate's next term is newer than mine": ({ currentTerm }) =>
    `it is already in term ${currentTerm}`,
  'no newer term was promised': ({ currentTerm }) => `it has promised term ${currentTerm}`,
  'is the leader': () => 'it is not the leader',
  'an entry of its own term is committed': () =>
    'it has not committed an entry of its own term yet',
  'the latest configuration is committed': () => 'the last change is not committed yet',
  'leadership is not being transferred': () => 'it is handing leadership over',
  'the next leader is another voter': () => 'only another voter can take over',
};

function buildRefusalPhrase(event: NodeEvent): VerbPhrase {
  if (!isMessage(event)) return ['refuse', 'the request'];
  const { type, from } = event;
  const entries: unknown = Reflect.get(event, 'entries');
  if (type === 'RequestVote') return ['refuse', `to vote for ${from}`];
  if (type === 'PreVote') return ['would', `not vote for ${from}`];
  if (type === 'InstallSnapshot') return ['reject', `${from}'s snapshot`];
  if (type !== 'AppendEntries') return ['reject', `${from}'s request`];
  const hasEntries = Array.isArray(entries) && entries.length > 0;
  return ['reject', `${from}'s ${hasEntries ? 'entries' : 'heartbeat'}`];
}

export interface NarratedRefusal {
  readonly phrase: VerbPhrase;
  /** `it has already voted for C in term 2`. Empty if the rules don't tell. */
  readonly why: string;
  /** The rule that `why` comes from, with its failed condition if it has one. */
  readonly decider: RuleOutcome | undefined;
}

export function findStepRefusal(step: StepSummary, me: NodeState): NarratedRefusal | undefined {
  const { event, fired = [] } = step;
  if (!event) return undefined;
  const field = (name: string) => String(Reflect.get(event, name));

  // A node that disregards a candidate sends no reply, so only the rule's name reveals it.
  const disregard = fired.find(({ rule }) => rule === 'disregard-candidate');
  if (disregard) {
    const why = leaderContactReason(me, field);
    return { phrase: ['ignore', field('from')], why, decider: disregard };
  }

  const decider = fired.find((outcome) => findReason(outcome) !== undefined);
  const reason = decider && findReason(decider);

  // A rejected message is told even without a reason. A client's request needs one, because the
  // narration quotes the answer to the client anyway.
  const isRefusal = isMessage(event)
    ? rejectsMessage(step)
    : reason !== undefined && turnsClientAway(step);
  if (!isRefusal) return undefined;
  return { phrase: buildRefusalPhrase(event), why: reason?.(me, field) ?? '', decider };
}

/**
 * A step's `fired` also lists rules that were stopped by a condition, which `refused` then names.
 * Such a rule is looked up by that condition, and a rule that did fire by its own name.
 */
const findReason = ({ rule, refused }: RuleOutcome): Reason | undefined =>
  refusalReasons[refused ?? rule];

/** Some rejections have no field that says no, but only a newer term. Their rule reveals them. */
const rejectsMessage = ({ effects = [], fired = [] }: StepSummary): boolean =>
  effects.some((each) => each.type === 'send' && isNo(each.message)) ||
  fired.some(({ rule }) => rule.startsWith('refuse-stale'));

const turnsClientAway = ({ effects = [] }: StepSummary): boolean =>
  effects.some((each) => each.type === 'answer' && !each.applied);
