// Calls a rejection a rejection, and gives the reason for which the node's rules chose it.

import { isNo } from '../../meaning/messages.ts';
import type { NodeEvent, NodeState, RuleOutcome } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { StepSummary } from '../moment/step-summary.ts';
import { fieldOf } from '../moment/step-summary.ts';
import type { VerbPhrase } from './changes.ts';

type Reason = (me: NodeState, field: (name: string) => string) => string;

const stale: Reason = (me, field) =>
  `${field('from')} is still in term ${field('term')}, and ${me.id} is in term ${me.currentTerm}`;

const hearsLeader: Reason = (me) => {
  if (me.role === 'leader') return 'it is the leader itself';
  // A node that restarts has heard from nobody, and waits in case it had before.
  return fieldOf(me, 'leaderId') === null
    ? 'it waits out a timeout first, in case there is a leader'
    : 'it has recently heard from a leader';
};

const upToDate = "the candidate's log is at least as up to date";

/** True if a node refuses a vote or a pre-vote in this step because of the candidate's log. */
export const refusesForLog = (step: Pick<StepSummary, 'fired'> | undefined): boolean =>
  step?.fired?.some(({ refused }) => refused === upToDate) ?? false;

/** By the name of a rule that refuses, or of the condition that has failed. */
export const refusalReasons: Readonly<Record<string, Reason>> = {
  'refuse-stale-leader': stale,
  'refuse-stale-candidate': stale,
  'refuse-stale-snapshot': stale,
  'check-consistency': (_, field) =>
    `it has no entry ${field('prevLogIndex')} of term ${field('prevLogTerm')}`,
  'refuse-conflict': () => 'they conflict with its log',
  'has not voted for another candidate this term': ({ id, votedFor, currentTerm }) =>
    `it has already voted for ${votedFor === id ? 'itself' : votedFor} in term ${currentTerm}`,
  [upToDate]: (_, field) => `its own log is more up to date than ${field('from')}'s`,
  'does not hear from a leader': hearsLeader,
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

function phraseOf(event: NodeEvent): VerbPhrase {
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
  const { event, fired = [], effects = [] } = step;
  if (!event) return undefined;
  const field = (name: string) => String(Reflect.get(event, name));
  const disregard = fired.find(({ rule }) => rule === 'disregard-candidate');
  if (disregard) {
    const why = hearsLeader(me, field);
    return { phrase: ['ignore', field('from')], why, decider: disregard };
  }
  const decider = fired.find(({ rule, refused }) => refusalReasons[refused ?? rule] !== undefined);
  const reason = decider && refusalReasons[decider.refused ?? decider.rule];
  const saysNo = effects.some((each) => each.type === 'send' && isNo(each.message));
  const turnsAway = effects.some((each) => each.type === 'answer' && !each.applied);
  const isRefusal = isMessage(event)
    ? saysNo || fired.some(({ rule }) => rule.startsWith('refuse-stale'))
    : turnsAway && reason !== undefined;
  return isRefusal
    ? { phrase: phraseOf(event), why: reason?.(me, field) ?? '', decider }
    : undefined;
}
