// Works out what ended a leadership, as far as the members have logged it. Heartbeats are never
// logged, so a missing line proves nothing. The input is "facts": recognized log lines, each with
// its writer (`node`), the member that it is about (`other`), and a `kind` (see phrases.ts).

import { isKnownBefore, msBetween } from '../times.ts';
import type { ServerLogFact } from './facts.ts';
import { findEarliestFact, formatTimeOrLine } from './facts.ts';
import type { PhraseKind } from './phrases.ts';
import type { LoggedLeadership } from './leaderships.ts';
import { isLeaderMessage } from './leaderships.ts';

export interface LeadershipEnd {
  readonly trigger:
    | 'silent leader'
    | 'transfer'
    | 'transfer at shutdown'
    | 'lost majority'
    | 'shutdown'
    | 'restart'
    | 'removal'
    | 'newer term'
    | 'unknown';
  readonly says: string;
  /** The line from which on no leader is known. */
  readonly at: ServerLogFact | undefined;
  /** True if `at` is only the time at which another member noticed the loss. */
  readonly isNoticed?: true;
  /** True if a member has lost the leader, but nothing shows that the others did too. */
  readonly isUnsure?: boolean;
}

/**
 * etcd gives up a transfer after one election timeout, which is one second unless it is set to
 * more.
 */
const maxTransferMs = 10_000;

/** A shutdown that is logged up to this long after a transfer began counts as its reason. */
const maxShutdownDelayMs = 1000;

const lostMajorityText = 'no longer heard from a majority, and stepped down';

/**
 * Tries the explanations in order, and returns undefined if the logs show no end. `next` is the
 * following leadership, and `inLaterTerm` is a line that shows this leader in a later term.
 */
export function findLeadershipEnd(
  leadership: LoggedLeadership,
  next: LoggedLeadership | undefined,
  inLaterTerm: ServerLogFact | undefined,
): LeadershipEnd | undefined {
  const evidence = collectEvidence(leadership, next);
  return (
    explainByTransfer(evidence) ??
    explainByLoggedCause(evidence) ??
    explainByOtherMembers(evidence, listLaterSigns(evidence, inLaterTerm))
  );
}

type Evidence = ReturnType<typeof collectEvidence>;

/** Finds the line, if any, for each thing that can end a leadership. */
function collectEvidence(leadership: LoggedLeadership, next: LoggedLeadership | undefined) {
  const { leader, term, facts } = leadership;
  const [restart] = listLeaderFacts(leadership, 'starts');
  // After a restart, a member is still in the term that it has led.
  const whileLeading = restart ? facts.slice(0, facts.indexOf(restart)) : facts;
  const inOffice = new Set(whileLeading);
  // A removal shows in a line that says so, or else in a list of voters that lacks the leader.
  const removal =
    facts.find((fact) => fact.kind === 'removes' && fact.term === term && fact.other === leader) ??
    listLeaderFacts(leadership, 'voters').find(
      (fact) => inOffice.has(fact) && omitsVoter(fact, leader),
    );

  return {
    leadership,
    next,
    restart,
    removal,
    shutdown: listLeaderFacts(leadership, 'shuts down').find((fact) => inOffice.has(fact)),
    newerTerm: whileLeading.find((fact) => fact.node === leader && fact.previousTerm === term),
    noMajority: listLeaderFacts(leadership, 'no majority').at(0),
    timeout: findTimeout(leadership, next),
  };
}

/** Lists the lines of one kind that the leader wrote in its term. */
const listLeaderFacts = ({ leader, term, facts }: LoggedLeadership, kind: PhraseKind) =>
  facts.filter((fact) => fact.kind === kind && fact.term === term && fact.node === leader);

/**
 * What a leader logs after it has been replaced cannot be the cause. `isKnownBefore` is false if a
 * time is missing or not comparable, so a line passes unless the times prove that it came too late.
 */
const precedesSuccessor = (
  fact: ServerLogFact | undefined,
  next: LoggedLeadership | undefined,
): fact is ServerLogFact => fact !== undefined && !isKnownBefore(next?.start?.time, fact.time);

const describeTimeout = (timeout: ServerLogFact, leader: string) =>
  `${timeout.node} timed out waiting for ${leader} at ${formatTimeOrLine(timeout)}.`;

const describeNewerTerm = ({ term, other }: ServerLogFact) =>
  `learned of term ${term} from ${other}, and stepped down`;

function explainByTransfer(evidence: Evidence): LeadershipEnd | undefined {
  const { leadership, next, shutdown, newerTerm, noMajority } = evidence;
  const transfer = findTransfer(leadership, next);
  if (!transfer || precedesSuccessor(noMajority, next)) return undefined;

  const { leader } = leadership;
  const target = transfer.kind === 'transfers' ? transfer.other : transfer.node;
  const isShutdownLate = msBetween(transfer.time, shutdown?.time) > maxShutdownDelayMs;
  const isLeaving = shutdown !== undefined && !isShutdownLate;
  const reason = isLeaving ? 'was shutting down, and ' : '';
  const verb =
    next?.leader === target ? 'handed its leadership to' : 'began to hand its leadership to';
  const caveat =
    listLeaderFacts(leadership, 'transfers').length === 0
      ? ` Only the log of ${leader} can show whether it was shutting down.`
      : '';
  return {
    trigger: isLeaving ? 'transfer at shutdown' : 'transfer',
    says: `${leader} ${reason}${verb} ${target} at ${formatTimeOrLine(transfer)}.${caveat}`,
    at: newerTerm ?? transfer,
  };
}

function explainByLoggedCause(evidence: Evidence): LeadershipEnd | undefined {
  const { next, removal, noMajority, shutdown, newerTerm, restart, timeout } = evidence;
  const { leader } = evidence.leadership;
  const timedOut = timeout ? ` ${describeTimeout(timeout, leader)}` : '';
  const endBy = (trigger: LeadershipEnd['trigger'], at: ServerLogFact, action: string) => ({
    trigger,
    says: `${leader} ${action} at ${formatTimeOrLine(at)}.${timedOut}`,
    at,
  });

  if (precedesSuccessor(removal, next)) {
    return endBy('removal', removal, 'was removed from the cluster');
  }
  if (precedesSuccessor(noMajority, next)) {
    return endBy('lost majority', noMajority, lostMajorityText);
  }
  if (precedesSuccessor(shutdown, next)) return endBy('shutdown', shutdown, 'began to shut down');
  // A message from a new leader means that this one had already been replaced.
  if (precedesSuccessor(newerTerm, next) && !isLeaderMessage(newerTerm)) {
    return endBy('newer term', newerTerm, describeNewerTerm(newerTerm));
  }
  // The restart is the cause, unless the times prove that a follower had timed out before it. Then
  // the leader's silence is the cause, which `explainByOtherMembers` reports.
  if (precedesSuccessor(restart, next) && !isKnownBefore(timeout?.time, restart.time)) {
    // The sentence gives the time of the restart, but the leadership ended earlier, when the leader
    // went down. That is not logged, so `at` is a follower's timeout, or undefined without one.
    return { ...endBy('restart', restart, 'restarted'), at: timeout, isNoticed: true };
  }
  return undefined;
}

/** Lists sentences that show that the leader stopped leading, although they don't show why. */
function listLaterSigns(evidence: Evidence, inLaterTerm: ServerLogFact | undefined): string[] {
  const { leadership, next, noMajority, newerTerm, restart } = evidence;
  const { leader, term, start } = leadership;
  const signs: string[] = [];
  if (noMajority) signs.push(`${leader} ${lostMajorityText} at ${formatTimeOrLine(noMajority)}.`);
  else if (newerTerm) {
    signs.push(`${leader} ${describeNewerTerm(newerTerm)} at ${formatTimeOrLine(newerTerm)}.`);
  }
  if (restart) signs.push(`${leader} restarted at ${formatTimeOrLine(restart)}.`);
  if (next || signs.length > 0) return signs;

  // A leader neither follows nor stands for election in its own term.
  const proof = [
    ...listLeaderFacts(leadership, 'follower'),
    ...listLeaderFacts(leadership, 'campaigns'),
    ...(inLaterTerm ? [inLaterTerm] : []),
  ].find(({ time }) => !isKnownBefore(time, start?.time));
  if (!proof) return [];
  const status = proof.term > term ? `was in term ${proof.term}` : 'no longer led';
  return [`By ${formatTimeOrLine(proof)}, ${leader} ${status}.`];
}

function explainByOtherMembers(
  { leadership, next, timeout }: Evidence,
  laterSigns: readonly string[],
): LeadershipEnd | undefined {
  const { leader, term, facts } = leadership;
  const isUnsure = !next && laterSigns.length === 0;
  if (timeout) {
    const says = [describeTimeout(timeout, leader), ...laterSigns].join(' ');
    return { trigger: 'silent leader', says, at: timeout, isNoticed: true, isUnsure };
  }

  const loss = findEarliestFact(
    listFactsAfterFollowing(leadership).filter(
      ({ kind, former }) => kind === 'loses' && former === leader,
    ),
  );
  if (isUnsure) {
    if (!loss) return undefined;
    const says = `${loss.node} lost its leader at ${formatTimeOrLine(loss)}.`;
    return { trigger: 'unknown', says, at: loss, isUnsure };
  }

  const request = facts.find((fact) => fact.previousTerm === term && fact.detail === 'MsgVote');
  const says = request
    ? `${request.other} started an election in term ${request.term}. These logs don't show why.`
    : `These logs don't show why ${leader} stopped leading.`;
  return { trigger: 'unknown', says: [says, ...laterSigns].join(' '), at: loss, isNoticed: true };
}

/** Finds the line that shows a leadership transfer, unless the transfer came to nothing. */
function findTransfer(
  leadership: LoggedLeadership,
  next: LoggedLeadership | undefined,
): ServerLogFact | undefined {
  const { term, facts } = leadership;
  const factsInTerm = facts.filter((fact) => fact.term === term);
  const offer = listLeaderFacts(leadership, 'transfers').at(-1);
  const takeover = factsInTerm.findLast(({ kind }) => kind === 'takes over');
  // A takeover proves the transfer. The leader's offer to the same member shows when it began.
  if (takeover) return offer?.other === takeover.node ? offer : takeover;
  if (!offer) return undefined;

  // A target that started an election without a takeover did so by itself.
  const target = offer.other;
  if (factsInTerm.some(({ kind, node }) => kind === 'campaigns' && node === target)) {
    return undefined;
  }

  // Otherwise, the transfer worked if the target soon asked for votes, or won the next term.
  const voteRequest = facts.find(
    ({ previousTerm, other, detail }) =>
      previousTerm === term && other === target && detail === 'MsgVote',
  );
  const win = next?.leader === target && next?.term === term + 1 ? next.start : undefined;
  const reaction = voteRequest ?? win;
  if (!reaction || msBetween(offer.time, reaction.time) > maxTransferMs) return undefined;
  return offer;
}

/**
 * Lists what each member logged after it last began to follow this leader. With Pre-Vote, a member
 * can time out and come back in the same term, and such a timeout ends nothing.
 */
function listFactsAfterFollowing({ term, facts }: LoggedLeadership): ServerLogFact[] {
  const lastFollowPositions = new Map<string, number>();
  for (const [position, fact] of facts.entries()) {
    if (fact.kind === 'follows' && fact.term === term) lastFollowPositions.set(fact.node, position);
  }
  return facts.filter(({ node }, position) => position > (lastFollowPositions.get(node) ?? -1));
}

/** Finds the timeout that began the election of the next leader. */
function findTimeout(
  leadership: LoggedLeadership,
  next: LoggedLeadership | undefined,
): ServerLogFact | undefined {
  const { leader, term, start } = leadership;
  const timeouts = listFactsAfterFollowing(leadership).filter(
    (each) =>
      each.kind === 'campaigns' &&
      each.term === term &&
      each.node !== leader &&
      !isKnownBefore(each.time, start?.time),
  );
  // A member that is cut off times out long before the others, and that ends no leadership.
  const involved = timeouts.filter(
    ({ node }) => node === next?.leader || next?.voters.includes(node),
  );
  if (involved.length > 0) return findEarliestFact(involved);

  // The winner's own log shows who took part in the election. Without it, any member may have.
  const hasLogOfWinner = next?.start?.kind === 'leads';
  return hasLogOfWinner ? undefined : findEarliestFact(timeouts);
}

/** True if a 'voters' line lacks a member. Its IDs are decimal, but `member` is hexadecimal. */
function omitsVoter({ detail = '' }: ServerLogFact, member: string): boolean {
  const voters = detail.match(/\d+/g)?.map((each) => BigInt(each).toString(16));
  return voters !== undefined && !voters.includes(member);
}
