// Tells what ended a leadership, as far as members have logged it. That a log has no line proves nothing: heartbeats are never logged.

import { msBetween } from '../times.ts';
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
  /** From here on, no leader is known. */
  readonly at: ServerLogFact | undefined;
  /** True if that is only when another member noticed. */
  readonly isNoticed?: true;
  /** True if a member has lost the leader, but nothing shows that the others did too. */
  readonly isUnsure?: boolean;
}

/** etcd gives up a transfer after one election timeout, which is one second unless it is set to more. */
const maxTransferMs = 10_000;

/** What ended a reign; undefined if the logs show no end. `beyond` shows its leader in a later term. */
export function findLeadershipEnd(
  reign: LoggedLeadership,
  next: LoggedLeadership | undefined,
  beyond: ServerLogFact | undefined,
): LeadershipEnd | undefined {
  const { leader, term, facts } = reign;
  const all = (kind: PhraseKind) =>
    facts.filter((each) => each.kind === kind && each.term === term);
  const own = (kind: PhraseKind) => all(kind).filter(({ node }) => node === leader);
  /** False for what a leader logs when it has already been replaced. */
  const inTime = (fact: ServerLogFact | undefined): fact is ServerLogFact =>
    fact !== undefined && !(msBetween(next?.start?.time, fact.time) > 0);
  const [restart] = own('starts');
  // After a restart, a member is still in the term that it has led.
  const whileLeading = facts.slice(0, restart ? facts.indexOf(restart) : undefined);
  const inOffice = new Set(whileLeading);
  const shutdown = own('shuts down').find((each) => inOffice.has(each));
  const deposed = whileLeading.find(({ node, was }) => node === leader && was === term);
  const [noMajority] = own('no majority');

  const transfer = transferIn(reign, next);
  if (transfer && !inTime(noMajority)) {
    const to = transfer.kind === 'transfers' ? transfer.other : transfer.node;
    const isLeaving = shutdown && !(msBetween(transfer.time, shutdown.time) > 1000);
    const verb =
      next?.leader === to ? 'handed its leadership to' : 'began to hand its leadership to';
    const unsure =
      own('transfers').length === 0
        ? ` Only the log of ${leader} can show whether it was shutting down.`
        : '';
    return {
      trigger: isLeaving ? 'transfer at shutdown' : 'transfer',
      says: `${leader} ${isLeaving ? 'was shutting down, and ' : ''}${verb} ${to} at ${formatTimeOrLine(transfer)}.${unsure}`,
      at: deposed ?? transfer,
    };
  }

  const timeout = timeoutIn(reign, next);
  const timedOut =
    timeout && `${timeout.node} timed out waiting for ${leader} at ${formatTimeOrLine(timeout)}.`;
  const by = (
    trigger: LeadershipEnd['trigger'],
    at: ServerLogFact,
    does: string,
  ): LeadershipEnd => ({
    trigger,
    says: `${leader} ${does} at ${formatTimeOrLine(at)}.${timedOut ? ` ${timedOut}` : ''}`,
    at,
  });
  const removal =
    all('removes').find(({ other }) => other === leader) ??
    own('voters').find((each) => inOffice.has(each) && lacks(each, leader));
  if (inTime(removal)) return by('removal', removal, 'was removed from the cluster');
  const stepsDown = 'no longer heard from a majority, and stepped down';
  if (inTime(noMajority)) return by('lost majority', noMajority, stepsDown);
  if (inTime(shutdown)) return by('shutdown', shutdown, 'began to shut down');
  const learns = `learned of term ${deposed?.term} from ${deposed?.other}, and stepped down`;
  if (inTime(deposed) && !isLeaderMessage(deposed)) return by('newer term', deposed, learns);
  if (inTime(restart) && !(msBetween(timeout?.time, restart.time) > 0)) {
    return { ...by('restart', restart, 'started again'), at: timeout, isNoticed: true };
  }

  const later = [
    noMajority && `${leader} ${stepsDown} at ${formatTimeOrLine(noMajority)}.`,
    !noMajority && deposed && `${leader} ${learns} at ${formatTimeOrLine(deposed)}.`,
    restart && `${leader} started again at ${formatTimeOrLine(restart)}.`,
  ].filter((each) => typeof each === 'string');
  // A leader neither follows nor stands for election in its own term.
  const signs = [...own('follower'), ...own('campaigns'), ...(beyond ? [beyond] : [])];
  const gone =
    next || later.length > 0
      ? undefined
      : signs.find(({ time }) => !(msBetween(reign.start?.time, time) < 0));
  if (gone) {
    const was = gone.term > term ? `was in term ${gone.term}` : 'no longer led';
    later.push(`By ${formatTimeOrLine(gone)}, ${leader} ${was}.`);
  }
  const isUnsure = !next && later.length === 0;
  if (timedOut) {
    return {
      trigger: 'silent leader',
      says: [timedOut, ...later].join(' '),
      at: timeout,
      isNoticed: true,
      isUnsure,
    };
  }
  const lost = findEarliestFact(
    stillLost(reign).filter(({ kind, former }) => kind === 'loses' && former === leader),
  );
  if (isUnsure) {
    return (
      lost && {
        trigger: 'unknown',
        says: `${lost.node} lost its leader at ${formatTimeOrLine(lost)}.`,
        at: lost,
        isUnsure,
      }
    );
  }
  const asked = facts.find(({ was, detail }) => was === term && detail === 'MsgVote');
  const says = asked
    ? `${asked.other} stood for election in term ${asked.term}. These logs don't show what made it do so.`
    : `These logs don't show why ${leader} stopped leading.`;
  return { trigger: 'unknown', says: [says, ...later].join(' '), at: lost, isNoticed: true };
}

/** The line that shows a transfer, unless that transfer came to nothing and the leader stayed. */
function transferIn(
  { leader, term, facts }: LoggedLeadership,
  next: LoggedLeadership | undefined,
): ServerLogFact | undefined {
  const own = facts.filter((each) => each.term === term);
  const asked = own.findLast(({ kind, node }) => kind === 'transfers' && node === leader);
  const taken = own.findLast(({ kind }) => kind === 'takes over');
  if (taken) return asked?.other === taken.node ? asked : taken;
  if (!asked || own.some(({ kind, node }) => kind === 'campaigns' && node === asked.other)) {
    return undefined;
  }
  const answer =
    facts.find(
      ({ was, other, detail }) => was === term && other === asked.other && detail === 'MsgVote',
    ) ?? (next?.leader === asked.other && next?.term === term + 1 ? next.start : undefined);
  return answer && !(msBetween(asked.time, answer.time) > maxTransferMs) ? asked : undefined;
}

/** What members say after they last followed the leader. With Pre-Vote, a member can time out and come back in the same term. */
function stillLost({ term, facts }: LoggedLeadership): ServerLogFact[] {
  const back = new Map<string, number>();
  facts.forEach((each, index) => {
    if (each.kind === 'follows' && each.term === term) back.set(each.node, index);
  });
  return facts.filter(({ node }, index) => index > (back.get(node) ?? -1));
}

/** The timeout that began the election of the next leader. */
function timeoutIn(
  reign: LoggedLeadership,
  next: LoggedLeadership | undefined,
): ServerLogFact | undefined {
  const { leader, term, start } = reign;
  const timeouts = stillLost(reign).filter(
    (each) =>
      each.kind === 'campaigns' &&
      each.term === term &&
      each.node !== leader &&
      !(msBetween(start?.time, each.time) < 0),
  );
  // A member that is cut off times out long before the others, and that ends no leadership.
  const involved = timeouts.filter(
    ({ node }) => node === next?.leader || next?.voters.includes(node),
  );
  const isOutsider = involved.length === 0 && next?.start?.kind === 'leads';
  return isOutsider ? undefined : findEarliestFact(involved.length > 0 ? involved : timeouts);
}

/** The library lists voters in decimal. */
function lacks({ detail = '' }: ServerLogFact, member: string): boolean {
  const voters = detail.match(/\d+/g)?.map((each) => BigInt(each).toString(16));
  return voters !== undefined && !voters.includes(member);
}
