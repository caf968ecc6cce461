// Tells who refused to vote for whom, and why, as far as the voter's own line shows it.

import type { LabeledLine } from '../../../lib/terminal/section.ts';
import { msBetween } from '../times.ts';
import type { ServerLogFact } from './facts.ts';
import { formatTimeOrLine } from './facts.ts';
import type { LogEnd } from './phrases.ts';

interface Refused {
  readonly fact: ServerLogFact;
  readonly voter: string;
  readonly candidate: string;
  /** Refusals for the same reason are told together. */
  readonly reason: 'leader' | 'log' | 'vote' | 'term' | 'unknown' | 'unheard';
}

/** One line for each candidate, voter, and reason, because a candidate asks again and again. */
export function describeVoteRefusals(facts: readonly ServerLogFact[]): LabeledLine[] {
  const keyOf = (voter = '', candidate = '', term: number) => `${voter} ${candidate} ${term}`;
  const told = new Set(
    facts.flatMap(({ kind, node, other, term }) =>
      kind === 'rejects' ? keyOf(node, other, term) : [],
    ),
  );
  const all = facts.flatMap((fact): Refused[] => {
    const { kind, node, other = '', term, detail, refusal } = fact;
    if (refusal) return [{ fact, voter: node, candidate: other, reason: reasonOf(fact) }];
    const isRejection = kind === 'gets answer' && detail !== undefined;
    return isRejection && !told.has(keyOf(other, node, term))
      ? [{ fact, voter: other, candidate: node, reason: 'unheard' }]
      : [];
  });
  all.sort((a, b) => a.fact.term - b.fact.term || msBetween(b.fact.time, a.fact.time) || 0);
  const groups = new Map<string, { first: Refused; last: ServerLogFact; count: number }>();
  for (const each of all) {
    const key = `${each.voter} ${each.candidate} ${each.reason} ${each.fact.kind} ${isPreVote(each.fact)}`;
    const { first = each, count = 0 } = groups.get(key) ?? {};
    groups.set(key, { first, last: each.fact, count: count + 1 });
  }
  return [...groups.values()].map(({ first, last, count }) => {
    const { fact, voter, candidate } = first;
    const does = fact.kind === 'ignores' ? 'ignored' : 'rejected';
    const request = `${candidate}'s request for a ${isPreVote(fact) ? 'pre-vote' : 'vote'}`;
    const times = count === 2 ? 'once more,' : `${count - 1} more times, the last`;
    const more =
      count > 1 ? ` That happened ${times} at ${formatTimeOrLine(last)} in term ${last.term}.` : '';
    return [
      `term ${fact.term}`,
      `${voter} ${does} ${request} at ${formatTimeOrLine(fact)}${sayWhy(first)}.${more}`,
    ];
  });
}

const isPreVote = ({ detail = '' }: ServerLogFact) => detail.startsWith('MsgPreVote');

/** The later term wins, and only then the longer log (§5.4.1). */
const isBehind = ([term, index]: LogEnd, [otherTerm, otherIndex]: LogEnd) =>
  term < otherTerm || (term === otherTerm && index < otherIndex);

/** A rejection names no reason, but it has the values that decide. Each of these is enough by itself. */
function reasonOf(fact: ServerLogFact): Refused['reason'] {
  const { kind, other, refusal } = fact;
  if (!refusal) return 'unknown';
  if (kind === 'ignores') return refusal.hasLeader ? 'leader' : 'unknown';
  if (isBehind(refusal.candidateLog, refusal.voterLog)) return 'log';
  // A vote in the current term doesn't stand in the way of a pre-vote for a later one.
  if (isPreVote(fact)) return 'term';
  return refusal.votedFor !== undefined && refusal.votedFor !== other ? 'vote' : 'unknown';
}

function sayWhy({ fact: { refusal, term }, voter, candidate, reason }: Refused): string {
  if (!refusal) return `, says ${candidate}. Only the log of ${voter} can show why`;
  const { votedFor, candidateLog, voterLog } = refusal;
  const end = ([of, index]: LogEnd) => `term ${of} at index ${index}`;
  if (reason === 'log') {
    return `: the Raft log of ${candidate} was less up-to-date (§5.4.1). It ended with ${end(candidateLog)}, and that of ${voter} with ${end(voterLog)}`;
  }
  if (reason === 'leader') {
    return `: ${voter} was the leader, or had recently heard from one (thesis §4.2.3)`;
  }
  if (reason === 'vote') {
    return `: ${voter} had already voted for ${votedFor === voter ? 'itself' : votedFor} in that term`;
  }
  return reason === 'term'
    ? `: ${voter} was already in term ${term}, and the request was for no later one`
    : '';
}
