// Finds members that start elections in vain. With Pre-Vote, that changes no term, so the list of
// leaders cannot show it. The input is "facts": recognized log lines, each with its writer
// (`node`), the member that it is about (`other`), and a `kind` (see phrases.ts).

import { compareTimes, msBetween, formatApproximateDuration } from '../times.ts';
import type { ServerLogFact } from './facts.ts';
import { formatTimeOrLine } from './facts.ts';

interface Election {
  readonly start: ServerLogFact;
  readonly asked: Set<string>;
  /** Who said yes or no. A candidate also logs its own vote. */
  readonly answered: Set<string>;
  readonly rejected: Set<string>;
  /** The line in which it becomes a follower again. */
  gaveUp?: ServerLogFact;
  /** The leader that it gave up on. A member that has just started has none. */
  lost?: string | undefined;
}

/** The elections that a member starts in a row, without a leader in between. */
export interface FailedCampaign {
  readonly first: ServerLogFact;
  readonly last: ServerLogFact;
  /** The line in which it leads, follows, or stops; undefined if its log ends first. */
  readonly end: ServerLogFact | undefined;
  /** Who rejected it in the last election, and the line in which it gave that one up. */
  readonly rejected: readonly string[];
  readonly gaveUp: ServerLogFact | undefined;
  /** How many elections are known to have failed. */
  readonly failed: number;
  /** True if it went back to the leader that it had lost, in the same term. */
  readonly isBack: boolean;
  /** Set if its log shows that no majority answered in any of them. */
  readonly minority: { readonly answers: number; readonly voters: number } | undefined;
}

export function findFailedCampaigns(facts: readonly ServerLogFact[]): FailedCampaign[] {
  const electionsByMember = new Map<string, Election[]>();
  const campaigns: FailedCampaign[] = [];
  const endCampaign = (node: string, end?: ServerLogFact) => {
    const campaign = summarizeElections(electionsByMember.get(node) ?? [], end);
    if (campaign) campaigns.push(campaign);
    electionsByMember.delete(node);
  };

  for (const fact of facts) {
    const { kind, node } = fact;
    const elections = electionsByMember.get(node) ?? [];
    if (kind === 'campaigns') {
      elections.push({ start: fact, asked: new Set(), answered: new Set(), rejected: new Set() });
      electionsByMember.set(node, elections);
    }
    const election = elections.at(-1);
    if (election) updateElection(election, fact);
    if (['leads', 'follows', 'starts', 'shuts down'].includes(kind)) endCampaign(node, fact);
  }

  for (const node of electionsByMember.keys()) endCampaign(node);
  return campaigns.sort((a, b) => compareTimes(a.first.time, b.first.time));
}

function updateElection(election: Election, fact: ServerLogFact): void {
  const { kind, other = '' } = fact;
  // An answer has a `detail` only if it is a rejection.
  const isRejection = kind === 'gets answer' && fact.detail !== undefined;
  if (kind === 'loses') election.lost = fact.former;
  if (kind === 'asks') election.asked.add(other);
  if (kind === 'gets vote' || kind === 'gets answer') election.answered.add(other);
  if (isRejection) election.rejected.add(other);
  if (kind === 'follower') election.gaveUp ??= fact;
}

function summarizeElections(
  elections: readonly Election[],
  end: ServerLogFact | undefined,
): FailedCampaign | undefined {
  const firstElection = elections[0];
  const lastElection = elections.at(-1);
  if (!firstElection || !lastElection) return undefined;

  const first = firstElection.start;
  const endsAsFollower = end?.kind === 'follows';
  const isBack = endsAsFollower && end.term === first.term && end.other === firstElection.lost;
  // Losing one election to another candidate is normal.
  if (elections.length === 1 && !isBack) return undefined;

  const rejected = [...lastElection.rejected].sort();
  // A member also logs that it is a follower when it starts, which is not giving up.
  const isRestart = end?.kind === 'starts' && rejected.length === 0;
  const gaveUp = isRestart ? undefined : lastElection.gaveUp;

  // A winner also logs that it follows itself. The last election counts as failed only if the
  // member follows another or gives up, whereas each earlier one failed, since another came next.
  const isWon = end?.kind === 'leads' || (endsAsFollower && end.other === first.node);
  const isLastLost = !isWon && (endsAsFollower || gaveUp !== undefined);
  const failed = isLastLost ? elections : elections.slice(0, -1);
  const minority = findMinority(failed, first.node);
  const last = lastElection.start;
  return { first, last, end, rejected, gaveUp, failed: failed.length, isBack, minority };
}

/** Returns the highest counts, or undefined unless each election provably lacked a majority. */
function findMinority(failed: readonly Election[], candidate: string): FailedCampaign['minority'] {
  let answers = 0;
  let voters = 1;
  for (const { asked, answered } of failed) {
    // Without the candidate's own vote, the log was filtered, and missing answers prove nothing.
    if (!answered.has(candidate)) return undefined;
    // The voters are the members that it asked, and itself.
    const voterCount = asked.size + 1;
    if (answered.size * 2 > voterCount) return undefined;
    answers = Math.max(answers, answered.size);
    voters = Math.max(voters, voterCount);
  }
  return { answers, voters };
}

export function describeFailedCampaign(campaign: FailedCampaign): string {
  const { first, failed, minority } = campaign;
  const elections =
    failed === 1 ? 'an unsuccessful election at' : `${failed} unsuccessful elections, the first at`;
  const answerCount =
    minority?.answers === 1
      ? 'only its own vote'
      : `at most ${minority?.answers} responses per election, including its own`;
  const answers = minority
    ? ` It did not hear from a majority of the ${minority.voters} voters: its log shows ${answerCount}.`
    : '';
  return `${first.node} started ${elections} ${formatTimeOrLine(first)}.${answers} ${describeEnd(campaign)}`;
}

function describeEnd({ first, last, end, rejected, gaveUp, isBack }: FailedCampaign): string {
  const rejecters = rejected.join(' ');
  if (!end && gaveUp) {
    const rejection = rejected.length > 0 ? `, after being rejected by ${rejecters}` : '';
    return `It gave up on the last election at ${formatTimeOrLine(gaveUp)}${rejection}.`;
  }
  if (!end && rejected.length > 0) {
    return `In the next election, at ${formatTimeOrLine(last)}, it was rejected by ${rejecters}, and its log shows nothing further.`;
  }
  if (!end) {
    return `Its log doesn't show how the next election, at ${formatTimeOrLine(last)}, ended.`;
  }

  const ms = msBetween(first.time, end.time);
  // `ms` is NaN if the times can't be compared.
  const isDurationKnown = ms >= 0;
  const after = isDurationKnown
    ? `, after ${formatApproximateDuration(ms, end.time?.isWholeSeconds === true)}`
    : '';
  const when = `at ${formatTimeOrLine(end)}${after}`;
  if (end.kind === 'starts') return `It restarted at ${formatTimeOrLine(end)}.`;
  if (end.kind === 'shuts down') return `It began to shut down ${when}.`;
  if (end.kind === 'leads' || end.other === end.node) return `It won term ${end.term} ${when}.`;
  return `It followed ${end.other}${isBack ? ' again' : ''} in term ${end.term} ${when}.`;
}
