// Runs a simulated cluster for the tour (the website's introduction to Raft), and records it as
// frames for an animation. A frame is a stretch of simulated time in which messages travel and
// timers run down. The story must not depend on how long the reader thinks, so an election timer
// runs out only when a script calls `timeOut`. A `World` is a copy of the cluster's state, and a
// `Moment` adds what a picture needs, such as the clients' requests (its `exchanges`).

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
  /** The program that every server runs. */
  readonly node: RaftNode;
  readonly nodes: readonly NodeId[];
  /** The factor by which a message's latency is multiplied. The default is 1. */
  readonly slowness?: (message: Message) => number;
  /** The speeds of the nodes' clocks, which decide who times out first. */
  readonly clockRates?: ClockRates;
  /** A script for what has happened before the reader arrives. */
  readonly before?: (play: Play) => void;
}

export interface Frame {
  readonly moment: Moment;
  /** The simulated time at which the frame ends. It begins at the moment's time. */
  readonly untilMs: number;
  /** The nodes whose election timers stand still during the frame. */
  readonly paused: readonly NodeId[];
  /** How long the reader sees the frame, in real time. */
  readonly seconds: number;
  /** The caption. */
  readonly says: string;
}

const latencyMs = 14;
/**
 * These rates give each node a fixed election timeout of its own, however long the reader has
 * waited: from 200 / 1 = 200 ms to 200 / 0.68 = 294 ms.
 */
const defaultClockRates = { A: 0.8, B: 1, C: 0.72, D: 0.9, E: 0.68 };
/** An election timer that waits for the reader's choice pauses before less than this is left. */
const timerReserveMs = 40;
/**
 * The speed of the animation: while noteworthy messages travel, while the reader thinks, while only
 * routine messages such as heartbeats travel, and while no message does.
 */
const simulatedMsPerSecond = { noteworthy: 15, resting: 22, routine: 40, waiting: 130 };
const readingSecondsPerLetter = 0.035;

export class Play {
  /** The rules that the nodes follow from now on. */
  node: RaftNode;
  private frames: Frame[] = [];
  private readonly run: Run;
  private readonly slowness: (message: Message) => number;
  /** When each message was sent, by its id. */
  private readonly sentAtMs = new Map<number, number>();
  /**
   * Nodes before chapter 9 don't know who sent a command, so we remember that here. Each write must
   * therefore be a different command.
   */
  private readonly clientByCommand = new Map<string, string>();
  private latestMoment: Moment;
  private caption = '';
  /** True during `rest`, so that the frames recorded meanwhile get the resting pace. */
  private isResting = false;
  /** During `timeOut`, the node whose election timer is allowed to run out. */
  private nodeToTimeOut: NodeId | undefined;

  constructor({ node, nodes, slowness = () => 1, clockRates = defaultClockRates, before }: Setup) {
    this.node = node;
    this.slowness = slowness;

    const latency = (message: Message) => latencyMs * slowness(message);
    // `step` looks up `this.node` each time, so that a script can swap the rules during the run.
    this.run = new Run(
      { init: (id, peers) => node.init(id, peers), step: (me, event) => this.node.step(me, event) },
      {
        nodes,
        clockRates,
        timing: () => ({ latency, election: () => 200, heartbeat: () => 40, contact: () => 200 }),
      },
    );

    this.latestMoment = firstMoment(worldOf(this.run.cluster));
    this.run.listen((step) => {
      for (const { id } of step.sent ?? []) this.sentAtMs.set(id, step.time);
      this.latestMoment = nextMoment(this.latestMoment, step, worldOf(this.run.cluster));
    });

    // The reader does not watch the preparation, so its frames are discarded.
    before?.(this);
    this.takeFrames();
  }

  get moment(): Moment {
    const exchanges = this.latestMoment.exchanges.map((each) => ({
      ...each,
      client: this.clientByCommand.get(each.command),
    }));
    return { ...this.latestMoment, world: this.world, exchanges };
  }

  get world(): World {
    // The clock and the timers also move between steps, so they are read afresh from the cluster.
    const { time, due } = worldOf(this.run.cluster);
    return { ...this.latestMoment.world, time, due };
  }

  /** The running nodes that believe they lead, with the highest term first. */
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
      .sort((a, b) => this.electionDueMs(a) - this.electionDueMs(b));
  }

  /** How many writes clients have sent. */
  get writes(): number {
    return this.clientByCommand.size;
  }

  statusOf(command: string): Exchange['status'] | undefined {
    return this.latestMoment.exchanges.find((each) => each.command === command)?.status;
  }

  /** Returns how far a message has traveled at a given time, from 0 to 1. */
  wayOf(id: number, message: Message, timeMs: number): number {
    const elapsedMs = timeMs - (this.sentAtMs.get(id) ?? 0);
    return Math.min(1, elapsedMs / latencyMs / this.slowness(message));
  }

  /** Removes and returns the frames that were recorded since the last call. Clears the caption. */
  takeFrames(): Frame[] {
    const { frames } = this;
    this.frames = [];
    this.caption = '';
    return frames;
  }

  /** Shows a new caption. Simulated time stands still until the reader has read most of it. */
  say(caption: string): void {
    this.caption = caption;
    this.recordFrame(this.run.cluster.now, caption.length * readingSecondsPerLetter);
  }

  act(act: Act): void {
    this.run.act(act);
  }

  write(client: string, node: NodeId, command: string): void {
    this.clientByCommand.set(command, client);
    this.run.request(node, command);
  }

  /** Crashes a node. The messages that it has in flight are lost, too. */
  crash(node: NodeId): void {
    this.run.crash(node);
    for (const { message } of [...this.run.cluster.inFlight]) {
      if (message.from === node) this.run.drop(message.type, node, message.to);
    }
  }

  /** Cuts these nodes off from the others. */
  cutOff(...group: NodeId[]): void {
    this.run.partition(
      group,
      this.world.nodes.filter((id) => !group.includes(id)),
    );
  }

  /**
   * Waits until a node's election timer runs out. Any leaders go on with their heartbeats
   * meanwhile, so call this for a node that they can't reach.
   */
  timeOut(node: NodeId): void {
    const dueMs = this.electionDueMs(node);
    this.nodeToTimeOut = node;
    while (this.leaders.length > 0 && this.run.cluster.now + heartbeatInterval < dueMs) this.beat();
    this.passTime(dueMs);
    this.run.timeout(node);
    this.nodeToTimeOut = undefined;
  }

  /** Delivers messages in the order of their arrival, until none is left or `isEnough` holds. */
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

  /** Plays a round of heartbeats and their replies. The leader with the lowest term goes first. */
  beat(): void {
    for (const leader of this.leaders.toReversed()) {
      // An earlier leader's messages in this round may have deposed this leader.
      if (!this.leaders.includes(leader)) continue;

      // If the timer is not running, the time of 0 lies in the past, so no time passes.
      this.passTime(this.run.cluster.timerDue(leader, 'heartbeat') ?? 0);
      this.run.timeout(leader, 'heartbeat');
      this.deliver();
    }
  }

  /**
   * Runs until heartbeats change nothing more, so that the reader's waiting can't change what comes
   * next.
   */
  settle(): void {
    this.deliver();
    for (;;) {
      const statesBefore = JSON.stringify(this.world.states);
      const frameCount = this.frames.length;
      this.beat();

      if (JSON.stringify(this.world.states) === statesBefore) {
        // This round changed nothing, so the reader need not watch it.
        this.frames.length = frameCount;
        return;
      }
    }
  }

  /** Lets a little time pass while the reader thinks. No election timer runs out. */
  rest(): void {
    this.isResting = true;
    if (this.leaders.length > 0) this.beat();
    else this.approachFirstTimeout();
    this.isResting = false;
  }

  /**
   * Spends one second of the animation on a sixteenth of the time until the first election timeout,
   * so the clock slows down ever more. The minimum keeps the stretch of time from being empty.
   */
  private approachFirstTimeout(): void {
    const { now } = this.run.cluster;
    const [first] = this.leaderless;
    const remainingMs = first ? this.electionDueMs(first) - now : 0;
    this.passTime(now + Math.max(0.01, remainingMs / 16), { seconds: 1 });
  }

  private electionDueMs(node: NodeId): number {
    return this.run.cluster.timerDue(node, 'election') ?? Infinity;
  }

  /** Advances the clock, and records that as a frame. `seconds` overrides the frame's duration. */
  private passTime(untilMs: number, { seconds }: { seconds?: number } = {}): void {
    const { cluster } = this.run;
    if (untilMs <= cluster.now) return;

    const passingMs = untilMs - cluster.now;
    const paused = this.findTimersToPause(untilMs);
    const defaultSeconds = passingMs / simulatedMsPerSecond[this.choosePace()];
    this.recordFrame(untilMs, seconds ?? defaultSeconds, paused);

    cluster.setElectionTimers(postponeTimers(this.world, paused, passingMs));
    cluster.advanceTo(untilMs);
  }

  private choosePace(): keyof typeof simulatedMsPerSecond {
    if (this.isResting) return 'resting';

    const { inFlight } = this.run.cluster;
    if (inFlight.length === 0) return 'waiting';
    return inFlight.every(({ message }) => isRoutine(message)) ? 'routine' : 'noteworthy';
  }

  /**
   * Election timers that must not run out stand still, instead of sitting at zero. They all pause
   * as soon as one of them gets close, so that they keep their order.
   */
  private findTimersToPause(untilMs: number): NodeId[] {
    const { leaderless, nodeToTimeOut } = this;
    // If the script waits for the timer that is due first anyway, no other can run out before it.
    if (nodeToTimeOut === leaderless[0]) return [];

    const others = leaderless.filter((node) => node !== nodeToTimeOut);
    const isAnyClose = others.some((node) => this.electionDueMs(node) < untilMs + timerReserveMs);
    return isAnyClose ? others : [];
  }

  private recordFrame(untilMs: number, seconds: number, paused: readonly NodeId[] = []): void {
    this.frames.push({ moment: this.moment, untilMs, paused, seconds, says: this.caption });
  }
}

/** Returns the due times of all timers, with these nodes' election timers postponed. */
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

/** Lists the running nodes that have a command in their logs. */
export const holdersOf = (world: World, command: string): NodeId[] =>
  runningIn(world)
    .map(({ id }) => id)
    .filter((id) => commandsOf(world, id).includes(command));

/** Finds a write that no running node has, although its client was told that it is done. */
export const lostWriteIn = ({ exchanges, world }: Moment): Exchange | undefined =>
  exchanges.find(
    ({ status, command }) => status === 'done' && holdersOf(world, command).length === 0,
  );
