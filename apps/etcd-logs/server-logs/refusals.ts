// Reports who refused to vote for whom, and why. etcd names no reason for a rejection, but the
// voter's line has the values that decide it. The input is "facts": recognized log lines, each with
// its writer (`node`), the member that it is about (`other`), and a `kind` (see phrases.ts).

import type { LabeledLine } from '../../../lib/terminal/section.ts';
import { compareTimes } from '../times.ts';
import type { ServerLogFact } from './facts.ts';
import { formatTimeOrLine } from './facts.ts';
import type { LogEnd } from './phrases.ts';

interface Refusal {
  readonly fact: ServerLogFact;
  readonly voter: string;
  readonly candidate: string;
  readonly reason:
    | 'has leader'
    | 'outdated log'
    | 'already voted'
    | 'stale term'
    | 'unknown'
    | 'not logged by voter';
}

interface RefusalGroup {
  readonly first: Refusal;
  readonly last: ServerLogFact;
  readonly count: number;
}

/** Returns one line for each candidate, voter, and reason, since a candidate asks repeatedly. */
export function describeVoteRefusals(facts: readonly ServerLogFact[]): LabeledLine[] {
  const refusals = listRefusals(facts);
  refusals.sort((a, b) => a.fact.term - b.fact.term || compareTimes(a.fact.time, b.fact.time));

  const groups = new Map<string, RefusalGroup>();
  for (const refusal of refusals) {
    const { voter, candidate, reason, fact } = refusal;
    const key = `${voter} ${candidate} ${reason} ${fact.kind} ${isPreVote(fact)}`;
    const group = groups.get(key);
    groups.set(key, { first: group?.first ?? refusal, last: fact, count: (group?.count ?? 0) + 1 });
  }
  return [...groups.values()].map(describeGroup);
}

/** Both sides log a rejection. The candidate's line is used only if the voter's is missing. */
function listRefusals(facts: readonly ServerLogFact[]): Refusal[] {
  const loggedByVoter = new Set(
    facts
      .filter(({ kind }) => kind === 'rejects')
      .map(({ node, other, term }) => `${node} ${other} ${term}`),
  );

  const refusals: Refusal[] = [];
  for (const fact of facts) {
    const { kind, node, other = '', term, detail } = fact;
    // An answer has a `detail` only if it is a rejection.
    const receivesRejection = kind === 'gets answer' && detail !== undefined;
    if (fact.refusal) {
      refusals.push({ fact, voter: node, candidate: other, reason: inferReason(fact) });
    } else if (receivesRejection && !loggedByVoter.has(`${other} ${node} ${term}`)) {
      refusals.push({ fact, voter: other, candidate: node, reason: 'not logged by voter' });
    }
  }
  return refusals;
}

function describeGroup({ first, last, count }: RefusalGroup): LabeledLine {
  const { fact, voter, candidate } = first;
  const verb = fact.kind === 'ignores' ? 'ignored' : 'rejected';
  const request = `${candidate}'s request for a ${isPreVote(fact) ? 'pre-vote' : 'vote'}`;
  const times = count === 2 ? 'once more,' : `${count - 1} more times, most recently`;
  const repeats =
    count > 1 ? ` That happened ${times} at ${formatTimeOrLine(last)} in term ${last.term}.` : '';
  return [
    `term ${fact.term}`,
    `${voter} ${verb} ${request} at ${formatTimeOrLine(fact)}${describeReason(first)}.${repeats}`,
  ];
}

const isPreVote = ({ detail = '' }: ServerLogFact) => detail.startsWith('MsgPreVote');

/** The later term wins, and only then the longer log (§5.4.1). */
const isBehind = ([term, index]: LogEnd, [otherTerm, otherIndex]: LogEnd) =>
  term < otherTerm || (term === otherTerm && index < otherIndex);

/** Returns the first reason that applies. Each is enough by itself. */
function inferReason(fact: ServerLogFact): Refusal['reason'] {
  const { kind, other, refusal } = fact;
  if (!refusal) return 'unknown';
  if (kind === 'ignores') return refusal.hasLeader ? 'has leader' : 'unknown';
  if (isBehind(refusal.candidateLog, refusal.voterLog)) return 'outdated log';
  // A voter grants an up-to-date candidate a pre-vote for any later term, even if it has voted in
  // its current term. So this request can't have been for a later term.
  if (isPreVote(fact)) return 'stale term';
  return refusal.votedFor !== undefined && refusal.votedFor !== other ? 'already voted' : 'unknown';
}

function describeReason({ fact: { refusal, term }, voter, candidate, reason }: Refusal): string {
  // Only the voter's line has `refusal`, so this line is the candidate's.
  if (!refusal) return `, according to ${candidate}. Only the log of ${voter} can show why`;
  const { votedFor, candidateLog, voterLog } = refusal;
  const formatEnd = ([lastTerm, index]: LogEnd) => `term ${lastTerm} at index ${index}`;
  if (reason === 'outdated log') {
    return `: the Raft log of ${candidate} was less up-to-date (§5.4.1). It ended with ${formatEnd(candidateLog)}, while ${voter}'s ended with ${formatEnd(voterLog)}`;
  }
  if (reason === 'has leader') {
    return `: ${voter} was the leader, or had recently heard from one (thesis §4.2.3)`;
  }
  if (reason === 'already voted') {
    return `: ${voter} had already voted for ${votedFor === voter ? 'itself' : votedFor} in that term`;
  }
  return reason === 'stale term'
    ? `: ${voter} was already in term ${term}, and the request was not for a later term`
    : '';
}
