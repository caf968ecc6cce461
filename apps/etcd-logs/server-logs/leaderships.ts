// Finds the leader of each term in etcd's ordinary logs. Leaderships are ordered by term, because
// times may be whole seconds from different clocks. The input is "facts": recognized log lines,
// each with its writer (`node`), the member that it is about (`other`), and a `kind` (see
// phrases.ts).

import { UnusableLog } from '../../../lib/files/lines.ts';
import { compareTimes, isKnownBefore, msBetween } from '../times.ts';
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

type TermLeader = Pick<LoggedLeadership, 'leader' | 'term' | 'isTermUnsure'>;

export function findLoggedLeaderships(facts: readonly ServerLogFact[]): LoggedLeaderships {
  const { factsByTerm, lostLeaders } = groupFactsByTerm(facts);
  const leaderships = new Map<string, LoggedLeadership>();
  const firstTermLed = new Map<string, number>();
  const add = (termLeader: TermLeader) => {
    const { leader, term } = termLeader;
    firstTermLed.set(leader, Math.min(term, firstTermLed.get(leader) ?? term));
    leaderships.set(`${term} ${leader}`, buildLeadership(termLeader, factsByTerm.get(term) ?? []));
  };

  const proofs = new Map<number, ServerLogFact>();
  let conflict: LoggedLeaderships['conflict'];
  for (const fact of facts) {
    const leader = findProvenLeader(fact);
    if (leader === undefined || leaderships.has(`${fact.term} ${leader}`)) continue;
    const rivalProof = proofs.get(fact.term);
    if (rivalProof) conflict ??= [rivalProof, fact];
    else proofs.set(fact.term, fact);
    add({ leader, term: fact.term, isTermUnsure: false });
  }

  // A log that begins with the loss of a leader still names that leader. This is weaker evidence,
  // so it only fills terms that have no proven leader.
  for (const { leader, term, isTermUnsure } of lostLeaders) {
    if (leaderships.has(`${term} ${leader}`)) continue;
    const hasLedByThen = (firstTermLed.get(leader) ?? Infinity) <= term;
    if (isTermUnsure && hasLedByThen) continue;

    if (!proofs.has(term)) {
      add({ leader, term, isTermUnsure });
    } else if (isTermUnsure && !proofs.has(term - 1)) {
      // An unsure term is only an upper bound. Another member led that term, so the bound drops.
      add({ leader, term: term - 1, isTermUnsure });
    }
  }

  refuseRebuiltCluster(facts, [...leaderships.values()]);
  const sorted = [...leaderships.values()].sort(
    (a, b) => a.term - b.term || compareTimes(a.start?.time, b.start?.time),
  );
  return { leaderships: sorted, conflict };
}

/**
 * Files each fact under its term, and under the term whose end it shows. Also lists the leaders
 * that members say they have lost. Such a line has the new term, so the old one must be inferred.
 */
function groupFactsByTerm(facts: readonly ServerLogFact[]) {
  const factsByTerm = new Map<number, ServerLogFact[]>();
  const addToTerm = (term: number, fact: ServerLogFact) =>
    factsByTerm.getOrInsert(term, []).push(fact);
  const lostLeaders: TermLeader[] = [];
  /** By member: the last line in which it followed a leader. */
  const lastFollowed = new Map<string, ServerLogFact>();
  /** By member: the first term that it has left since it last started, or got or lost a leader. */
  const termsLeft = new Map<string, number>();

  for (const fact of facts) {
    const { kind, node, term, previousTerm, former } = fact;
    addToTerm(term, fact);
    if (previousTerm !== undefined) addToTerm(previousTerm, fact);
    const termLeft = findTermLeft(fact);
    if (termLeft !== undefined && !termsLeft.has(node)) termsLeft.set(node, termLeft);

    // `former` is the leader that the member has lost. That leader's term is the one that the
    // member has left, or else the one in which it followed that leader, or else an upper bound.
    if (former !== undefined) {
      const followed = lastFollowed.get(node);
      const termFollowed = followed?.other === former ? followed.term : undefined;
      const knownTerm = termsLeft.get(node) ?? termFollowed;
      // A term has one leader, so if the member follows a new one, the former led an earlier term.
      const latestPossibleTerm = kind === 'follows' ? term - 1 : term;
      const termLed = knownTerm ?? latestPossibleTerm;
      lostLeaders.push({ leader: former, term: termLed, isTermUnsure: knownTerm === undefined });
      if (termLed !== term) addToTerm(termLed, fact);
    }

    if (kind === 'follows') lastFollowed.set(node, fact);
    if (['follows', 'starts', 'loses'].includes(kind)) termsLeft.delete(node);
  }
  return { factsByTerm, lostLeaders };
}

/** Returns the term whose leader a member gives up in this line, if it does. */
function findTermLeft({ kind, term, previousTerm }: ServerLogFact): number | undefined {
  if (kind === 'candidate') return term - 1;
  if (kind === 'pre-candidate' || kind === 'no majority') return term;
  return previousTerm;
}

function buildLeadership(termLeader: TermLeader, facts: ServerLogFact[]): LoggedLeadership {
  const { leader, term } = termLeader;
  const factsInTerm = facts.filter((fact) => fact.term === term);
  const voters = new Set<string>();
  for (const { kind, node, other = '' } of factsInTerm) {
    if (kind === 'gets vote' && node === leader) voters.add(other);
    if (kind === 'votes' && other === leader) voters.add(node);
  }

  const proofs = factsInTerm.filter((fact) => findProvenLeader(fact) === leader);
  const start =
    proofs.find(({ kind }) => kind === 'leads') ??
    findEarliestFact(proofs.filter(({ kind }) => kind === 'follows' || kind === 'newer term'));
  return { ...termLeader, start, facts, voters: [...voters].sort() };
}

/** True if the term was won at two different times. */
function isWonTwice({ start, facts, term }: LoggedLeadership): boolean {
  if (!start) return false;
  const wins = facts.filter((fact) => fact.term === term && fact.kind === 'leads');
  return wins.some((win) => win !== start && msBetween(start.time, win.time) !== 0);
}

/**
 * A cluster that is restored or set up again keeps its IDs but counts its terms anew, so a term
 * could seem to have two leaders. Throws if a member starts over, and terms really are reused.
 */
function refuseRebuiltCluster(
  facts: readonly ServerLogFact[],
  leaderships: readonly LoggedLeadership[],
): void {
  const highestTerms = new Map<string, number>();
  let reset: ServerLogFact | undefined;
  for (const fact of facts) {
    const highest = highestTerms.get(fact.node) ?? 0;
    // A member of a new cluster starts in term 0 or 1.
    const startsAsNewMember = fact.kind === 'starts' && fact.term <= 1;
    if (startsAsNewMember && highest > 1) {
      reset = fact;
      break;
    }
    highestTerms.set(fact.node, Math.max(highest, fact.term));
  }
  if (!reset) return;

  const resetTime = reset.time;
  const highestTermLed = leaderships
    .filter(({ start }) => isKnownBefore(start?.time, resetTime))
    .reduce((highest, { term }) => Math.max(highest, term), 0);
  const termReached = Math.min(highestTermLed, highestTerms.get(reset.node) ?? 0);
  const reusesOldTerm = ({ start, term }: LoggedLeadership) =>
    isKnownBefore(resetTime, start?.time) && term < termReached;
  if (!leaderships.some(isWonTwice) && !leaderships.some(reusesOldTerm)) return;
  throw new UnusableLog(
    `Member ${reset.node} starts over with term ${reset.term} at ${formatTimeOrLine(reset)}, as happens when a cluster is restored or recreated. Terms before and after that point can't be compared, so split the logs there and check each part separately.`,
  );
}
