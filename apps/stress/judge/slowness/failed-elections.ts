// Explains why a cluster needs many elections to get a leader. It follows each election (one for
// each term) through the messages, and gives each election without a winner a reason, such as a
// split vote. The failed elections between two leaders form a series. The advice describes the
// worst series, or the current one if the cluster is down at the end of the run.

import type { NodeId } from '../../../../lib/node/contract.ts';
import type { EvidenceItem } from '../checks.ts';
import type {
  ParsedAppendEntries,
  IndexAndTerm,
  ParsedReply,
  ParsedRequestVote,
  RecordedMessage,
} from '../message.ts';
import { hasMessageKind, findLastCarriedEntry, leaderTermOf } from '../message.ts';
import type { SlownessAdvice } from './advice.ts';
import { DurationSamples, formatRoundedMs } from './advice.ts';

/**
 * The text for each reason. If the candidates of one term failed for different reasons, the reason
 * that is listed first here counts.
 */
const reasons = {
  late: 'delayed messages',
  lost: 'lost messages',
  split: 'a split vote',
  behind: 'a candidate whose log was behind',
  unreachable: 'no reachable majority',
  unknown: 'no cause visible in the messages',
};
type Reason = keyof typeof reasons;
const reasonsByPriority = Object.keys(reasons);

/** A correct cluster has a few split votes or outdated candidates in a row now and then. */
const manyFailures = 6;
/** A reason gets a remedy only if it explains this many failures. */
const minRepeats = 3;
/** Timeouts that differ by less than this may be one fixed time on a busy machine. */
const jitterMs = 20;
/** A message that is on its way for longer than this was held up by the network. */
const lateMs = 50;
/** This bounds memory. Beyond it, the oldest election is counted as it stands. */
const maxOpenTerms = 64;

/** One node's attempt to win one term. */
interface Candidacy {
  readonly request: RecordedMessage<ParsedRequestVote>;
  /** The replies that have reached the candidate. */
  readonly replies: Map<NodeId, RecordedMessage<ParsedReply>>;
  /** The voters that have shown a log that is more up-to-date. */
  readonly ahead: Set<NodeId>;
  /** A request or reply that was lost, by voter. */
  readonly lost: Map<NodeId, RecordedMessage>;
  /** The first request or reply that was delayed. */
  late?: RecordedMessage;
}

interface Election {
  readonly candidacies: Map<NodeId, Candidacy>;
  /** Whom each node has voted for. */
  readonly votes: Map<NodeId, NodeId>;
}

interface Failure {
  readonly reason: Reason;
  readonly exhibits: readonly EvidenceItem[];
}

/** The failed elections between two leaders, with a count and the first example for each reason. */
interface Series {
  readonly failures: ReadonlyMap<Reason, Failure & { readonly count: number }>;
  /** The first message of the leader that ended the series. */
  readonly winner?: RecordedMessage;
}

const countFailures = ({ failures }: Series, only: readonly string[] = reasonsByPriority) =>
  [...failures.values()].reduce(
    (sum, each) => sum + (only.includes(each.reason) ? each.count : 0),
    0,
  );

/** Counts the failures that the network is not known to have caused. */
const countUnexcused = (series: Series) => countFailures(series, ['split', 'behind', 'unknown']);

/** True if a log that ends with `a` is more up-to-date than one that ends with `b` (§5.4.1). */
const isAhead = (a: IndexAndTerm, b: IndexAndTerm) =>
  a.term === b.term ? a.index > b.index : a.term > b.term;

export class FailedElectionDetector {
  private readonly majority: number;
  /** The elections that are not counted yet, by term. */
  private readonly openElections = new Map<number, Election>();
  /** An entry that each node has shown in its latest term. Its log is at least that up-to-date. */
  private readonly knownEntries = new Map<
    NodeId,
    { readonly term: number; readonly last: IndexAndTerm }
  >();
  /** For each node, the times from one of its elections that had no winner to its next. */
  private readonly retries = new Map<NodeId, DurationSamples>();
  /** The failures that have been counted since the last leader. */
  private closedSeries: Series = { failures: new Map() };
  private worstSeries: Series = { failures: new Map() };
  /** The elections up to this term are counted. */
  private closedTerm = -Infinity;

  constructor(size: number) {
    this.majority = Math.floor(size / 2) + 1;
  }

  /** In each method, `request` is the one that the message answers, if that is certain. */
  send(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const leaderTerm = leaderTermOf(sent);
    if (leaderTerm !== undefined && leaderTerm > this.closedTerm) {
      this.recordWinner(sent, leaderTerm);
    }
    if (hasMessageKind(sent, 'RequestVote')) this.recordCandidacy(sent);
    if (hasMessageKind(sent, 'AppendEntries')) this.noteEntries(sent.from, sent.parsed);

    if (!request || !hasMessageKind(sent, 'Reply')) return;
    if (hasMessageKind(request, 'AppendEntries') && sent.parsed.success) {
      this.noteEntries(sent.from, request.parsed);
    }
    if (hasMessageKind(request, 'RequestVote')) this.recordVote(sent, request);
  }

  deliver(sent: RecordedMessage, request: RecordedMessage | undefined, ms: number): void {
    const candidacy = this.findCandidacy(request ?? sent);
    if (!candidacy) return;
    if (ms - sent.ms > lateMs) candidacy.late ??= sent;
    if (hasMessageKind(sent, 'Reply')) candidacy.replies.set(sent.from, sent);
  }

  drop(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const voteRequest = request ?? sent;
    this.findCandidacy(voteRequest)?.lost.set(voteRequest.to, sent);
  }

  /**
   * `isDown` means that the cluster did not serve at the end. `areTimersSuspect` means that nodes
   * seem to reset their election timers when they refuse a vote (see held-timers.ts).
   */
  advice(isDown: boolean, areTimersSuspect: boolean): SlownessAdvice | undefined {
    const series = this.chooseSeries(isDown);
    if (!series) return undefined;

    // The first exhibit of a failure is the candidate's request for votes.
    const [splitRequest] = series.failures.get('split')?.exhibits[0] ?? [];
    const splitCandidate = splitRequest?.from;
    const remedies: Partial<Record<Reason, string>> = {
      split: this.describeSplitRemedy(splitCandidate),
    };
    if (areTimersSuspect) remedies.behind = timerRemedy;

    // The main reason is the most frequent one that has a remedy.
    const failures = [...series.failures.values()].sort((a, b) => b.count - a.count);
    const main = failures.find((each) => each.count >= minRepeats && each.reason in remedies);
    const example = main ?? failures[0];
    const tally = failures
      .map(({ reason, count }) => `${count} with ${reasons[reason]}`)
      .join(', ');
    return {
      topic: 'elections',
      says: describeSeries(series, tally),
      exhibits: example?.exhibits ?? [],
      remedy: main && countUnexcused(series) >= manyFailures ? remedies[main.reason] : undefined,
      ...(main?.reason === 'behind' && { lesson: 'timer' }),
    };
  }

  /** Returns the series that deserves advice, if any does. */
  private chooseSeries(isDown: boolean): Series | undefined {
    // The latest election is left out, because it may still be going on.
    const current = this.buildSeriesBefore(Math.max(...this.openElections.keys()));

    // If the cluster is down, the elections since its last leader matter, however few they are.
    if (isDown && countFailures(current) > 0) return current;

    const isCurrentWorse = countUnexcused(current) > countUnexcused(this.worstSeries);
    const worst = isCurrentWorse ? current : this.worstSeries;
    return countUnexcused(worst) < manyFailures ? undefined : worst;
  }

  private recordVote(
    reply: RecordedMessage<ParsedReply>,
    request: RecordedMessage<ParsedRequestVote>,
  ): void {
    const { from: voter, to: candidate } = reply;
    if (reply.parsed.voteGranted) {
      this.openElections.get(request.parsed.term)?.votes.set(voter, candidate);
      return;
    }

    const candidateLast = request.parsed.last;
    const voterLast = this.knownEntries.get(voter)?.last;
    if (candidateLast && voterLast && isAhead(voterLast, candidateLast)) {
      this.findCandidacy(request)?.ahead.add(voter);
    }
  }

  private describeSplitRemedy(node = ''): string {
    const retries = this.retries.get(node) ?? new DurationSamples();
    const [shortMs, longMs] = [retries.quantileMs(0.25), retries.quantileMs(0.75)];

    // Even equal times don't prove a fixed timeout: there may be few of them, or a coarse ticker
    // may round them.
    const advice =
      longMs - shortMs > jitterMs
        ? `${node}'s election timeouts already vary, typically from ${formatRoundedMs(shortMs)} to ${formatRoundedMs(longMs)}. Make sure that the nodes don't all draw the same random numbers, as they would with a fixed seed. Also make sure that they check their timers often, and that the range of timeouts is much wider than a round trip`
        : 'Check that each election gets a new random timeout, from a range that is much wider than a round trip';
    return `Repeated split votes happen when nodes time out at the same time. ${advice} (§5.2).`;
  }

  private recordCandidacy(request: RecordedMessage<ParsedRequestVote>): void {
    const { term, last } = request.parsed;
    if (last) this.noteEntry(request.from, term, last);
    if (term <= this.closedTerm) return;

    const election: Election = this.openElections.get(term) ?? {
      candidacies: new Map(),
      votes: new Map(),
    };
    this.openElections.set(term, election);
    if (election.candidacies.has(request.from)) return;

    const previous = this.openElections.get(term - 1)?.candidacies.get(request.from)?.request;
    const retries = this.retries.get(request.from) ?? new DurationSamples();
    if (previous) retries.add(request.ms - previous.ms);
    this.retries.set(request.from, retries);

    const candidacy = { request, replies: new Map(), ahead: new Set<NodeId>(), lost: new Map() };
    election.candidacies.set(request.from, candidacy);
    election.votes.set(request.from, request.from);

    if (this.openElections.size <= maxOpenTerms) return;
    const oldestTerm = Math.min(...this.openElections.keys());
    this.close(oldestTerm + 1);
  }

  private recordWinner(winner: RecordedMessage, term: number): void {
    this.close(term);
    if (countUnexcused(this.closedSeries) > countUnexcused(this.worstSeries)) {
      this.worstSeries = { ...this.closedSeries, winner };
    }
    this.closedSeries = { failures: new Map() };
    this.openElections.delete(term);
    this.closedTerm = term;
  }

  /** Moves the open elections before a term into `closedSeries`. */
  private close(beforeTerm: number): void {
    this.closedSeries = this.buildSeriesBefore(beforeTerm);
    for (const term of this.openElections.keys()) {
      if (term < beforeTerm) this.openElections.delete(term);
    }
    this.closedTerm = Math.max(this.closedTerm, beforeTerm - 1);
  }

  /** Returns `closedSeries` plus the open elections before a term, which count as failed. */
  private buildSeriesBefore(beforeTerm: number): Series {
    const failures = new Map(this.closedSeries.failures);
    for (const [term, election] of this.openElections) {
      if (term >= beforeTerm) continue;
      const [failure] = [...election.candidacies.values()]
        .map((candidacy) => this.explainFailure(candidacy, election))
        .sort((a, b) => reasonsByPriority.indexOf(a.reason) - reasonsByPriority.indexOf(b.reason));
      if (!failure) continue;

      const first = failures.get(failure.reason) ?? { ...failure, count: 0 };
      failures.set(failure.reason, { ...first, count: first.count + 1 });
    }
    return { failures };
  }

  private explainFailure(candidacy: Candidacy, { votes }: Election): Failure {
    const { request, replies, ahead, lost, late } = candidacy;
    const candidate = request.from;
    const because = (reason: Reason, ...more: EvidenceItem[]): Failure => ({
      reason,
      exhibits: [[request, `${candidate} asks for votes`], ...more],
    });

    if (late) return because('late', [late, 'this is delayed']);

    // Losses are to blame if the candidate had enough votes or heard from too few nodes, and the
    // lost messages would have completed a majority of replies. The `+ 1` is the candidate itself.
    const votesGranted = [...votes.values()].filter((each) => each === candidate).length;
    const hasEnoughVotes = votesGranted >= this.majority;
    const heardTooFew = replies.size + 1 < this.majority;
    const losses = [...lost].filter(([voter]) => !replies.has(voter)).map(([, sent]) => sent);
    const lossesCompleteMajority = replies.size + 1 + losses.length >= this.majority;
    const [firstLoss] = losses;
    if (firstLoss && lossesCompleteMajority && (hasEnoughVotes || heardTooFew)) {
      const areOnlyRequestsLost = losses.every((sent) => sent.from === candidate);
      return because(areOnlyRequestsLost ? 'unreachable' : 'lost', [firstLoss, 'this is lost']);
    }
    if (hasEnoughVotes) return because('unknown');

    const refusals = [...replies.values()].filter(({ parsed }) => parsed.voteGranted === false);
    const outdated = refusals.find(({ from }) => ahead.has(from));
    if (outdated) {
      return because('behind', [outdated, `${outdated.from} has shown a more up-to-date log`]);
    }

    const rivalVote = refusals.find(({ from }) => votes.has(from) && votes.get(from) !== candidate);
    if (rivalVote) {
      const chosen = votes.get(rivalVote.from);
      const whom = chosen === rivalVote.from ? 'itself' : chosen;
      return because('split', [rivalVote, `${rivalVote.from} votes for ${whom} in this term`]);
    }

    const [refusal] = refusals;
    return refusal ? because('unknown', [refusal, `${refusal.from} refuses`]) : because('unknown');
  }

  private findCandidacy(request: RecordedMessage): Candidacy | undefined {
    if (!hasMessageKind(request, 'RequestVote')) return undefined;
    return this.openElections.get(request.parsed.term)?.candidacies.get(request.from);
  }

  private noteEntries(node: NodeId, parsed: ParsedAppendEntries): void {
    const last = findLastCarriedEntry(parsed) ?? parsed.prev;
    if (last) this.noteEntry(node, parsed.term, last);
  }

  /** Notes that a node had the entry `last` in its log during `term`. */
  private noteEntry(node: NodeId, term: number, last: IndexAndTerm): void {
    const old = this.knownEntries.get(node);
    if (!old || term > old.term || (term === old.term && isAhead(last, old.last))) {
      this.knownEntries.set(node, { term, last });
    }
  }
}

function describeSeries(series: Series, tally: string): string {
  const { winner } = series;
  const count = countFailures(series);
  if (winner) {
    return `It took ${count + 1} elections for ${winner.from} to become the leader of term ${winner.parsed.term}. The earlier elections had no winner: ${tally}.`;
  }
  const elections = count === 1 ? '1 election' : `${count} elections in a row`;
  return `${elections} had no winner, and no new leader followed: ${tally}.`;
}

const timerRemedy =
  'Refusing to vote for a candidate whose log is behind is correct (§5.4.1), but a node with a more up-to-date log must then time out and start its own election. Check that refusing a vote does not reset the election timer.';
