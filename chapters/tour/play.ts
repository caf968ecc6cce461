// Plays a real run for the tour, and films it: each frame is a stretch of time in which messages travel and timers run down.

import type { ClockRates } from '../../lib/cluster/random.ts';
import { heartbeatInterval } from '../../lib/cluster/random.ts';
import { Run } from '../../lib/cluster/run.ts';
import type { Act } from '../../lib/cluster/step.ts';
import type { World } from '../../lib/cluster/world.ts';
import { worldOf } from '../../lib/cluster/world.ts';
import type { Exchange } from '../../lib/presentation/moment/clients.ts';
import type { Moment } from '../../lib/presentation/moment/moment.ts';
import { firstMoment, nextMoment } from '../../lib/presentation/moment/moment.ts';
import { leadersIn, reachOf, runningIn } from '../../lib/presentation/moment/reach.ts';
import { isRoutine } from '../../lib/presentation/narrator/messages.ts';
import type { Message, NodeId, RaftNode } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';

export interface Setup {
  readonly node: RaftNode;
  readonly nodes: readonly NodeId[];
  /** How many times as long as usual a message takes. */
  readonly slowness?: (message: Message) => number;
  /** They decide who times out first. */
  readonly clockRates?: ClockRates;
  /** What has happened before the reader comes. */
  readonly before?: (play: Play) => void;
}

export interface Frame {
  readonly moment: Moment;
  /** The virtual time at its end. It begins at that of the moment. */
  readonly untilMs: number;
  /** The nodes whose election timers stand still meanwhile. */
  readonly paused: readonly NodeId[];
  /** How long the reader sees it. */
  readonly seconds: number;
  readonly says: string;
}

const latencyMs = 14;
/** They give each node an election timeout of its own, from 200 to 294 ms, however long the reader has waited. */
const usualClockRates = { A: 0.8, B: 1, C: 0.72, D: 0.9, E: 0.68 };
/** A timer that waits for the reader's choice stops while this much is left. */
const reserveMs = 40;
/** Virtual milliseconds in a second of the reader. */
const speeds = { news: 15, resting: 22, routine: 40, waiting: 130 };
const secondsPerLetter = 0.035;

export class Play {
  /** The rules that the nodes follow from now on. */
  node: RaftNode;
  private frames: Frame[] = [];
  private readonly run: Run;
  private readonly slowness: (message: Message) => number;
  private readonly sentMs = new Map<number, number>();
  /** Nodes before chapter 9 don't know who asks, so each write is a command of its own. */
  private readonly clients = new Map<string, string>();
  private latest: Moment;
  private says = '';
  private isResting = false;
  /** The node that is about to time out. */
  private awaited: NodeId | undefined;

  constructor({ node, nodes, slowness = () => 1, clockRates = usualClockRates, before }: Setup) {
    this.node = node;
    this.slowness = slowness;
    const latency = (message: Message) => latencyMs * slowness(message);
    this.run = new Run(
      { init: (id, peers) => node.init(id, peers), step: (me, event) => this.node.step(me, event) },
      {
        nodes,
        clockRates,
        timing: () => ({ latency, election: () => 200, heartbeat: () => 40, contact: () => 200 }),
      },
    );
    this.latest = firstMoment(worldOf(this.run.cluster));
    this.run.listen((step) => {
      for (const { id } of step.sent ?? []) this.sentMs.set(id, step.time);
      this.latest = nextMoment(this.latest, step, worldOf(this.run.cluster));
    });
    before?.(this);
    this.takeFrames();
  }

  get moment(): Moment {
    const exchanges = this.latest.exchanges.map((each) => ({
      ...each,
      client: this.clients.get(each.command),
    }));
    return { ...this.latest, world: this.world, exchanges };
  }

  get world(): World {
    const { time, due } = worldOf(this.run.cluster);
    return { ...this.latest.world, time, due };
  }

  /** The newest first. */
  get leaders(): NodeId[] {
    return leadersIn(this.world)
      .sort((a, b) => (b.currentTerm ?? 0) - (a.currentTerm ?? 0))
      .map(({ id }) => id);
  }

  /** The running nodes that get no heartbeats, in the order in which their timers run out. */
  get leaderless(): NodeId[] {
    const { leaders, world } = this;
    return runningIn(world)
      .map(({ id }) => id)
      .filter((id) => !leaders.some((leader) => reachOf(world, leader).has(id)))
      .sort((a, b) => this.dueMs(a) - this.dueMs(b));
  }

  /** How many writes clients have sent. */
  get writes(): number {
    return this.clients.size;
  }

  statusOf(command: string): Exchange['status'] | undefined {
    return this.latest.exchanges.find((each) => each.command === command)?.status;
  }

  /** How far a message has come at a time, from 0 to 1. */
  wayOf(id: number, message: Message, timeMs: number): number {
    return Math.min(1, (timeMs - (this.sentMs.get(id) ?? 0)) / latencyMs / this.slowness(message));
  }

  /** What was filmed since the last call. */
  takeFrames(): Frame[] {
    const { frames } = this;
    [this.frames, this.says] = [[], ''];
    return frames;
  }

  /** A new caption. Time stands still until most of it is read. */
  say(says: string): void {
    this.says = says;
    this.film(this.run.cluster.now, says.length * secondsPerLetter);
  }

  act(act: Act): void {
    this.run.act(act);
  }

  write(client: string, node: NodeId, command: string): void {
    this.clients.set(command, client);
    this.run.request(node, command);
  }

  /** Its messages that are still on their way are lost, too. */
  crash(node: NodeId): void {
    this.run.crash(node);
    for (const { message } of [...this.run.cluster.inFlight]) {
      if (message.from === node) this.run.drop(message.type, node, message.to);
    }
  }

  /** Cuts these nodes off from the others. */
  cutOff(...some: NodeId[]): void {
    this.run.partition(
      some,
      this.world.nodes.filter((id) => !some.includes(id)),
    );
  }

  /** Waits until the election timer of a node runs out. Leaders that can't reach it go on with their heartbeats. */
  timeOut(node: NodeId): void {
    const dueMs = this.dueMs(node);
    this.awaited = node;
    while (this.leaders.length > 0 && this.run.cluster.now + heartbeatInterval < dueMs) this.beat();
    this.passTime(dueMs);
    this.run.timeout(node);
    this.awaited = undefined;
  }

  /** Messages arrive in the order of their times, until none is left or `isEnough` holds. */
  deliver(isEnough = () => false): void {
    const { cluster } = this.run;
    while (!isEnough()) {
      const [next] = cluster.inFlight.toSorted((a, b) => a.dueAt - b.dueAt);
      if (!next) return;
      this.passTime(next.dueAt);
      const type = cluster.isUp(next.message.to) ? 'deliver' : 'drop';
      this.run.act({ type, message: cluster.addressOf(next) });
    }
  }

  /** A round of heartbeats and their replies. The oldest leader speaks first. */
  beat(): void {
    for (const leader of this.leaders.toReversed()) {
      if (!this.leaders.includes(leader)) continue;
      this.passTime(this.run.cluster.timerDue(leader, 'heartbeat') ?? 0);
      this.run.timeout(leader, 'heartbeat');
      this.deliver();
    }
  }

  /** Goes on until heartbeats change nothing more, so that no waiting can change what comes next. */
  settle(): void {
    this.deliver();
    for (;;) {
      const states = JSON.stringify(this.world.states);
      const filmed = this.frames.length;
      this.beat();
      if (JSON.stringify(this.world.states) !== states) continue;
      this.frames.length = filmed;
      return;
    }
  }

  /** A little time passes while the reader thinks. No election timer runs out unless the reader says so. */
  rest(): void {
    this.isResting = true;
    const { now } = this.run.cluster;
    const [first] = this.leaderless;
    if (this.leaders.length > 0) this.beat();
    // Without heartbeats, the clock slows down ever more before the first timer.
    else this.passTime(now + Math.max(0.01, (first ? this.dueMs(first) - now : 0) / 16), 1);
    this.isResting = false;
  }

  private dueMs(node: NodeId): number {
    return this.run.cluster.timerDue(node, 'election') ?? Infinity;
  }

  private passTime(untilMs: number, seconds?: number): void {
    const { cluster } = this.run;
    if (untilMs <= cluster.now) return;
    const hasNews = cluster.inFlight.some(({ message }) => !isRoutine(message));
    const pace = hasNews ? 'news' : cluster.inFlight.length > 0 ? 'routine' : 'waiting';
    const passingMs = untilMs - cluster.now;
    const paused = this.findPaused(untilMs);
    this.film(untilMs, seconds ?? passingMs / speeds[this.isResting ? 'resting' : pace], paused);
    cluster.setElectionTimers(postponeTimers(this.world, paused, passingMs));
    cluster.advanceTo(untilMs);
  }

  /** Timers that must not run out stand still instead of sitting at zero. They pause together, so they keep their order. */
  private findPaused(untilMs: number): NodeId[] {
    const { leaderless, awaited } = this;
    if (awaited === leaderless[0]) return [];
    const others = leaderless.filter((node) => node !== awaited);
    return others.some((node) => this.dueMs(node) < untilMs + reserveMs) ? others : [];
  }

  private film(untilMs: number, seconds: number, paused: readonly NodeId[] = []): void {
    this.frames.push({ moment: this.moment, untilMs, paused, seconds, says: this.says });
  }
}

/** All timers, with the election timers of these nodes due later. */
export const postponeTimers = (
  { due }: World,
  nodes: readonly NodeId[],
  byMs: number,
): World['due'] =>
  Object.fromEntries(
    Object.entries(due).map(([node, timers]) => [
      node,
      nodes.includes(node) && timers.election !== undefined
        ? { ...timers, election: timers.election + byMs }
        : timers,
    ]),
  );

export const commandsOf = ({ states }: World, node: NodeId): string[] =>
  logOf(states[node] ?? {})
    .entriesFrom(1, Infinity)
    .map(({ command }) => command);

/** The running nodes that have a write. */
export const holdersOf = (world: World, command: string): NodeId[] =>
  runningIn(world).flatMap(({ id }) => (commandsOf(world, id).includes(command) ? id : []));

/** A write of which its client was told that it is done, and which no running node has. */
export const lostWriteIn = ({ exchanges, world }: Moment): Exchange | undefined =>
  exchanges.find(
    ({ status, command }) => status === 'done' && holdersOf(world, command).length === 0,
  );
