// Counts the elections in a row that nobody wins, and says why as far as the messages show it.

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

/** Each reason in words. If the candidates of a term failed for different ones, the first counts. */
const reasons = {
  late: 'delayed messages',
  lost: 'lost messages',
  split: 'a split vote',
  behind: "a candidate's log that was behind",
  unreachable: 'no majority reachable',
  unknown: 'no reason that the messages show',
};
type Reason = keyof typeof reasons;
const ranks = Object.keys(reasons);

/** A correct cluster has a few split votes or outdated candidates in a row now and then. */
const manyFailures = 6;
/** A reason gets a remedy only if it explains this many. */
const minRepeats = 3;
/** Timeouts that differ by less than this may be one fixed time on a busy machine. */
const jitterMs = 20;
/** A message that is on its way for longer than this was held up by the network. */
const lateMs = 50;
/** After this many later elections, no more is learned about one. */
const maxOpenTerms = 64;

interface Candidacy {
  readonly request: RecordedMessage<ParsedRequestVote>;
  /** The replies that have reached the candidate. */
  readonly replies: Map<NodeId, RecordedMessage<ParsedReply>>;
  /** The voters that have shown a log that is more up-to-date. */
  readonly ahead: Set<NodeId>;
  /** A request or reply that was lost, by voter. */
  readonly lost: Map<NodeId, RecordedMessage>;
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

/** The elections between two leaders, with the first example of each reason. */
interface Series {
  readonly failures: ReadonlyMap<Reason, Failure & { readonly count: number }>;
  readonly winner?: RecordedMessage;
}

const countIn = ({ failures }: Series, only: readonly string[] = ranks) =>
  [...failures.values()].reduce(
    (sum, each) => sum + (only.includes(each.reason) ? each.count : 0),
    0,
  );

/** The failures that the network is not known to have caused. */
const ownIn = (series: Series) => countIn(series, ['split', 'behind', 'unknown']);

const isAhead = (a: IndexAndTerm, b: IndexAndTerm) => (a.term - b.term || a.index - b.index) > 0;

export class FailedElectionDetector {
  private readonly majority: number;
  private readonly open = new Map<number, Election>();
  /** An entry that each node has shown in its latest term. Its log is at least that up-to-date. */
  private readonly shown = new Map<
    NodeId,
    { readonly term: number; readonly last: IndexAndTerm }
  >();
  /** For each node, the times from one of its elections that had no winner to its next. */
  private readonly retries = new Map<NodeId, DurationSamples>();
  private closed: Series = { failures: new Map() };
  private worst: Series = { failures: new Map() };
  /** The elections up to this term are counted. */
  private closedTerm = -Infinity;

  constructor(size: number) {
    this.majority = Math.floor(size / 2) + 1;
  }

  send(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    const led = leaderTermOf(sent);
    if (led !== undefined && led > this.closedTerm) this.elect(sent, led);
    if (hasMessageKind(sent, 'RequestVote')) this.ask(sent);
    if (hasMessageKind(sent, 'AppendEntries')) this.showEntries(sent.from, sent.parsed);
    if (!request || !hasMessageKind(sent, 'Reply')) return;
    if (hasMessageKind(request, 'AppendEntries') && sent.parsed.success) {
      this.showEntries(sent.from, request.parsed);
    }
    if (!hasMessageKind(request, 'RequestVote')) return;
    const theirs = request.parsed.last;
    const own = this.shown.get(sent.from)?.last;
    if (sent.parsed.voteGranted) this.open.get(request.parsed.term)?.votes.set(sent.from, sent.to);
    else if (theirs && own && isAhead(own, theirs)) this.candidacyOf(request)?.ahead.add(sent.from);
  }

  deliver(sent: RecordedMessage, request: RecordedMessage | undefined, ms: number): void {
    const candidacy = this.candidacyOf(request ?? sent);
    if (!candidacy) return;
    if (ms - sent.ms > lateMs) candidacy.late ??= sent;
    if (hasMessageKind(sent, 'Reply')) candidacy.replies.set(sent.from, sent);
  }

  drop(sent: RecordedMessage, request: RecordedMessage | undefined): void {
    this.candidacyOf(request ?? sent)?.lost.set((request ?? sent).to, sent);
  }

  /** If the cluster is down, the elections since its last leader matter, however few they are. */
  advice(isDown: boolean, areTimersSuspect: boolean): SlownessAdvice | undefined {
    // The latest election may still be going on.
    const current = this.seriesBefore(Math.max(...this.open.keys()));
    const isCurrent = (isDown && countIn(current) > 0) || ownIn(current) > ownIn(this.worst);
    const series = isCurrent ? current : this.worst;
    if (ownIn(series) < manyFailures && !(isDown && isCurrent)) return undefined;
    const { winner } = series;
    const failures = [...series.failures.values()].sort((a, b) => b.count - a.count);
    const why = failures.map(({ reason, count }) => `${count} with ${reasons[reason]}`).join(', ');
    const count = countIn(series);
    const remedies: Partial<Record<Reason, string>> = {
      split: this.splitRemedy(series.failures.get('split')?.exhibits[0]?.[0].from),
      ...(areTimersSuspect && { behind: timerRemedy }),
    };
    const main = failures.find((each) => each.count >= minRepeats && each.reason in remedies);
    return {
      topic: 'elections',
      says: winner
        ? `It took ${count + 1} elections until ${winner.from} led term ${winner.parsed.term}. The others had no winner: ${why}.`
        : `${count === 1 ? '1 election' : `${count} elections in a row`} had no winner, and no new leader followed: ${why}.`,
      exhibits: (main ?? failures[0])?.exhibits ?? [],
      remedy: main && ownIn(series) >= manyFailures ? remedies[main.reason] : undefined,
      ...(main?.reason === 'behind' && { lesson: 'timer' }),
    };
  }

  private splitRemedy(node = ''): string {
    const retries = this.retries.get(node) ?? new DurationSamples();
    const [shortMs, longMs] = [retries.quantileMs(0.25), retries.quantileMs(0.75)];
    // Even equal times don't prove a fixed timeout: there may be few of them, or a coarse ticker may round them.
    const advice =
      longMs - shortMs > jitterMs
        ? `The timeouts of ${node} already vary, typically from ${formatRoundedMs(shortMs)} to ${formatRoundedMs(longMs)}. Check that the nodes don't draw the same numbers, as with a fixed seed, that they look at their timers often, and that the range is much wider than a round trip`
        : 'Check that each election gets a new random timeout, from a range that is much wider than a round trip';
    return `Votes split again and again when nodes time out together. ${advice} (§5.2).`;
  }

  private ask(request: RecordedMessage<ParsedRequestVote>): void {
    const { term, last } = request.parsed;
    if (last) this.show(request.from, term, last);
    if (term <= this.closedTerm) return;
    const election: Election = this.open.get(term) ?? { candidacies: new Map(), votes: new Map() };
    this.open.set(term, election);
    if (election.candidacies.has(request.from)) return;
    const previous = this.open.get(term - 1)?.candidacies.get(request.from)?.request;
    const retries = this.retries.get(request.from) ?? new DurationSamples();
    if (previous) retries.add(request.ms - previous.ms);
    this.retries.set(request.from, retries);
    const candidacy = { request, replies: new Map(), ahead: new Set<NodeId>(), lost: new Map() };
    election.candidacies.set(request.from, candidacy);
    election.votes.set(request.from, request.from);
    if (this.open.size <= maxOpenTerms) return;
    this.close(Math.min(...this.open.keys()) + 1);
  }

  private elect(winner: RecordedMessage, term: number): void {
    this.close(term);
    if (ownIn(this.closed) > ownIn(this.worst)) this.worst = { ...this.closed, winner };
    this.closed = { failures: new Map() };
    this.open.delete(term);
    this.closedTerm = term;
  }

  private close(beforeTerm: number): void {
    this.closed = this.seriesBefore(beforeTerm);
    for (const term of this.open.keys()) if (term < beforeTerm) this.open.delete(term);
    this.closedTerm = Math.max(this.closedTerm, beforeTerm - 1);
  }

  private seriesBefore(beforeTerm: number): Series {
    const failures = new Map(this.closed.failures);
    for (const [term, election] of this.open) {
      if (term >= beforeTerm) continue;
      const [failure] = [...election.candidacies.values()]
        .map((candidacy) => this.failureOf(candidacy, election))
        .sort((a, b) => ranks.indexOf(a.reason) - ranks.indexOf(b.reason));
      if (!failure) continue;
      const first = failures.get(failure.reason) ?? { ...failure, count: 0 };
      failures.set(failure.reason, { ...first, count: first.count + 1 });
    }
    return { failures };
  }

  private failureOf(candidacy: Candidacy, { votes }: Election): Failure {
    const { request, replies, ahead, lost, late } = candidacy;
    const candidate = request.from;
    const because = (reason: Reason, ...more: EvidenceItem[]): Failure => ({
      reason,
      exhibits: [[request, `${candidate} asks for votes`], ...more],
    });
    if (late) return because('late', [late, 'this is delayed']);
    const missing = [...lost].filter(([voter]) => !replies.has(voter));
    const [, loss] = missing[0] ?? [];
    const given = [...votes.values()].filter((each) => each === candidate).length;
    if (loss && (given >= this.majority || replies.size + 1 < this.majority)) {
      const isCutOff = missing.every(([, sent]) => sent.from === candidate);
      if (replies.size + missing.length + 1 >= this.majority) {
        return because(isCutOff ? 'unreachable' : 'lost', [loss, 'this is lost']);
      }
    }
    if (given >= this.majority) return because('unknown');
    const refusals = [...replies.values()].filter(({ parsed: says }) => says.voteGranted === false);
    const outdated = refusals.find(({ from }) => ahead.has(from));
    if (outdated) {
      return because('behind', [outdated, `${outdated.from} has shown a more up-to-date log`]);
    }
    const taken = refusals.find(({ from }) => (votes.get(from) ?? candidate) !== candidate);
    if (taken) {
      const chosen = votes.get(taken.from);
      const whom = chosen === taken.from ? 'itself' : chosen;
      return because('split', [taken, `${taken.from} votes for ${whom} in this term`]);
    }
    return because(
      'unknown',
      ...refusals.slice(0, 1).map((no): EvidenceItem => [no, `${no.from} refuses`]),
    );
  }

  private candidacyOf(request: RecordedMessage): Candidacy | undefined {
    if (!hasMessageKind(request, 'RequestVote')) return undefined;
    return this.open.get(request.parsed.term)?.candidacies.get(request.from);
  }

  private showEntries(node: NodeId, says: ParsedAppendEntries): void {
    const last = findLastCarriedEntry(says) ?? says.prev;
    if (last) this.show(node, says.term, last);
  }

  private show(node: NodeId, term: number, last: IndexAndTerm): void {
    const old = this.shown.get(node);
    if (!old || term > old.term || (term === old.term && isAhead(last, old.last))) {
      this.shown.set(node, { term, last });
    }
  }
}

const timerRemedy =
  'It is right to refuse such a candidate (§5.4.1), but a node with a better log must then time out. Check that refusing a vote does not reset the election timer.';
