// Judges a stress run event by event, up to the first proof that something is broken.

import type { NodeId } from '../../../lib/node/contract.ts';
import { ApplyChecker } from './applies.ts';
import { ProofContext } from './proof-context/proof-context.ts';
import type { StoredPrefix } from './commits.ts';
import { CommitChecker } from './commits.ts';
import { buildCrashProof } from './crashes.ts';
import { ElectionChecker } from './elections.ts';
import { ElectionsOnlyDetector } from './elections-only.ts';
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

/** A message that has not yet been delivered or dropped as often as it exists. */
export interface UndeliveredMessage {
  readonly sent: RecordedMessage;
  /** The request that it answers, if that is certain. */
  readonly request?: RecordedMessage | undefined;
  /** Only for an answer to a client. */
  readonly body?: MessageBody;
  readonly stored?: StoredPrefix | undefined;
  copies: number;
}

export interface StressFinding extends Proof {
  /** The line of the recording that completes the proof. */
  readonly line: number;
  readonly ms: number;
  /** When the node that broke its promise restarted, if it did so between the messages of the proof. */
  readonly restartMs?: number | undefined;
}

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
  /** By the line of their sending. */
  readonly inFlight = new Map<number, UndeliveredMessage>();
  /** How often each kind of fault has happened. */
  readonly faults = new Map<TimedEvent['type'], number>();
  finding: StressFinding | undefined;
  ending: EndEvent | undefined;
  /** In a test of a later lab, the judges of all groups, in the order of their start. Only the one that is shown knows them. */
  groups: readonly StressJudge[] = [];
  messages = 0;
  ms = 0;
  private readonly nodes: ReadonlySet<string>;
  readonly finder: FieldFinder;
  readonly numbering = new LogNumbering();
  private readonly exchanges = new ReplyMatcher(({ request }) =>
    this.followers.mayHaveAccepted(request),
  );
  private readonly leaders: LeaderLogChecker;
  private readonly followers: FollowerLogChecker;
  private readonly tails = new SnapshotTailChecker(this.numbering);
  private readonly backstory: ProofContext;
  /** The latest term that each node has led. */
  private readonly led = new Map<NodeId, number>();
  private readonly restarts = new Map<NodeId, { readonly line: number; readonly ms: number }>();

  constructor(header: RecordingHeader, names: NameMapping = parseNameMapping(header.names)) {
    const { nodes } = header;
    this.header = header;
    this.nodes = new Set(nodes);
    this.finder = new FieldFinder(names);
    this.backstory = new ProofContext(this.finder);
    this.elections = new ElectionChecker(nodes.length);
    this.electionsOnly = new ElectionsOnlyDetector(header);
    this.leaders = new LeaderLogChecker(this.numbering, this.elections);
    this.followers = new FollowerLogChecker(this.numbering, this.leaders, this.exchanges);
    this.commits = new CommitChecker(nodes.length, this.numbering, this.elections, this.leaders);
    this.slowness = new SlownessAnalyzer(header);
    this.progress = new ProgressChecker(this.elections);
  }

  /** After a proof, the judge only reads messages: what it knows may no longer fit together. */
  see(event: TimedEvent, line: number): void {
    if (event.type === 'end') this.ending = event;
    const proof = this.judge(event, line);
    if (this.finding) return;
    this.ms = event.ms;
    // Without all that it needs, a rule could take what we don't understand for something that is missing.
    if (!proof || this.messageCoverage.listMissingFeatures(proof.rule).length > 0) return;
    const exhibits = proof.exhibits.toSorted(([a], [b]) => (proof.promiser ? 0 : a.line - b.line));
    const restart = this.restarts.get(proof.promiser ?? '');
    const isBetween =
      restart &&
      exhibits.some(([sent]) => sent.from === proof.promiser && sent.line < restart.line);
    this.finding = {
      ...this.backstory.addTo({ ...proof, exhibits }),
      line,
      ms: event.ms,
      restartMs: isBetween ? restart.ms : undefined,
    };
  }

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
        return this.move(event, line);
      case 'boot':
      case 'apply':
      case 'install':
      case 'compact':
        this.backstory.report(event, line);
        this.slowness.report(event, line);
        this.tails.report(event, line);
        return this.finding ? undefined : this.applies.see({ ...event, line });
      case 'end':
        return (
          this.slowness.end(event, ms) ??
          (event.reason === 'no-service'
            ? this.progress.judge(ms)
            : buildCrashProof(event, this.header))
        );
      case 'assign':
        this.backstory.report(event, line);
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

  private kill(node: NodeId): void {
    const { exchanges, elections, followers, progress, applies, tails } = this;
    this.slowness.interrupt(node);
    for (const part of [exchanges, elections, followers, progress, applies, tails]) part.kill(node);
  }

  private move(event: Extract<TimedEvent, { sent: number }>, line: number): Proof | undefined {
    const { type } = event;
    const flying = this.inFlight.get(event.sent);
    if (!flying) return undefined;
    flying.copies += type === 'copy' ? 1 : -1;
    if (flying.copies === 0) this.inFlight.delete(event.sent);
    if (type === 'drop') this.slowness.drop(flying.sent, flying.request);
    if (type !== 'deliver' || this.finding) return undefined;
    const stuck = this.slowness.deliver(flying.sent, flying.request, line, event.ms);
    return this.deliver(flying, line) ?? stuck;
  }

  private send(event: TimedEvent & { readonly type: 'send' }, line: number) {
    const { from, to, body } = event;
    if (!this.nodes.has(from) || !this.nodes.has(to) || from === to) {
      const sent = buildRecordedMessage(event, line);
      this.inFlight.set(line, { sent, body, copies: 1 });
      if (!this.nodes.has(from) && body.type !== 'init') this.history.request(sent, body);
      return undefined;
    }
    const fields = this.finder.findFields(body);
    const sent = buildRecordedMessage(
      event,
      line,
      fields.type,
      this.read(parseRaftMessage(body, fields, this.finder)),
    );
    const asked = hasMessageKind(sent, 'Reply') ? this.exchanges.answer(sent) : undefined;
    const proof = this.finding
      ? undefined
      : asked && hasMessageKind(sent, 'Reply')
        ? (this.elections.answer(asked, sent) ?? this.followers.answer(asked, sent))
        : this.judgeRequest(sent);
    const term = this.led.get(to);
    const stored =
      term === undefined ? undefined : { term, upTo: this.followers.mayStore(from, term) };
    this.inFlight.set(line, { sent, request: asked?.request, stored, copies: 1 });
    if (this.finding) return undefined;
    this.messages++;
    if (asked && hasMessageKind(sent, 'Reply')) this.tails.answer(asked, sent);
    this.backstory.send(sent, event, asked?.request);
    this.electionsOnly.send(sent, body);
    this.progress.send(sent);
    this.slowness.send(sent, asked?.request, body);
    this.messageCoverage.see(sent, fields, asked?.request);
    return proof;
  }

  private read(says: ParsedMessage): ParsedMessage {
    if (says.kind !== 'RequestVote' && says.kind !== 'AppendEntries') return says;
    this.numbering.see(says);
    const isShifted =
      says.kind === 'AppendEntries' && says.count > 0 && this.numbering.repeatsPrevious;
    return isShifted ? { ...says, termRanges: undefined, commands: [] } : says;
  }

  private judgeRequest(sent: RecordedMessage): Proof | undefined {
    const term = leaderTermOf(sent);
    if (term !== undefined) {
      this.led.set(sent.from, Math.max(term, this.led.get(sent.from) ?? term));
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
    if (body) {
      if (this.nodes.has(sent.to)) return undefined;
      this.progress.answer(sent, body);
      const proof = this.history.answer(sent, body, line);
      return proof && this.withCause(proof, sent.ms);
    }
    const { kind } = sent.parsed;
    if (kind === 'Reply' || kind === 'Unknown') this.followers.mayHaveAccepted(sent);
    else if (kind !== 'Client') this.exchanges.deliver(sent, line);
    if (hasMessageKind(sent, 'Unknown')) this.exchanges.deliverUnread(sent);
    this.elections.deliver(sent, request);
    this.followers.deliver(sent);
    this.backstory.deliver(sent);
    if (hasMessageKind(sent, 'AppendEntries')) this.applies.deliver(sent);
    if (hasMessageKind(sent, 'InstallSnapshot')) this.tails.deliver(sent);
    if (stored) this.commits.deliver(sent, stored);
    return undefined;
  }

  /** A wrong answer proves that the program is wrong. Then a mere suspicion may tell better why, but the heading says what is proven. */
  private withCause(wrong: Proof, ms: number): Proof {
    const cause = [...this.nodes]
      .flatMap((node) => this.followers.suspicionOf(node) ?? [])
      .find(({ exhibits }) => exhibits.some(([sent]) => sent.ms > ms - maxCauseAgeMs));
    if (!cause) return wrong;
    const exhibits = [...cause.exhibits, ...wrong.exhibits];
    const says = `${cause.says} Later, ${wrong.says}`;
    return { ...cause, wrong: wrong.rule.wrong, says, exhibits };
  }
}
