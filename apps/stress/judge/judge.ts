// The first file to read in this folder. `stress` acts as the network of a Raft program whose state
// it cannot see, and records every message and fault. StressJudge takes that recording event by
// event, hands each event to the checkers, and keeps the first *proof*: a few messages that
// together show a bug. A *lab* is a student's Go code for MIT 6.5840.
//
// Read the rest in this order:
// 1. recording.ts defines the events, and checks.ts the checks and their proofs.
// 2. names.ts, fields.ts, and message.ts translate a program's JSON into the terms of Figure 2.
// 3. reply-matcher.ts pairs replies with requests, and numbering.ts learns how the log is indexed.
// 4. elections.ts, leader-logs.ts, follower-logs.ts, commits.ts, and snapshot-tails.ts check Raft.
// 5. applies.ts, history.ts, and progress.ts check what services and clients get.
// 6. proof-context/ adds background to a proof, and slowness/ explains a slow or stuck cluster.

import type { NodeId } from '../../../lib/node/contract.ts';
import { ApplyChecker } from './applies.ts';
import { ProofContext } from './proof-context/proof-context.ts';
import type { StoredPrefix } from './commits.ts';
import { CommitChecker } from './commits.ts';
import { buildCrashProof } from './crashes.ts';
import { ElectionChecker } from './elections.ts';
import { ElectionsOnlyDetector } from './elections-only.ts';
import type { ReceivedRequest } from './reply-matcher.ts';
import { ReplyMatcher } from './reply-matcher.ts';
import { FieldFinder } from './fields.ts';
import { FollowerLogChecker } from './follower-logs.ts';
import { ClientHistory } from './history.ts';
import { LeaderLogChecker } from './leader-logs.ts';
import type { ParsedMessage, RecordedMessage } from './message.ts';
import { hasMessageKind, parseRaftMessage, buildRecordedMessage, leaderTermOf } from './message.ts';
import type { NameMapping } from './names.ts';
import { parseNameMapping } from './names.ts';
import { LogNumbering } from './numbering.ts';
import { ProgressChecker } from './progress.ts';
import type { MessageBody, EndEvent, RecordingHeader, TimedEvent } from './recording.ts';
import { isFaultEvent } from './recording.ts';
import { SlownessAnalyzer } from './slowness/slowness.ts';
import { SnapshotTailChecker } from './snapshot-tails.ts';
import type { Proof } from './checks.ts';
import { MessageCoverage } from './message-coverage.ts';

/** A message of which the network still holds at least one copy. */
export interface UndeliveredMessage {
  readonly sent: RecordedMessage;
  /** The request that it answers, if that is certain. */
  readonly request?: RecordedMessage | undefined;
  /** Present unless the message goes from one node to another, as in an answer to a client. */
  readonly body?: MessageBody;
  /** How much of the receiver's log the sender may have had, if the receiver has been a leader. */
  readonly stored?: StoredPrefix | undefined;
  copies: number;
}

export interface StressFinding extends Proof {
  /** The line of the recording that completes the proof. */
  readonly line: number;
  readonly ms: number;
  /**
   * When the node that broke its promise restarted, if it did so between the messages of the proof.
   */
  readonly restartMs?: number | undefined;
}

/** A suspicious message that is older than this is not blamed for a client's wrong answer. */
const maxCauseAgeMs = 10_000;

export class StressJudge {
  readonly header: RecordingHeader;
  readonly elections: ElectionChecker;
  readonly electionsOnly: ElectionsOnlyDetector;
  readonly commits: CommitChecker;
  readonly progress: ProgressChecker;
  readonly slowness: SlownessAnalyzer;
  readonly applies = new ApplyChecker();
  readonly history = new ClientHistory();
  readonly messageCoverage = new MessageCoverage();
  /** The key is the line of the recording on which the message was sent. */
  readonly inFlight = new Map<number, UndeliveredMessage>();
  /** How often each kind of fault has happened. */
  readonly faults = new Map<TimedEvent['type'], number>();
  finding: StressFinding | undefined;
  ending: EndEvent | undefined;
  /**
   * The judges of all Raft groups, if the run has several. groups.ts fills this in for the judge
   * whose result is shown.
   */
  groups: readonly StressJudge[] = [];
  /** The number of messages between nodes, up to the finding. */
  messages = 0;
  /** The time of the latest event, up to the finding. */
  ms = 0;
  private readonly nodes: ReadonlySet<string>;
  readonly finder: FieldFinder;
  readonly numbering = new LogNumbering();
  private readonly replyMatcher = new ReplyMatcher(({ request }) =>
    this.followers.mayHaveAccepted(request),
  );
  private readonly leaders: LeaderLogChecker;
  private readonly followers: FollowerLogChecker;
  private readonly tails = new SnapshotTailChecker(this.numbering);
  private readonly proofContext: ProofContext;
  /** The latest term that each node has led. */
  private readonly latestLedTerms = new Map<NodeId, number>();
  private readonly restarts = new Map<NodeId, { readonly line: number; readonly ms: number }>();

  constructor(header: RecordingHeader, names: NameMapping = parseNameMapping(header.names)) {
    const { nodes } = header;
    this.header = header;
    this.nodes = new Set(nodes);
    this.finder = new FieldFinder(names);
    this.proofContext = new ProofContext(this.finder);
    this.elections = new ElectionChecker(nodes.length);
    this.electionsOnly = new ElectionsOnlyDetector(header);
    this.leaders = new LeaderLogChecker(this.numbering, this.elections);
    this.followers = new FollowerLogChecker(this.numbering, this.leaders, this.replyMatcher);
    this.commits = new CommitChecker(nodes.length, this.numbering, this.elections, this.leaders);
    this.slowness = new SlownessAnalyzer(header);
    this.progress = new ProgressChecker(this.elections);
  }

  /**
   * Takes the next event. After a finding, messages are still parsed and tracked in `inFlight`, but
   * nothing more is judged, because the checkers' knowledge may be contradictory.
   */
  see(event: TimedEvent, line: number): void {
    if (event.type === 'end') this.ending = event;
    const proof = this.judge(event, line);
    if (this.finding) return;
    this.ms = event.ms;
    if (!proof) return;

    // If we have never read a field that the check needs, the check may have mistaken something
    // that we don't understand for something that is missing.
    if (this.messageCoverage.listMissingFeatures(proof.rule).length > 0) return;

    // A proof of a broken promise keeps its own order: first the promise, then the breach.
    const exhibits = proof.promiser
      ? [...proof.exhibits]
      : proof.exhibits.toSorted(([a], [b]) => a.line - b.line);
    this.finding = {
      ...this.proofContext.addTo({ ...proof, exhibits }),
      line,
      ms: event.ms,
      restartMs: this.findRestartMsAfterPromise(proof),
    };
  }

  private findRestartMsAfterPromise({ promiser, exhibits }: Proof): number | undefined {
    if (promiser === undefined) return undefined;
    const restart = this.restarts.get(promiser);
    if (!restart) return undefined;
    const isAfterPromise = exhibits.some(
      ([sent]) => sent.from === promiser && sent.line < restart.line,
    );
    return isAfterPromise ? restart.ms : undefined;
  }

  // oxlint-disable-next-line complexity -- A flat switch with a case for each type of event.
  private judge(event: TimedEvent, line: number): Proof | undefined {
    const { type, ms } = event;
    if ((isFaultEvent(event) || type === 'copy' || type === 'drop') && !this.finding) {
      this.faults.set(type, (this.faults.get(type) ?? 0) + 1);
    }

    switch (type) {
      case 'send':
        return this.send(event, line);
      case 'copy':
      case 'deliver':
      case 'drop':
        return this.trackCopy(event, line);
      case 'boot':
      case 'apply':
      case 'install':
      case 'compact':
        this.proofContext.report(event, line);
        this.slowness.report(event, line);
        this.tails.report(event, line);
        return this.finding ? undefined : this.applies.see({ ...event, line });
      case 'end':
        return this.judgeEnding(event, ms);
      case 'assign':
        this.proofContext.report(event, line);
        break;
      case 'give-up':
        this.history.giveUp(event.sent);
        break;
      case 'calm':
        this.progress.calm(ms);
        break;
      case 'kill':
        this.kill(event.node);
        break;
      case 'restart':
        this.restarts.set(event.node, { line, ms });
        this.slowness.interrupt(event.node);
        break;
      case 'pause':
      case 'resume':
        this.slowness.interrupt(event.node);
        break;
      case 'group':
      case 'stderr':
      case 'partition':
      case 'heal':
        break;
      default:
        return type satisfies never;
    }
    return undefined;
  }

  private judgeEnding(ending: EndEvent, ms: number): Proof | undefined {
    // A livelock comes first, because it says more than the outage that it causes.
    const livelockProof = this.slowness.end(ending, ms);
    if (livelockProof) return livelockProof;

    const isClusterDown = ending.reason === 'no-service';
    return isClusterDown ? this.progress.judge(ms) : buildCrashProof(ending, this.header);
  }

  private kill(node: NodeId): void {
    const { replyMatcher, elections, followers, progress, applies, tails } = this;
    this.slowness.interrupt(node);
    for (const checker of [replyMatcher, elections, followers, progress, applies, tails]) {
      checker.kill(node);
    }
  }

  /** Handles the network's duplicating, dropping, or delivering one copy of a message. */
  private trackCopy(event: Extract<TimedEvent, { sent: number }>, line: number): Proof | undefined {
    const { type } = event;
    const undelivered = this.inFlight.get(event.sent);
    if (!undelivered) return undefined;
    undelivered.copies += type === 'copy' ? 1 : -1;
    if (undelivered.copies === 0) this.inFlight.delete(event.sent);

    if (type === 'drop') this.slowness.drop(undelivered.sent, undelivered.request);
    if (type !== 'deliver' || this.finding) return undefined;
    const livelockProof = this.slowness.deliver(
      undelivered.sent,
      undelivered.request,
      line,
      event.ms,
    );
    return this.deliver(undelivered, line) ?? livelockProof;
  }

  private send(event: TimedEvent & { readonly type: 'send' }, line: number): Proof | undefined {
    const { from, to, body } = event;
    const isBetweenNodes = this.nodes.has(from) && this.nodes.has(to) && from !== to;
    if (!isBetweenNodes) {
      const sent = buildRecordedMessage(event, line);
      this.inFlight.set(line, { sent, body, copies: 1 });
      const isClientRequest = !this.nodes.has(from) && body.type !== 'init';
      if (isClientRequest) this.history.request(sent, body);
      return undefined;
    }

    const fields = this.finder.findFields(body);
    const parsed = parseRaftMessage(body, fields, this.finder);
    if (parsed.kind === 'RequestVote' || parsed.kind === 'AppendEntries') {
      this.numbering.see(parsed);
    }
    const sent = buildRecordedMessage(event, line, fields.type, this.hideShiftedEntries(parsed));

    const received = hasMessageKind(sent, 'Reply') ? this.replyMatcher.answer(sent) : undefined;
    const request = received?.request;
    const proof = this.finding ? undefined : this.judgeMessage(sent, received);
    this.inFlight.set(line, { sent, request, stored: this.estimateStoredPrefix(sent), copies: 1 });
    if (this.finding) return undefined;

    this.messages++;
    if (received && hasMessageKind(sent, 'Reply')) this.tails.answer(received, sent);
    this.proofContext.send(sent, event, request);
    this.electionsOnly.send(sent, body);
    this.progress.send(sent);
    this.slowness.send(sent, request, body);
    this.messageCoverage.see(sent, fields, request);
    return proof;
  }

  private estimateStoredPrefix({ from, to }: RecordedMessage): StoredPrefix | undefined {
    const term = this.latestLedTerms.get(to);
    if (term === undefined) return undefined;
    return { term, upTo: this.followers.mayStore(from, term) };
  }

  /**
   * If a program repeats the previous entry among its entries, they are not at the indexes that we
   * computed, so they count as unreadable.
   */
  private hideShiftedEntries(parsed: ParsedMessage): ParsedMessage {
    const isShifted =
      parsed.kind === 'AppendEntries' && parsed.count > 0 && this.numbering.repeatsPrevious;
    return isShifted ? { ...parsed, termRanges: undefined, commands: [] } : parsed;
  }

  /** `received` is the request that the message answers, if that is certain. */
  private judgeMessage(
    sent: RecordedMessage,
    received: ReceivedRequest | undefined,
  ): Proof | undefined {
    if (!received || !hasMessageKind(sent, 'Reply')) return this.judgeRequest(sent);
    return this.elections.answer(received, sent) ?? this.followers.answer(received, sent);
  }

  private judgeRequest(sent: RecordedMessage): Proof | undefined {
    const term = leaderTermOf(sent);
    if (term !== undefined) {
      this.latestLedTerms.set(
        sent.from,
        Math.max(term, this.latestLedTerms.get(sent.from) ?? term),
      );
    }

    const proof = this.elections.send(sent) ?? this.followers.send(sent);
    if (hasMessageKind(sent, 'RequestVote')) return this.tails.send(sent) ?? proof;
    if (proof || !hasMessageKind(sent, 'AppendEntries')) return proof;

    const isDeposed = this.followers.heardTerm(sent.from) > sent.parsed.term;
    return this.leaders.send(sent) ?? this.commits.send(sent, isDeposed);
  }

  private deliver(
    { sent, request, body, stored }: UndeliveredMessage,
    line: number,
  ): Proof | undefined {
    // Only messages that are not between two nodes keep their body, and only answers matter here.
    if (body) {
      if (this.nodes.has(sent.to)) return undefined;
      this.progress.answer(sent, body);
      const proof = this.history.answer(sent, body, line);
      return proof && this.addLikelyCause(proof, sent.ms);
    }

    // A request waits for its reply, which shows whether it was accepted. Other messages get no
    // reply that we can pair, so any entries in them may have been stored.
    const { kind } = sent.parsed;
    if (kind === 'Reply' || kind === 'Unknown') this.followers.mayHaveAccepted(sent);
    else if (kind !== 'Client') this.replyMatcher.deliver(sent, line);
    if (hasMessageKind(sent, 'Unknown')) this.replyMatcher.deliverUnread(sent);

    this.elections.deliver(sent, request);
    this.followers.deliver(sent);
    this.proofContext.deliver(sent);
    if (hasMessageKind(sent, 'AppendEntries')) this.applies.deliver(sent);
    if (hasMessageKind(sent, 'InstallSnapshot')) this.tails.deliver(sent);
    if (stored) this.commits.deliver(sent, stored);
    return undefined;
  }

  /**
   * A client's wrong answer proves that there is a bug, but a follower's recent suspicious reply
   * may explain it better. The heading (`wrong`) still states only what is proven.
   */
  private addLikelyCause(wrongAnswer: Proof, ms: number): Proof {
    const cause = [...this.nodes]
      .flatMap((node) => this.followers.suspicionOf(node) ?? [])
      .find(({ exhibits }) => exhibits.some(([sent]) => sent.ms > ms - maxCauseAgeMs));
    if (!cause) return wrongAnswer;
    const exhibits = [...cause.exhibits, ...wrongAnswer.exhibits];
    const says = `${cause.says} Later, ${wrongAnswer.says}`;
    return { ...cause, wrong: wrongAnswer.rule.wrong, says, exhibits };
  }
}
