// Judges a stress run event by event, up to the first proof that something is broken.

import type { NodeId } from '../../../lib/node/contract.ts';
import { Applies } from './applies.ts';
import { Backstory } from './backstory/backstory.ts';
import type { Stored } from './commits.ts';
import { Commits } from './commits.ts';
import { proofOfCrash } from './crashes.ts';
import { Elections } from './elections.ts';
import { ElectionsOnly } from './elections-only.ts';
import { Exchanges } from './exchanges.ts';
import { FieldFinder } from './fields.ts';
import { FollowerLogs } from './follower-logs.ts';
import { ClientHistory } from './history.ts';
import { LeaderLogs } from './leader-logs.ts';
import type { Message, Sent } from './message.ts';
import { is, messageOf, sentOf, termLedIn } from './message.ts';
import type { Names } from './names.ts';
import { namesIn } from './names.ts';
import { Numbering } from './numbering.ts';
import { Progress } from './progress.ts';
import type { Body, Ending, Header, Recorded } from './recording.ts';
import { isFault } from './recording.ts';
import { Slowness } from './slowness/slowness.ts';
import { SnapshotTails } from './snapshot-tails.ts';
import type { Proof } from './checks.ts';
import { Vocabulary } from './vocabulary.ts';

/** A message that has not yet been delivered or dropped as often as it exists. */
export interface Flying {
  readonly sent: Sent;
  /** The request that it answers, if that is certain. */
  readonly request?: Sent | undefined;
  /** Only for an answer to a client. */
  readonly body?: Body;
  readonly stored?: Stored | undefined;
  copies: number;
}

export interface Accusation extends Proof {
  /** The line of the recording that completes the proof. */
  readonly line: number;
  readonly ms: number;
  /** When the node that broke its promise restarted, if it did so between the messages of the proof. */
  readonly restartMs?: number | undefined;
}

const maxCauseAgeMs = 10_000;

export class Judge {
  readonly header: Header;
  readonly elections: Elections;
  readonly electionsOnly: ElectionsOnly;
  readonly commits: Commits;
  readonly progress: Progress;
  readonly slowness: Slowness;
  readonly applies = new Applies();
  readonly history = new ClientHistory();
  readonly vocabulary = new Vocabulary();
  /** By the line of their sending. */
  readonly flying = new Map<number, Flying>();
  /** How often each kind of fault has happened. */
  readonly faults = new Map<Recorded['type'], number>();
  finding: Accusation | undefined;
  ending: Ending | undefined;
  /** In a test of a later lab, the judges of all groups, in the order of their start. Only the one that is shown knows them. */
  groups: readonly Judge[] = [];
  messages = 0;
  ms = 0;
  private readonly nodes: ReadonlySet<string>;
  readonly finder: FieldFinder;
  readonly numbering = new Numbering();
  private readonly exchanges = new Exchanges(({ request }) =>
    this.followers.mayHaveAccepted(request),
  );
  private readonly leaders: LeaderLogs;
  private readonly followers: FollowerLogs;
  private readonly tails = new SnapshotTails(this.numbering);
  private readonly backstory: Backstory;
  /** The latest term that each node has led. */
  private readonly led = new Map<NodeId, number>();
  private readonly restarts = new Map<NodeId, { readonly line: number; readonly ms: number }>();

  constructor(header: Header, names: Names = namesIn(header.names)) {
    const { nodes } = header;
    this.header = header;
    this.nodes = new Set(nodes);
    this.finder = new FieldFinder(names);
    this.backstory = new Backstory(this.finder);
    this.elections = new Elections(nodes.length);
    this.electionsOnly = new ElectionsOnly(header);
    this.leaders = new LeaderLogs(this.numbering, this.elections);
    this.followers = new FollowerLogs(this.numbering, this.leaders, this.exchanges);
    this.commits = new Commits(nodes.length, this.numbering, this.elections, this.leaders);
    this.slowness = new Slowness(header);
    this.progress = new Progress(this.elections);
  }

  /** After a proof, the judge only reads messages: what it knows may no longer fit together. */
  see(event: Recorded, line: number): void {
    if (event.type === 'end') this.ending = event;
    const proof = this.judge(event, line);
    if (this.finding) return;
    this.ms = event.ms;
    // Without all that it needs, a rule could take what we don't understand for something that is missing.
    if (!proof || this.vocabulary.lacks(proof.rule).length > 0) return;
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

  private judge(event: Recorded, line: number): Proof | undefined {
    const { type, ms } = event;
    if ((isFault(event) || type === 'copy' || type === 'drop') && !this.finding)
      this.faults.set(type, (this.faults.get(type) ?? 0) + 1);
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
            : proofOfCrash(event, this.header))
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

  private move(event: Extract<Recorded, { sent: number }>, line: number): Proof | undefined {
    const { type } = event;
    const flying = this.flying.get(event.sent);
    if (!flying) return undefined;
    flying.copies += type === 'copy' ? 1 : -1;
    if (flying.copies === 0) this.flying.delete(event.sent);
    if (type === 'drop') this.slowness.drop(flying.sent, flying.request);
    if (type !== 'deliver' || this.finding) return undefined;
    const stuck = this.slowness.deliver(flying.sent, flying.request, line, event.ms);
    return this.deliver(flying, line) ?? stuck;
  }

  private send(event: Recorded & { readonly type: 'send' }, line: number) {
    const { from, to, body } = event;
    if (!this.nodes.has(from) || !this.nodes.has(to) || from === to) {
      const sent = sentOf(event, line);
      this.flying.set(line, { sent, body, copies: 1 });
      if (!this.nodes.has(from) && body.type !== 'init') this.history.request(sent, body);
      return undefined;
    }
    const fields = this.finder.of(body);
    const sent = sentOf(event, line, fields.type, this.read(messageOf(body, fields, this.finder)));
    const asked = is(sent, 'Reply') ? this.exchanges.answer(sent) : undefined;
    const proof = this.finding
      ? undefined
      : asked && is(sent, 'Reply')
        ? (this.elections.answer(asked, sent) ?? this.followers.answer(asked, sent))
        : this.judgeRequest(sent);
    const term = this.led.get(to);
    const stored =
      term === undefined ? undefined : { term, upTo: this.followers.mayStore(from, term) };
    this.flying.set(line, { sent, request: asked?.request, stored, copies: 1 });
    if (this.finding) return undefined;
    this.messages++;
    if (asked && is(sent, 'Reply')) this.tails.answer(asked, sent);
    this.backstory.send(sent, event, asked?.request);
    this.electionsOnly.send(sent, body);
    this.progress.send(sent);
    this.slowness.send(sent, asked?.request, body);
    this.vocabulary.see(sent, fields, asked?.request);
    return proof;
  }

  private read(says: Message): Message {
    if (says.kind !== 'RequestVote' && says.kind !== 'AppendEntries') return says;
    this.numbering.see(says);
    const isShifted =
      says.kind === 'AppendEntries' && says.count > 0 && this.numbering.repeatsPrevious;
    return isShifted ? { ...says, parts: undefined, commands: [] } : says;
  }

  private judgeRequest(sent: Sent): Proof | undefined {
    const term = termLedIn(sent);
    if (term !== undefined)
      this.led.set(sent.from, Math.max(term, this.led.get(sent.from) ?? term));
    const proof = this.elections.send(sent) ?? this.followers.send(sent);
    if (is(sent, 'RequestVote')) return this.tails.send(sent) ?? proof;
    if (proof || !is(sent, 'AppendEntries')) return proof;
    const isDeposed = this.followers.heardTerm(sent.from) > sent.says.term;
    return this.leaders.send(sent) ?? this.commits.send(sent, isDeposed);
  }

  private deliver({ sent, request, body, stored }: Flying, line: number): Proof | undefined {
    if (body) {
      if (this.nodes.has(sent.to)) return undefined;
      this.progress.answer(sent, body);
      const proof = this.history.answer(sent, body, line);
      return proof && this.withCause(proof, sent.ms);
    }
    const { kind } = sent.says;
    if (kind === 'Reply' || kind === 'Unknown') this.followers.mayHaveAccepted(sent);
    else if (kind !== 'Client') this.exchanges.deliver(sent, line);
    if (is(sent, 'Unknown')) this.exchanges.deliverUnread(sent);
    this.elections.deliver(sent, request);
    this.followers.deliver(sent);
    this.backstory.deliver(sent);
    if (is(sent, 'AppendEntries')) this.applies.deliver(sent);
    if (is(sent, 'InstallSnapshot')) this.tails.deliver(sent);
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
