// Finds the leader of each term in etcd's ordinary logs. Terms give the order, because times may be whole seconds of different clocks.

import { UnusableLog } from '../../../lib/lines.ts';
import { msBetween } from '../times.ts';
import type { ServerLogFact } from './facts.ts';
import { findEarliestFact, formatTimeOrLine } from './facts.ts';

export interface LoggedLeadership {
  readonly leader: string;
  readonly term: number;
  /** True if the logs show only that it led this term or an earlier one. */
  readonly isTermUnsure: boolean;
  /** The line in which it won, or else the first one in which another member follows it. */
  readonly start: ServerLogFact | undefined;
  /** The members whose votes for it are in the logs. */
  readonly voters: readonly string[];
  /** What members say while they are in its term, or as they leave it. */
  readonly facts: readonly ServerLogFact[];
}

export interface LoggedLeaderships {
  readonly leaderships: readonly LoggedLeadership[];
  /** Two lines that name different leaders of one term. */
  readonly conflict: readonly [ServerLogFact, ServerLogFact] | undefined;
}

/** True for a message that only the leader of its term sends. */
export const isLeaderMessage = ({ detail = '' }: ServerLogFact): boolean =>
  /^Msg(App|Heartbeat|Snap)$/.test(detail);

/** Who leads the term of a fact, if the fact proves that. */
export function findProvenLeader(fact: ServerLogFact): string | undefined {
  const { kind, node, other } = fact;
  if (kind === 'leads' || kind === 'transfers' || kind === 'no majority') return node;
  if (kind === 'follows' || kind === 'takes over') return other;
  return kind === 'newer term' && isLeaderMessage(fact) ? other : undefined;
}

export function findLoggedLeaderships(facts: readonly ServerLogFact[]): LoggedLeaderships {
  const byTerm = new Map<number, ServerLogFact[]>();
  const file = (term: number, fact: ServerLogFact) => {
    const list = byTerm.get(term) ?? [];
    byTerm.set(term, list);
    list.push(fact);
  };
  const lost: { leader: string; term: number; isTermUnsure: boolean }[] = [];
  /** By member: the term in which it last knew a leader. */
  const followed = new Map<string, ServerLogFact>();
  /** By member: the term that it has left since. */
  const left = new Map<string, number>();
  for (const fact of facts) {
    const { kind, node, term, was, former } = fact;
    file(term, fact);
    if (was !== undefined) file(was, fact);
    const from =
      kind === 'candidate'
        ? term - 1
        : kind === 'pre-candidate' || kind === 'no majority'
          ? term
          : was;
    if (from !== undefined && !left.has(node)) left.set(node, from);
    if (former !== undefined) {
      const last = followed.get(node);
      const known = left.get(node) ?? (last?.other === former ? last.term : undefined);
      // Only the leader itself can be lost and followed in one term.
      const led = known ?? (kind === 'follows' ? term - 1 : term);
      lost.push({ leader: former, term: led, isTermUnsure: known === undefined });
      if (led !== term) file(led, fact);
    }
    if (kind === 'follows') followed.set(node, fact);
    if (kind === 'follows' || kind === 'starts' || kind === 'loses') left.delete(node);
  }

  const reigns = new Map<string, LoggedLeadership>();
  const firstTerms = new Map<string, number>();
  const add = (leader: string, term: number, isTermUnsure: boolean) => {
    firstTerms.set(leader, Math.min(term, firstTerms.get(leader) ?? term));
    const all = byTerm.get(term) ?? [];
    const own = all.filter((each) => each.term === term);
    const proofs = own.filter((each) => findProvenLeader(each) === leader);
    const voters = own.flatMap(({ kind, node, other = '' }) =>
      kind === 'gets vote' && node === leader
        ? [other]
        : kind === 'votes' && other === leader
          ? [node]
          : [],
    );
    const start =
      proofs.find(({ kind }) => kind === 'leads') ??
      findEarliestFact(proofs.filter(({ kind }) => kind === 'follows' || kind === 'newer term'));
    const reign = { leader, term, isTermUnsure, start, facts: all };
    reigns.set(`${term} ${leader}`, { ...reign, voters: [...new Set(voters)].sort() });
  };
  const proven = new Map<number, ServerLogFact>();
  let conflict: LoggedLeaderships['conflict'];
  for (const fact of facts) {
    const leader = findProvenLeader(fact);
    if (leader === undefined || reigns.has(`${fact.term} ${leader}`)) continue;
    const first = proven.get(fact.term);
    if (first) conflict ??= [first, fact];
    else proven.set(fact.term, fact);
    add(leader, fact.term, false);
  }
  // A log that begins with the loss of a leader still names that leader. This is weaker evidence, so it contradicts nothing.
  for (const { leader, term, isTermUnsure } of lost) {
    if (reigns.has(`${term} ${leader}`)) continue;
    const isKnown = (firstTerms.get(leader) ?? Infinity) <= term;
    if (isTermUnsure && isKnown) continue;
    if (!proven.has(term)) add(leader, term, isTermUnsure);
    else if (isTermUnsure && !proven.has(term - 1)) add(leader, term - 1, true);
  }
  refuseRebuilt(facts, [...reigns.values()]);
  const inOrder = [...reigns.values()].sort(
    (a, b) => a.term - b.term || msBetween(b.start?.time, a.start?.time) || 0,
  );
  return { leaderships: inOrder, conflict };
}

/** A cluster that is restored or set up again keeps its IDs but counts its terms anew, so a term can have two leaders. */
function refuseRebuilt(facts: readonly ServerLogFact[], reigns: readonly LoggedLeadership[]): void {
  const terms = new Map<string, number>();
  const again = facts.find(({ kind, node, term }) => {
    const highest = terms.get(node) ?? 0;
    terms.set(node, Math.max(highest, term));
    return kind === 'starts' && term <= 1 && highest > 1;
  });
  if (!again) return;
  const highestBefore = reigns.reduce(
    (most, { start, term }) =>
      msBetween(start?.time, again.time) > 0 ? Math.max(most, term) : most,
    0,
  );
  const isMixed = reigns.some(
    ({ start, facts: own, term }) =>
      start &&
      (own.some(
        (each) =>
          each.term === term &&
          each.kind === 'leads' &&
          msBetween(start.time, each.time) !== 0 &&
          each !== start,
      ) ||
        (msBetween(again.time, start.time) > 0 &&
          term < (terms.get(again.node) ?? 0) &&
          term < highestBefore)),
  );
  if (!isMixed) return;
  throw new UnusableLog(
    `${again.node} begins again with term ${again.term} at ${formatTimeOrLine(again)}, as when a cluster is restored or set up anew. Check the lines before and after that separately.`,
  );
}
