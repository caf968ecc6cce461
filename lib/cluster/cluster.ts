// A Cluster deterministically simulates nodes, their disks, messages in flight, timers, a virtual clock, and every fault. It
// does nothing on its own: its caller decides what happens next, one act at a time.

import { normalizeEffects } from '../meaning/fields.ts';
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

export type Start = Readonly<Record<NodeId, Partial<NodeState>>>;

export interface ClusterOptions {
  readonly nodes: readonly NodeId[];
  /** For each node, these fields replace those that `init` returns. */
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

type Writable<T> = { -readonly [Field in keyof T]: T[Field] };

const nothing: readonly Effect[] = [];

/**
 * A node that a reader times out gets this head start over the other election timers. It is long enough for a pre-vote, a vote, and
 * the winner's first heartbeat, even with the playground's slow messages.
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
  private readonly sentObjects = new WeakSet<Message>();
  private readonly network = new SimulatedNetwork();

  /**
   * Starts a node for each name, with its election timer running (§5.2), the heartbeat timer of a leader, and the contact timer of
   * a node that hears from one (chapter 7).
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
      if (server.state.role === 'leader') this.startTimer(server, 'heartbeat');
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

  /** Returns a function that tells whether a timer of the node is running at the time of the call. */
  timersOf(id: NodeId): (timer: TimerName) => boolean {
    const { timers } = this.server(id);
    return (timer) => timers.has(timer);
  }

  /** Returns what a node would do with an event, but changes nothing. Returns undefined if the node throws. */
  ask(state: NodeState, event: NodeEvent): StepResult<NodeState> | undefined {
    let result: StepResult<NodeState> | undefined;
    errorIn(() => (result = this.node.step(state, event)));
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

  /** Makes a message in flight due later. That takes no act, because the order of the deliveries records it. */
  delay(envelope: Writable<Envelope>, byMs: number): void {
    envelope.dueAt += byMs;
  }

  /** Makes the running election timers due at these times, so that a reader takes over with the timers that were shown. */
  setElectionTimers(due: Readonly<Record<NodeId, { readonly election?: number }>> = {}): void {
    for (const { id, timers } of this.servers.values()) {
      const dueAt = due[id]?.election;
      if (dueAt !== undefined && timers.has('election')) timers.set('election', dueAt);
    }
  }

  /** Lets the clock run to a time, in virtual milliseconds. */
  advanceTo(time: number): void {
    this.now = Math.max(this.now, time);
  }

  /** Carries out one act. Throws ImpossibleAct, and changes nothing, when that is not possible now. */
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
        return this.handle(act, this.serverUp(act.node), this.requestOf(act));
      case 'partition':
        this.network.partition(this.nodes, act.groups);
        return { act, time: this.now };
      case 'cut':
        this.network.cut(this.server(act.from).id, this.server(act.to).id);
        return { act, time: this.now };
      case 'heal':
        this.network.heal();
        return { act, time: this.now };
      case 'crash':
        this.crash(this.serverUp(act.node));
        return { act, time: this.now, node: act.node };
      case 'restart':
        return this.restart(act);
      case 'observed':
        throw new ImpossibleAct('Only a real system has done this');
    }
  }

  /** Hands a message to its receiver, no earlier than its latency allows. */
  private deliver(act: Extract<Act, { type: 'deliver' }>): Step {
    const envelope = this.find(act.message);
    const { from, to } = envelope.message;
    if (!this.connected(from, to)) throw new ImpossibleAct(`The link from ${from} to ${to} is cut`);
    const server = this.serverUp(to);
    this.network.takeOut(envelope);
    this.advanceTo(envelope.dueAt);
    return this.handle(act, server, envelope.message, envelope);
  }

  /** Lets a running timer run out, no earlier than it is due, unless a reader times out this node alone. */
  private timeout(act: Extract<Act, { type: 'timeout' }>): Step {
    const { node, timer } = act;
    const server = this.server(node);
    const dueAt = server.timers.get(timer);
    if (dueAt === undefined) throw new ImpossibleAct(`${node} has no ${timer} timer running`);
    server.timers.delete(timer);
    // A lease may rest on the timers of a node that hears from a leader, so they never run out early (expire.ts).
    if (!act.alone || server.state.hearsLeader) this.advanceTo(dueAt);
    if (act.alone) this.postponeElections();
    return this.handle(act, server, timeoutEvent[timer]);
  }

  /** Restarts the election timers that are about to run out, or that a script has left overdue. */
  private postponeElections(): void {
    for (const server of this.servers.values()) {
      const dueAt = server.timers.get('election') ?? Infinity;
      if (dueAt < this.now + headStartMs) this.startTimer(server, 'election');
    }
  }

  /** Turns the act of a client or an administrator into the event that the node handles. */
  private requestOf(act: Extract<Act, { type: 'request' | 'change' | 'transfer' }>): LocalEvent {
    switch (act.type) {
      case 'request': {
        const { type: _type, node: _node, crashAfter: _crashAfter, ...command } = act;
        return { type: 'ClientRequest', ...command };
      }
      case 'change': {
        if (act.voters.length === 0) throw new ImpossibleAct('A cluster needs at least one voter');
        const voters = [...new Set(act.voters.map((id) => this.server(id).id))].sort();
        return { type: 'ChangeConfiguration', voters };
      }
      case 'transfer':
        return { type: 'TransferLeadership', target: this.server(act.target).id };
    }
  }

  private readonly peersOf = (id: NodeId) => this.nodes.filter((other) => other !== id);

  /** Stops a node. Only what is durable survives: unsynced writes are lost. */
  private crash(server: Server): void {
    server.up = false;
    server.timers.clear();
    server.disk = afterCrash(server.disk);
  }

  /** Starts a crashed node again from its disk, which may have been lost or changed in the meantime. */
  private restart(act: Extract<Act, { type: 'restart' }>): Step {
    const server = this.server(act.node);
    if (server.up) throw new ImpossibleAct(`${act.node} is already running`);
    const { state: before, disk } = server;
    if (act.disk === 'forced' && !before.configuration) {
      throw new ImpossibleAct(`${act.node} has no list of voters that could be forced`);
    }
    const error = errorIn(() => {
      const { id } = server;
      const saved = act.disk === 'forced' ? asOnlyVoter(id, disk.synced) : disk.synced;
      server.state =
        act.disk === 'lost'
          ? { ...this.node.init(id, this.peersOf(id)), ...bootstrapState(id, this.start[id]) }
          : this.node.init(id, this.peersOf(id), saved);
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
      diskBefore: disk,
      diskAfter: server.disk,
      ...(error !== undefined && { error }),
    };
  }

  /** Hands an event to a node and carries out its effects, up to where it crashes if the act says so. */
  private handle(act: NodeAct, server: Server, event: NodeEvent, envelope?: Envelope): Step {
    const { state: before, disk: diskBefore } = server;
    const { crashAfter } = act;
    const crashes = crashAfter !== undefined;
    let result: ReturnType<RaftNode['step']> = { state: before, effects: nothing };
    let effects = nothing;
    const error = errorIn(() => {
      const found = this.node.step(before, event);
      const carriedOut = crashes
        ? normalizeEffects(found).slice(0, crashAfter)
        : normalizeEffects(found);
      assertReceiversExist(carriedOut, this.nodes);
      server.disk = afterWrites(diskBefore, carriedOut);
      result = found;
      effects = carriedOut.map(this.withOwnMessage);
    });
    const sent = this.perform(server, effects);
    if (crashes) this.crash(server);
    const { state, fired } = result;
    server.state = crashes ? leftByCrash(before, diskBefore, server.disk, effects) : state;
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
    // The optional fields are assigned instead of spread, because this is the project's hottest path.
    if (envelope) step.envelope = envelope;
    if (fired) step.fired = fired;
    if (crashes) step.lost = state;
    if (error !== undefined) step.error = error;
    return step;
  }

  /** Copies a message that was sent before. Checks and trials tell messages apart by identity, but a node may resend a cached reply. */
  private readonly withOwnMessage = (effect: Effect): Effect => {
    if (effect.type !== 'send') return effect;
    if (this.sentObjects.has(effect.message)) return { ...effect, message: { ...effect.message } };
    this.sentObjects.add(effect.message);
    return effect;
  };

  /** Carries out the effects that send a message or set a timer, in their order. Returns the messages that were sent. */
  private perform(server: Server, effects: readonly Effect[]): Envelope[] {
    const sent: Envelope[] = [];
    for (const effect of effects) {
      if (effect.type === 'send') {
        sent.push(this.launch(effect.message));
      } else if (effect.type === 'restartTimer') this.startTimer(server, effect.timer);
      else if (effect.type === 'stopTimer') server.timers.delete(effect.timer);
    }
    return sent;
  }

  private launch(message: Message): Envelope {
    return this.network.launch(message, this.now + this.timing.latency(message));
  }

  private startTimer(server: Server, timer: TimerName): void {
    const { [server.id]: clockRate = 1 } = this.clockRates;
    server.timers.set(timer, this.now + this.timing[timer]() / clockRate);
  }

  /** Returns the message in flight at an address. Throws ImpossibleAct if there is none. */
  find(address: Address): Envelope {
    this.server(address.from);
    this.server(address.to);
    return this.network.find(address);
  }

  private serverUp(id: NodeId): Server {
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

/** Returns the cluster's bootstrap configuration, if the start has one. Like a node's name, it survives the loss of the disk. */
function bootstrapState(id: NodeId, { snapshot }: Partial<NodeState> = {}): Partial<NodeState> {
  if (snapshot?.lastIncludedIndex !== 0 || !snapshot.configuration) return {};
  const { configuration } = snapshot;
  return { snapshot, configuration, peers: configuration.flat().filter((other) => other !== id) };
}

/** Runs a node's code, and returns the message of the error that it throws, if any. */
function errorIn(attempt: () => void): string | undefined {
  try {
    attempt();
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
