// A node is a pure function, so something else has to play the world around it. A Cluster simulates
// that world deterministically: disks, messages in flight, timers, a virtual clock, and faults.
// It does nothing on its own. Its caller passes one "act" at a time, such as "deliver this message"
// or "crash B", and gets back a "step" that records what happened. `act` is the place to start.

import { normalizeEffects } from '../node-readers/fields.ts';
import type {
  Effect,
  LocalEvent,
  Message,
  NodeEvent,
  NodeId,
  NodeState,
  RaftNode,
  StepResult,
  TimerName,
} from '../node/contract.ts';
import { timeoutEvent } from '../node/contract.ts';
import type { Disk } from '../node/disk.ts';
import { afterCrash, afterWrites, asOnlyVoter, diskOf, leftByCrash } from '../node/disk.ts';
import { assertReceiversExist, ImpossibleAct, SimulatedNetwork } from './network.ts';
import type { ClockRates, Timing } from './random.ts';
import type { Act, Address, Envelope, NodeAct, Step } from './step.ts';

/** For each node, the fields of its initial state that replace those that `init` returns. */
export type Start = Readonly<Record<NodeId, Partial<NodeState>>>;

export interface ClusterOptions {
  readonly nodes: readonly NodeId[];
  readonly start?: Start;
  readonly clockRates?: ClockRates;
}

/** A server is a node's state, together with its disk and its timers. */
interface Server {
  readonly id: NodeId;
  state: NodeState;
  disk: Disk;
  up: boolean;
  /** When each running timer runs out, in virtual milliseconds. */
  readonly timers: Map<TimerName, number>;
}

type RestartAct = Extract<Act, { type: 'restart' }>;

type Writable<T> = { -readonly [Field in keyof T]: T[Field] };

const noEffects: readonly Effect[] = [];

/**
 * When a reader of a lesson makes one node time out, the election timers that are due within this
 * time are restarted, so that the node can win. It is long enough for a pre-vote, a vote, and the
 * winner's first heartbeat, even with the slow messages of the website's playground.
 */
const headStartMs = 110;

export class Cluster {
  /** The virtual clock, in milliseconds since the start. It never goes back. */
  now = 0;
  readonly nodes: readonly NodeId[];
  /** The program that every node runs. */
  readonly node: RaftNode;
  private readonly timing: Timing;
  private readonly clockRates: ClockRates;
  private readonly start: Start;
  private readonly servers = new Map<NodeId, Server>();
  /** Every message object that a node has sent. See `withUniqueMessage`. */
  private readonly sentMessages = new WeakSet<Message>();
  private readonly network = new SimulatedNetwork();

  /**
   * Starts a node for each name, with its election timer running (§5.2). A node that starts as a
   * leader also gets a heartbeat timer, and a node that hears from a leader gets a contact timer
   * (chapter 7).
   */
  constructor(node: RaftNode, timing: Timing, options: ClusterOptions) {
    const { nodes, start = {}, clockRates = {} } = options;
    this.node = node;
    this.timing = timing;
    this.clockRates = clockRates;
    this.start = start;
    this.nodes = nodes;

    for (const id of nodes) {
      const state = { ...node.init(id, this.peersOf(id)), ...start[id] };
      const server = { id, state, disk: diskOf(state), up: true, timers: new Map() };
      this.servers.set(id, server);

      this.startTimer(server, 'election');
      if (state.role === 'leader') this.startTimer(server, 'heartbeat');
      if (state.hearsLeader) this.startTimer(server, 'contact');
    }
  }

  /** The messages that were sent and are neither delivered nor lost, oldest first. */
  get inFlight(): readonly Envelope[] {
    return this.network.flight;
  }

  stateOf(id: NodeId): NodeState {
    return this.server(id).state;
  }

  diskOf(id: NodeId): Disk {
    return this.server(id).disk;
  }

  isUp(id: NodeId): boolean {
    return this.server(id).up;
  }

  /** Returns when a timer runs out, in virtual milliseconds, or undefined if it is not running. */
  timerDue(id: NodeId, timer: TimerName): number | undefined {
    return this.server(id).timers.get(timer);
  }

  /**
   * Returns a function that tells whether a timer of the node is running at the time of the call.
   */
  timersOf(id: NodeId): (timer: TimerName) => boolean {
    const { timers } = this.server(id);
    return (timer) => timers.has(timer);
  }

  /**
   * Returns what a node would do with an event, but changes nothing. Returns undefined if the node
   * throws.
   */
  ask(state: NodeState, event: NodeEvent): StepResult<NodeState> | undefined {
    let result: StepResult<NodeState>;
    try {
      result = this.node.step(state, event);
    } catch {
      return undefined;
    }
    return result && { ...result, effects: normalizeEffects(result) };
  }

  /** Tells whether the link from one node to the other carries messages. */
  connected(from: NodeId, to: NodeId): boolean {
    return this.network.connected(from, to);
  }

  /** Returns the address by which an act names a message in flight. */
  addressOf(envelope: Envelope): Address {
    return this.network.addressOf(envelope);
  }

  /** Returns the message in flight at an address. Throws ImpossibleAct if there is none. */
  find(address: Address): Envelope {
    this.assertExists(address.from);
    this.assertExists(address.to);
    return this.network.find(address);
  }

  /**
   * Makes a message in flight due later. This needs no act, because a replay gets the same result
   * from the order of the deliveries.
   */
  delay(envelope: Writable<Envelope>, byMs: number): void {
    envelope.dueAt += byMs;
  }

  /**
   * Makes the running election timers due at these times. When a reader takes over a recorded run,
   * this makes the timers match what the reader was shown.
   */
  setElectionTimers(due: Readonly<Record<NodeId, { readonly election?: number }>> = {}): void {
    for (const { id, timers } of this.servers.values()) {
      const dueAt = due[id]?.election;
      if (dueAt !== undefined && timers.has('election')) timers.set('election', dueAt);
    }
  }

  /** Moves the clock forward to a time in virtual milliseconds. An earlier time is ignored. */
  advanceTo(time: number): void {
    this.now = Math.max(this.now, time);
  }

  /** Carries out one act. If it is impossible now, throws ImpossibleAct and changes nothing. */
  act(act: Act): Step {
    switch (act.type) {
      case 'deliver':
        return this.deliver(act);
      case 'drop': {
        const envelope = this.find(act.message);
        this.network.takeOut(envelope);
        return { act, time: this.now, envelope };
      }
      case 'duplicate': {
        const envelope = this.find(act.message);
        const copy = this.launch(envelope.message);
        return { act, time: this.now, envelope, copy };
      }
      case 'timeout':
        return this.timeout(act);
      case 'request':
      case 'change':
      case 'transfer':
        return this.handle(act, this.runningServer(act.node), this.toRequestEvent(act));
      case 'partition':
        this.network.partition(this.nodes, act.groups);
        return { act, time: this.now };
      case 'cut':
        this.assertExists(act.from);
        this.assertExists(act.to);
        this.network.cut(act.from, act.to);
        return { act, time: this.now };
      case 'heal':
        this.network.heal();
        return { act, time: this.now };
      case 'crash':
        this.crash(this.runningServer(act.node));
        return { act, time: this.now, node: act.node };
      case 'restart':
        return this.restart(act);
      case 'observed':
        // Such acts occur in traces of real systems, and can't be simulated.
        throw new ImpossibleAct('This step was recorded on a real system, and cannot be simulated');
    }
  }

  /** Hands a message to its receiver, no earlier than its latency allows. */
  private deliver(act: Extract<Act, { type: 'deliver' }>): Step {
    const envelope = this.find(act.message);
    const { from, to } = envelope.message;
    if (!this.connected(from, to)) throw new ImpossibleAct(`The link from ${from} to ${to} is cut`);
    const server = this.runningServer(to);

    this.network.takeOut(envelope);
    this.advanceTo(envelope.dueAt);
    return this.handle(act, server, envelope.message, envelope);
  }

  /**
   * Fires a running timer, and normally moves the clock to the time at which it is due. With
   * `act.alone`, a reader wants only this node to time out: the timer fires without waiting, and
   * other elections are held back.
   */
  private timeout(act: Extract<Act, { type: 'timeout' }>): Step {
    const { node, timer } = act;
    const server = this.server(node);
    const dueAt = server.timers.get(timer);
    if (dueAt === undefined) throw new ImpossibleAct(`${node} has no ${timer} timer running`);
    server.timers.delete(timer);

    // A leader with a lease answers reads on its own, trusting that the nodes that hear from it
    // will not time out early. So such a node always waits for its timer (see expire.ts).
    const firesEarly = act.alone && !server.state.hearsLeader;
    if (!firesEarly) this.advanceTo(dueAt);
    if (act.alone) this.postponeElections();
    return this.handle(act, server, timeoutEvent[timer]);
  }

  /** Restarts the election timers that are about to run out, or that a script has left overdue. */
  private postponeElections(): void {
    for (const server of this.servers.values()) {
      const dueAt = server.timers.get('election');
      const isDueSoon = dueAt !== undefined && dueAt < this.now + headStartMs;
      if (isDueSoon) this.startTimer(server, 'election');
    }
  }

  /** Turns the act of a client or an administrator into the event that the node handles. */
  private toRequestEvent(
    act: Extract<Act, { type: 'request' | 'change' | 'transfer' }>,
  ): LocalEvent {
    switch (act.type) {
      case 'request': {
        // The other fields of the act make up the client's command.
        const { type: _type, node: _node, crashAfter: _crashAfter, ...command } = act;
        return { type: 'ClientRequest', ...command };
      }
      case 'change': {
        if (act.voters.length === 0) throw new ImpossibleAct('A cluster needs at least one voter');
        for (const id of act.voters) this.assertExists(id);
        const voters = [...new Set(act.voters)].sort();
        return { type: 'ChangeConfiguration', voters };
      }
      case 'transfer':
        this.assertExists(act.target);
        return { type: 'TransferLeadership', target: act.target };
    }
  }

  /** Stops a node. Only what is durable survives: unsynced writes are lost. */
  private crash(server: Server): void {
    server.up = false;
    server.timers.clear();
    server.disk = afterCrash(server.disk);
  }

  /**
   * Starts a crashed node again. If its `init` throws, the node stays down. `act.disk` is set if
   * the disk was wiped ('lost'), or rewritten to make this node the only voter ('forced').
   */
  private restart(act: RestartAct): Step {
    const server = this.server(act.node);
    if (server.up) throw new ImpossibleAct(`${act.node} is already running`);
    const { state: before, disk: diskBefore } = server;
    if (act.disk === 'forced' && !before.configuration) {
      throw new ImpossibleAct(
        `${act.node} cannot be forced to be the only voter, because it has no configuration`,
      );
    }

    const error = catchErrorMessage(() => {
      server.state = this.recoverState(server, act.disk);
      // A lost or forced disk does not hold what the node wrote, so rebuild it from the state.
      if (act.disk) server.disk = diskOf(server.state);
      server.up = true;
      this.startTimer(server, 'election');
    });

    return {
      act,
      time: this.now,
      node: act.node,
      before,
      after: server.state,
      diskBefore,
      diskAfter: server.disk,
      ...(error !== undefined && { error }),
    };
  }

  /** Returns the state in which a node restarts. */
  private recoverState({ id, disk }: Server, diskChange: RestartAct['disk']): NodeState {
    const peers = this.peersOf(id);
    if (diskChange === 'lost') {
      return { ...this.node.init(id, peers), ...bootstrapState(id, this.start[id]) };
    }

    const saved = diskChange === 'forced' ? asOnlyVoter(id, disk.synced) : disk.synced;
    return this.node.init(id, peers, saved);
  }

  /**
   * Hands an event to a node, and carries out its effects. With `act.crashAfter`, the node crashes
   * after that many effects, and the rest never happen.
   */
  private handle(act: NodeAct, server: Server, event: NodeEvent, envelope?: Envelope): Step {
    const { state: before, disk: diskBefore } = server;
    const { crashAfter } = act;
    const crashes = crashAfter !== undefined;

    // The node's step is all or nothing. Its own code, the check of the receivers, and its writes
    // can each throw, so `result` and `effects` are assigned last. Until then, they say "nothing".
    let result: StepResult<NodeState> = { state: before, effects: noEffects };
    let effects = noEffects;
    const error = catchErrorMessage(() => {
      const returned = this.node.step(before, event);
      const allEffects = normalizeEffects(returned);
      const carriedOut = crashes ? allEffects.slice(0, crashAfter) : allEffects;
      assertReceiversExist(carriedOut, this.nodes);
      server.disk = afterWrites(diskBefore, carriedOut);
      result = returned;
      effects = carriedOut.map(this.withUniqueMessage);
    });

    const sent = this.sendAndSetTimers(server, effects);
    if (crashes) this.crash(server);
    const { state: intendedState, fired } = result;
    server.state = crashes ? leftByCrash(before, diskBefore, server.disk, effects) : intendedState;

    const step: Writable<Step> = {
      act,
      time: this.now,
      node: server.id,
      event,
      before,
      after: server.state,
      diskBefore,
      diskAfter: server.disk,
      effects,
      sent,
    };
    // The optional fields are assigned, not spread, because this is the project's hottest path.
    if (envelope) step.envelope = envelope;
    if (fired) step.fired = fired;
    if (crashes) step.lost = intendedState;
    if (error !== undefined) step.error = error;
    return step;
  }

  /**
   * Copies the effect's message if the same object was sent before. Checks and test runs tell
   * messages apart by identity, but a node may resend a cached reply.
   */
  private readonly withUniqueMessage = (effect: Effect): Effect => {
    if (effect.type !== 'send') return effect;
    if (this.sentMessages.has(effect.message)) return { ...effect, message: { ...effect.message } };
    this.sentMessages.add(effect.message);
    return effect;
  };

  /**
   * Carries out the effects on messages and timers in their order, and returns the messages that
   * were sent.
   */
  private sendAndSetTimers(server: Server, effects: readonly Effect[]): Envelope[] {
    const sent: Envelope[] = [];
    for (const effect of effects) {
      if (effect.type === 'send') {
        sent.push(this.launch(effect.message));
      } else if (effect.type === 'restartTimer') {
        this.startTimer(server, effect.timer);
      } else if (effect.type === 'stopTimer') {
        server.timers.delete(effect.timer);
      }
    }
    return sent;
  }

  private launch(message: Message): Envelope {
    return this.network.launch(message, this.now + this.timing.latency(message));
  }

  private startTimer(server: Server, timer: TimerName): void {
    const clockRate = this.clockRates[server.id] ?? 1;
    const durationMs = this.timing[timer]() / clockRate;
    server.timers.set(timer, this.now + durationMs);
  }

  private peersOf(id: NodeId): NodeId[] {
    return this.nodes.filter((other) => other !== id);
  }

  private assertExists(id: NodeId): void {
    this.server(id);
  }

  private runningServer(id: NodeId): Server {
    const server = this.server(id);
    if (!server.up) throw new ImpossibleAct(`${id} is down`);
    return server;
  }

  private server(id: NodeId): Server {
    const server = this.servers.get(id);
    if (server) return server;
    throw new ImpossibleAct(`There is no node ${id}; the nodes are ${this.nodes.join(', ')}`);
  }
}

/**
 * Returns the fields that give a node the cluster's first voters, if its start state has them in a
 * snapshot at index 0. Like the node's name, they survive the loss of its disk.
 */
function bootstrapState(id: NodeId, { snapshot }: Partial<NodeState> = {}): Partial<NodeState> {
  if (snapshot?.lastIncludedIndex !== 0 || !snapshot.configuration) return {};
  const { configuration } = snapshot;
  return { snapshot, configuration, peers: configuration.flat().filter((other) => other !== id) };
}

/** Runs a node's code, and returns the message of the error that it throws, if any. */
function catchErrorMessage(attempt: () => void): string | undefined {
  try {
    attempt();
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
