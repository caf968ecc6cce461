// Finds members that start elections in vain. With Pre-Vote, that changes no term, so the list of leaders can't show it.

import { msBetween, formatApproximateDuration } from '../times.ts';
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

/** To lose one election to another candidate is normal, so that is left out. */
export function findFailedCampaigns(facts: readonly ServerLogFact[]): FailedCampaign[] {
  const running = new Map<string, Election[]>();
  const campaigns: FailedCampaign[] = [];
  const close = (node: string, end?: ServerLogFact) => {
    const campaign = campaignOf(running.get(node) ?? [], end);
    if (campaign) campaigns.push(campaign);
    running.delete(node);
  };
  for (const fact of facts) {
    const { kind, node, other = '' } = fact;
    const elections = running.get(node) ?? [];
    if (kind === 'campaigns') {
      elections.push({ start: fact, asked: new Set(), answered: new Set(), rejected: new Set() });
      running.set(node, elections);
    }
    const election = elections.at(-1);
    if (kind === 'loses' && election) election.lost = fact.former;
    if (kind === 'asks') election?.asked.add(other);
    if (kind === 'gets vote' || kind === 'gets answer') election?.answered.add(other);
    if (kind === 'gets answer' && fact.detail !== undefined) election?.rejected.add(other);
    if (kind === 'follower' && election) election.gaveUp ??= fact;
    if (['leads', 'follows', 'starts', 'shuts down'].includes(kind)) close(node, fact);
  }
  for (const node of running.keys()) close(node);
  return campaigns.sort((a, b) => msBetween(b.first.time, a.first.time) || 0);
}

function campaignOf(
  elections: readonly Election[],
  end: ServerLogFact | undefined,
): FailedCampaign | undefined {
  const first = elections[0]?.start;
  const last = elections.at(-1)?.start;
  if (!first || !last) return undefined;
  const isBack =
    end?.kind === 'follows' && end.term === first.term && end.other === elections[0]?.lost;
  if (elections.length === 1 && !isBack) return undefined;
  const rejected = [...(elections.at(-1)?.rejected ?? [])].sort();
  // A member also logs that it is a follower when it starts.
  const isRestart = end?.kind === 'starts' && rejected.length === 0;
  const gaveUp = isRestart ? undefined : elections.at(-1)?.gaveUp;
  const isWon = end?.kind === 'leads' || (end?.kind === 'follows' && end.other === first.node);
  const isLastLost = !isWon && (end?.kind === 'follows' || gaveUp !== undefined);
  const failed = isLastLost ? elections : elections.slice(0, -1);
  // Without its own vote and its requests, the log was filtered, and missing answers prove nothing.
  const isMinority = failed.every(
    ({ asked, answered }) => answered.has(first.node) && answered.size * 2 <= asked.size + 1,
  );
  const most = (size: (each: Election) => number) =>
    failed.reduce((best, each) => Math.max(best, size(each)), 0);
  const minority = isMinority
    ? {
        answers: most(({ answered }) => answered.size),
        voters: most(({ asked }) => asked.size) + 1,
      }
    : undefined;
  return { first, last, end, rejected, gaveUp, failed: failed.length, isBack, minority };
}

export function describeFailedCampaign(campaign: FailedCampaign): string {
  const { first, failed, minority } = campaign;
  const elections = failed === 1 ? 'an election in vain at' : `${failed} elections in vain from`;
  const who =
    minority?.answers === 1
      ? 'only its own vote'
      : `at most ${minority?.answers} answers, with its own`;
  const answers = minority
    ? ` No majority of the ${minority.voters} voters answered: its log has ${who}.`
    : '';
  return `${first.node} started ${elections} ${formatTimeOrLine(first)}.${answers} ${sayEnd(campaign)}`;
}

function sayEnd({ first, last, end, rejected, gaveUp, isBack }: FailedCampaign): string {
  const by = rejected.join(' ');
  if (!end && gaveUp) {
    return `It gave up the last one at ${formatTimeOrLine(gaveUp)}${by && `, rejected by ${by}`}.`;
  }
  if (!end && by) {
    return `In the next one, at ${formatTimeOrLine(last)}, it was rejected by ${by}, and its log shows no more.`;
  }
  if (!end) return `Its log doesn't show how the next one, at ${formatTimeOrLine(last)}, ended.`;
  const ms = msBetween(first.time, end.time);
  const after =
    ms >= 0 ? `, after ${formatApproximateDuration(ms, end.time?.isWholeSeconds === true)}` : '';
  const when = `at ${formatTimeOrLine(end)}${after}`;
  if (end.kind === 'starts') return `It started again at ${formatTimeOrLine(end)}.`;
  if (end.kind === 'shuts down') return `It began to shut down ${when}.`;
  if (end.kind === 'leads' || end.other === end.node) return `It won term ${end.term} ${when}.`;
  return `It followed ${end.other}${isBack ? ' again' : ''} in term ${end.term} ${when}.`;
}
