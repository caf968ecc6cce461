// A Run drives a simulated cluster, and checks Raft's invariants (the "properties") after each
// step. An "act" is one input, such as "deliver this message" or "crash B", and a "step" is an act
// with its result. Scripts, random schedules, replays, and readers all go through a Run.
//
// `act` is the core, and most other methods are shorthands for it. The last group of public methods
// lets a lesson add notes and questions, which don't affect the simulation (see annotations.ts).

import type { PropertyChecker } from '../checks/checker.ts';
import { createChecker } from '../checks/checker.ts';
import type { NodeStep, Property, Violation } from '../checks/property.ts';
import type { ClientCommand, NodeId, NodeState, RaftNode, TimerName } from '../node/contract.ts';
import type { TurningPoint } from '../trace/trace.gen.ts';
import type { ExpectedFields } from './annotations.ts';
import { Annotations } from './annotations.ts';
import type { ClusterOptions } from './cluster.ts';
import { Cluster } from './cluster.ts';
import { ImpossibleAct } from './network.ts';
import type { ChoiceReader } from './questions.ts';
import { noNode, inferYesNoChoices } from './questions.ts';
import type { Random, Timing } from './random.ts';
import { randomFrom, scriptedTiming, createSeededTiming } from './random.ts';
import type { Faults, Load } from './schedule.ts';
import { isNodeAct, runRandomSchedule } from './schedule.ts';
import type { Act, Address, Envelope, Step } from './step.ts';

export interface RunOptions extends ClusterOptions {
  /** The invariants to check after each step. */
  readonly properties?: readonly Property[];
  /** Determines every random choice. Without a seed, messages and timers take fixed times. */
  readonly seed?: number;
  /** Replaces the default durations of messages and timers. */
  readonly timing?: (random: Random, seed: number) => Timing;
}

/**
 * The property that a run reports as violated when a node throws, or does something that its
 * contract rules out, such as sending to a node that does not exist.
 */
export const nodeError = 'A node finishes every step';

/** Says that a turning point is about an earlier step or certain messages, not the last step. */
type Subject = Pick<TurningPoint, 'stepsAgo' | 'arrived' | 'lost' | 'inFlight'>;

/** `settle` gives up after this many steps, because faulty nodes may never stop sending. */
const maxSettleSteps = 10_000;

export class Run {
  readonly cluster: Cluster;
  /** The acts so far, from which the run can be replayed. */
  readonly acts: Act[] = [];
  /** The first violation of a property, or the first error that a node threw. */
  violation: Violation | undefined;
  /** The key moments that a lesson's script has named so far. */
  readonly turningPoints: TurningPoint[] = [];
  readonly random: Random;
  private readonly listeners: ((step: Step) => void)[] = [];
  private readonly check: PropertyChecker;
  private readonly annotations: Annotations;
  /** Set by `crashAfter`, and used up by the next act. */
  private effectsBeforeCrash: number | undefined;
  /** Set for the duration of `underLoad`. */
  private load: Load | undefined;

  constructor(node: RaftNode, options: RunOptions) {
    const { nodes, properties = [], seed } = options;
    const defaultTiming = (random: Random) =>
      seed === undefined ? scriptedTiming : createSeededTiming(random);
    const { timing = defaultTiming } = options;

    this.random = randomFrom(seed ?? 0);
    this.cluster = new Cluster(node, timing(this.random, seed ?? 0), options);
    this.annotations = new Annotations(this.cluster);

    // The checker has to see every initial state, and those may already violate a property.
    this.check = createChecker(properties);
    const atStart = nodes.map((id) => this.check({ step: 0, node: id, state: this.stateOf(id) }));
    this.violation = atStart.find((violation) => violation !== undefined);
  }

  /** The number of steps so far. */
  get steps(): number {
    return this.acts.length;
  }

  stateOf(id: NodeId): NodeState {
    return this.cluster.stateOf(id);
  }

  /**
   * Carries out one act, and checks the properties. If the act is not possible now, this throws
   * ImpossibleAct and leaves the cluster as it is. If a node throws, the node has done nothing in
   * that step, and the run has a violation.
   */
  act(act: Act): Step {
    const step = this.cluster.act(this.withPendingCrash(act));
    this.annotations.attachTo(step);
    this.acts.push(step.act);

    // Only the first violation is kept, so later steps are not checked.
    this.violation ??= this.findViolation(step);
    for (const listener of this.listeners) listener(step);
    return step;
  }

  /** Like `act`, but returns undefined if the act is not possible now. */
  attempt(act: Act): Step | undefined {
    try {
      return this.act(act);
    } catch (error) {
      if (error instanceof ImpossibleAct) return undefined;
      throw error;
    }
  }

  /** Calls the listener after every later step. */
  listen(listener: (step: Step) => void): void {
    this.listeners.push(listener);
  }

  // Letting time pass

  /** Lets the cluster run by itself on the virtual clock. It stops early at a violation. */
  runFor(milliseconds: number, during: Faults & Load = {}): void {
    const faultsAndLoad = this.load ? { ...this.load, ...during } : during;
    runRandomSchedule(this, this.random, milliseconds, faultsAndLoad);
  }

  /**
   * Calls `play`, and applies this load, such as clients' writes, during each `runFor` inside it.
   */
  underLoad(load: Load, play: () => void): void {
    const outerLoad = this.load;
    this.load = load;
    try {
      play();
    } finally {
      this.load = outerLoad;
    }
  }

  /** Lets a timer of a node run out. */
  timeout(node: NodeId, timer: TimerName = 'election'): Step {
    return this.act({ type: 'timeout', node, timer });
  }

  /**
   * Lets the leader send heartbeats until the election timer of `waiting` is due before the next
   * heartbeat. The steps are marked as a prologue. The leader and `followers` exchange all their
   * messages. Messages to other nodes stay in flight, or are lost over a cut link.
   */
  beatUntilTimeout(waiting: NodeId, leader: NodeId, ...followers: NodeId[]): void {
    const dueAt = (node: NodeId, timer: TimerName) =>
      this.cluster.timerDue(node, timer) ?? Infinity;
    const isHeartbeatNext = () => dueAt(leader, 'heartbeat') < dueAt(waiting, 'election');
    if (!isHeartbeatNext()) return;

    const receivers = followers.join(' and ') || 'nobody';
    this.note(`${leader} sends heartbeats, which will reach ${receivers}.`);
    this.prologue(() => {
      while (isHeartbeatNext()) {
        this.timeout(leader, 'heartbeat');
        this.settle(leader, ...followers);
      }
    });
  }

  // Messages

  /** Delivers the oldest message of a type between two nodes, or the nth oldest. */
  deliver(type: string, from: NodeId, to: NodeId, nth = 1): Step {
    return this.act({ type: 'deliver', message: address(type, from, to, nth) });
  }

  /** Delivers a message, and then the reply to it. */
  roundTrip(type: string, from: NodeId, to: NodeId): Step {
    this.deliver(type, from, to);
    return this.deliver(`${type}Reply`, to, from);
  }

  drop(type: string, from: NodeId, to: NodeId, nth = 1): Step {
    return this.act({ type: 'drop', message: address(type, from, to, nth) });
  }

  duplicate(type: string, from: NodeId, to: NodeId, nth = 1): Step {
    return this.act({ type: 'duplicate', message: address(type, from, to, nth) });
  }

  /** Delivers the messages now in flight, oldest first, but not the messages that they cause. */
  deliverAll(): void {
    for (const envelope of [...this.cluster.inFlight]) this.deliverOrDrop(envelope);
  }

  /** Loses every message that is in flight now. */
  dropAll(): void {
    for (const envelope of [...this.cluster.inFlight]) {
      this.act({ type: 'drop', message: this.cluster.addressOf(envelope) });
    }
  }

  /**
   * Delivers the messages in flight, and the messages that they cause, until none is left. If nodes
   * are named, only messages between those nodes are delivered.
   */
  settle(...among: NodeId[]): void {
    const isIncluded = ({ message: { from, to } }: Envelope) =>
      among.length === 0 || (among.includes(from) && among.includes(to));

    for (let count = 0; count < maxSettleSteps; count++) {
      const next = this.cluster.inFlight.find(isIncluded);
      if (!next) return;
      this.deliverOrDrop(next);
    }
    throw new Error('the nodes never stop sending messages');
  }

  // Clients and administrators

  /** A client sends a command to a node. A `ClientCommand` can add a session or a read mode. */
  request(node: NodeId, request: string | ClientCommand): Step {
    const fields = typeof request === 'string' ? { command: request } : request;
    return this.act({ type: 'request', node, ...fields });
  }

  /** An administrator asks a node to make these nodes the only voters. */
  change(node: NodeId, ...voters: NodeId[]): Step {
    return this.act({ type: 'change', node, voters: [...voters].sort() });
  }

  /** An administrator asks a node to hand leadership to another. */
  transfer(node: NodeId, target: NodeId): Step {
    return this.act({ type: 'transfer', node, target });
  }

  // Faults

  /** Splits the network into groups: cuts every link between them, and no other. */
  partition(...groups: readonly NodeId[][]): Step {
    return this.act({ type: 'partition', groups: [...groups] });
  }

  /** Cuts the link between two nodes in one direction only. */
  cut(from: NodeId, to: NodeId): Step {
    return this.act({ type: 'cut', from, to });
  }

  /** Restores every link. */
  heal(): Step {
    return this.act({ type: 'heal' });
  }

  crash(node: NodeId): Step {
    return this.act({ type: 'crash', node });
  }

  restart(node: NodeId): Step {
    return this.act({ type: 'restart', node });
  }

  /** Restarts a crashed node with an empty disk, under its old name. */
  restartEmpty(node: NodeId): Step {
    return this.act({ type: 'restart', node, disk: 'lost' });
  }

  /**
   * Restarts a crashed node as the only voter, bypassing consensus. This is unsafe: committed
   * entries can be lost.
   */
  forceNewCluster(node: NodeId): Step {
    return this.act({ type: 'restart', node, disk: 'forced' });
  }

  /** The node that handles the next act crashes after carrying out this many of its effects. */
  crashAfter(effects: number): void {
    this.effectsBeforeCrash = effects;
  }

  /** Crashes a node, and tells the reader that its disk is gone for good. */
  destroy(node: NodeId): Step {
    this.annotations.addToNextStep({ disk: 'destroyed' });
    return this.crash(node);
  }

  // Annotations for the reader of a lesson

  /**
   * Shows the next step's write as slow. The script itself must hold back the node and its new
   * messages.
   */
  stallDisk(): void {
    this.annotations.addToNextStep({ disk: 'stalls' });
  }

  /** Names the moment that the run has reached, and says why it matters. */
  turningPoint(title: string, says: string, subject?: Subject): void {
    this.turningPoints.push({ step: this.steps, title, says, ...subject });
  }

  /** Names the turning point that best shows the idea of the run. */
  mainPoint(title: string, says: string, subject?: Subject): void {
    this.turningPoints.push({ step: this.steps, title, says, ...subject, main: true });
  }

  /** Comments on the next step, or on the first step after which the nodes match `once`. */
  note(note: string, once: ExpectedFields = {}): void {
    this.annotations.addNote(note, once);
  }

  /**
   * Asks the reader the question `asks` before the next step is shown. List the right choice first.
   * If `reading` is given, it computes the right choice from the nodes' states after that step, and
   * `untold` reports a mismatch.
   */
  ask(
    asks: string,
    answer: string,
    choices = inferYesNoChoices(answer),
    reading?: ChoiceReader,
  ): void {
    this.annotations.addToNextStep({ question: { asks, answer }, choices });
    this.annotations.checkNextAnswerWith(reading);
  }

  /** Like `ask`, but the choices are the nodes and "None of them". */
  askWhich(asks: string, answer: string, right: NodeId, reading?: ChoiceReader): void {
    const choices = [...new Set([right, ...this.cluster.nodes, noNode])];
    this.ask(asks, answer, choices, reading);
  }

  /**
   * Plays steps that only lead up to the point of a scenario. Pages and diagrams abbreviate them.
   */
  prologue(steps: () => void): void {
    const wasInPrologue = this.annotations.inPrologue;
    this.annotations.inPrologue = true;
    try {
      steps();
    } finally {
      this.annotations.inPrologue = wasInPrologue;
    }
  }

  /**
   * The script's claims that have not come true: notes whose states were never reached, and
   * questions whose answer was wrong.
   */
  get untold(): readonly string[] {
    return this.annotations.unconfirmedClaims;
  }

  /** Delivers a message, or drops it if its receiver is down or its link is cut. */
  private deliverOrDrop(envelope: Envelope): void {
    const { from, to } = envelope.message;
    const arrives = this.cluster.isUp(to) && this.cluster.connected(from, to);
    this.act({ type: arrives ? 'deliver' : 'drop', message: this.cluster.addressOf(envelope) });
  }

  /** Adds the crash that `crashAfter` has announced, if any, to the act. */
  private withPendingCrash(act: Act): Act {
    const crashAfter = this.effectsBeforeCrash;
    if (crashAfter === undefined) return act;

    this.effectsBeforeCrash = undefined;
    if (isNodeAct(act)) return { ...act, crashAfter };
    throw new Error(
      `\`crashAfter\` must be followed by an act that a node handles, but the next act is ${act.type}`,
    );
  }

  private findViolation(step: Step): Violation | undefined {
    const { node, event, error } = step;
    if (error !== undefined) {
      return {
        property: nodeError,
        paper: 'the contract of a node',
        earlier: { step: this.steps, says: `${node} handles ${event?.type ?? 'its restart'}` },
        later: { step: this.steps, says: `it fails: ${error}` },
      };
    }

    const nodeStep = nodeStepOf(this.steps, step, this.cluster);
    return nodeStep && this.check(nodeStep);
  }
}

/**
 * Converts a step to the form that properties check. Returns undefined if no node's code ran, as in
 * a dropped message or a plain crash.
 */
export function nodeStepOf(number: number, step: Step, cluster?: Cluster): NodeStep | undefined {
  const { act, node, event, after, effects, lost, diskBefore, diskAfter } = step;
  if (node === undefined || !after) return undefined;

  // `lost` is the state that a crash during the step has kept the node from reaching.
  const crashedMidway = Boolean(lost);

  // The result always has the same fields, so that the JIT sees one object shape. Properties read
  // them on the hot path.
  return {
    step: number,
    node,
    state: after,
    event: crashedMidway ? undefined : event,
    interrupted: crashedMidway ? event : undefined,
    effects,
    lost,
    diskBefore,
    diskAfter,
    restarted: act.type === 'restart',
    isRunning: cluster?.timersOf(node),
    // The checker computes these two fields.
    received: undefined,
    contact: undefined,
  };
}

const address = (type: string, from: NodeId, to: NodeId, nth: number): Address =>
  nth === 1 ? { type, from, to } : { type, from, to, nth };
