// A Run drives a cluster one act at a time, and checks every property after each step. Scenarios, random schedules, replays,
// searches, and people at a terminal all drive a cluster through this class.

import type { PropertyChecker } from '../checks/checker.ts';
import { createChecker } from '../checks/checker.ts';
import type { NodeStep, Property, Violation } from '../checks/property.ts';
import { differences } from '../node/canonical.ts';
import type { ClientCommand, NodeId, NodeState, RaftNode, TimerName } from '../node/contract.ts';
import type { TurningPoint } from '../trace/trace.gen.ts';
import type { ClusterOptions } from './cluster.ts';
import { Cluster } from './cluster.ts';
import { ImpossibleAct } from './network.ts';
import type { ChoiceReader } from './questions.ts';
import { noNode, inferYesNoChoices } from './questions.ts';
import type { Random, Timing } from './random.ts';
import { randomFrom, scriptedTiming, createSeededTiming } from './random.ts';
import type { Faults, Load } from './schedule.ts';
import { isNodeAct, runRandomSchedule } from './schedule.ts';
import type { Act, Address, Envelope, Narration, Step } from './step.ts';

export interface RunOptions extends ClusterOptions {
  readonly properties?: readonly Property[];
  /** Determines every random choice of the run. Without a seed, everything takes the shortest time. */
  readonly seed?: number;
  /** Replaces the usual durations of messages and timers. */
  readonly timing?: (random: Random, seed: number) => Timing;
}

/** The name under which a run fails when a node throws, or does something that the contract of a node rules out. */
export const nodeError = 'A node never throws';

/** Describes a moment by the values of some fields, as in `{ A: { role: 'leader' } }`. */
type Fields = Readonly<Record<NodeId, object>>;

/** A turning point is about the last step, unless its subject names an earlier step or certain messages. */
type Subject = Pick<TurningPoint, 'stepsAgo' | 'arrived' | 'lost' | 'inFlight'>;

export class Run {
  readonly cluster: Cluster;
  /** The acts so far, from which the run can be replayed. */
  readonly acts: Act[] = [];
  /** The first violation of a property, or the first error that a node threw. */
  violation: Violation | undefined;
  /** The moments that the author has named so far. */
  readonly turningPoints: TurningPoint[] = [];
  readonly random: Random;
  private readonly listeners: ((step: Step) => void)[] = [];
  private readonly check: PropertyChecker;
  private crashNext: number | undefined;
  private narration: Narration = {};
  /** Notes that wait until the nodes reach the states that they describe. */
  private notes: { readonly note: string; readonly once: Fields }[] = [];
  /** Confirms the right choice of the question about the next step. */
  private reading: ChoiceReader | undefined;
  /** Questions whose right choice is not what happened. */
  private readonly refuted: string[] = [];
  private inPrologue = false;
  private load: Load | undefined;

  constructor(node: RaftNode, options: RunOptions) {
    const { nodes, properties = [], seed } = options;
    const usual = (random: Random) =>
      seed === undefined ? scriptedTiming : createSeededTiming(random);
    const { timing = usual } = options;
    this.random = randomFrom(seed ?? 0);
    this.cluster = new Cluster(node, timing(this.random, seed ?? 0), options);
    this.check = createChecker(properties);
    const atStart = nodes.map((id) => this.check({ step: 0, node: id, state: this.stateOf(id) }));
    this.violation = atStart.find((found) => found !== undefined);
  }

  /** The number of steps so far. */
  get steps(): number {
    return this.acts.length;
  }

  /**
   * Carries out one act. Throws ImpossibleAct, and changes nothing, when that is not possible now. A node that throws
   * has done nothing in that step, and the run has a violation.
   */
  act(act: Act): Step {
    const step: Step = Object.assign(this.cluster.act(this.withCrash(act)), this.narration);
    if (this.inPrologue) Object.assign(step, { prologue: true });
    this.narration = {};
    if (this.notes.length > 0) this.attachNotes(step);
    if (this.reading) this.confirm(step, this.reading);
    this.acts.push(step.act);
    this.violation ??= this.violationIn(step);
    for (const listener of this.listeners) listener(step);
    return step;
  }

  /** Carries out an act if it is possible now. */
  attempt(act: Act): Step | undefined {
    try {
      return this.act(act);
    } catch (error) {
      if (error instanceof ImpossibleAct) return undefined;
      throw error;
    }
  }

  /** Shows every later step to a listener. */
  listen(listener: (step: Step) => void): void {
    this.listeners.push(listener);
  }

  /** Lets the cluster run by itself for a while on the virtual clock, or until something goes wrong. */
  runFor(milliseconds: number, during: Faults & Load = {}): void {
    runRandomSchedule(
      this,
      this.random,
      milliseconds,
      this.load ? { ...this.load, ...during } : during,
    );
  }

  /** Calls `play`, and applies this load, such as clients' writes, during each `runFor` inside it. */
  underLoad(load: Load, play: () => void): void {
    const before = this.load;
    this.load = load;
    try {
      play();
    } finally {
      this.load = before;
    }
  }

  stateOf(id: NodeId): NodeState {
    return this.cluster.stateOf(id);
  }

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

  /** Delivers every message that is in flight now, oldest first, but not those they cause. */
  deliverAll(): void {
    for (const envelope of [...this.cluster.inFlight]) this.deliverEnvelope(envelope);
  }

  /** Loses every message that is in flight now. */
  dropAll(): void {
    for (const envelope of [...this.cluster.inFlight]) {
      this.act({ type: 'drop', message: this.cluster.addressOf(envelope) });
    }
  }

  /**
   * Delivers every message in flight and all that they cause, until nothing is left. With nodes named, delivers only
   * messages between them.
   */
  settle(...among: NodeId[]): void {
    const concerns = ({ message: { from, to } }: Envelope) =>
      among.length === 0 || (among.includes(from) && among.includes(to));
    for (let count = 0; count < 10_000; count++) {
      const next = this.cluster.inFlight.find(concerns);
      if (!next) return;
      this.deliverEnvelope(next);
    }
    throw new Error('the nodes send messages without end');
  }

  /** Lets a timer of a node run out. */
  timeout(node: NodeId, timer: TimerName = 'election'): Step {
    return this.act({ type: 'timeout', node, timer });
  }

  /**
   * Until the election timer of a node runs out, the leader sends its heartbeats, as a prologue. They reach these followers,
   * and so does everything else between them. What goes to other nodes stays in flight, or is lost over a cut link.
   */
  beatUntilTimeout(waiting: NodeId, leader: NodeId, ...followers: NodeId[]): void {
    const due = (node: NodeId, timer: TimerName) => this.cluster.timerDue(node, timer) ?? Infinity;
    const isNext = () => due(leader, 'heartbeat') < due(waiting, 'election');
    if (!isNext()) return;
    this.note(
      `${leader} sends heartbeats, which will reach ${followers.join(' and ') || 'nobody'}.`,
    );
    this.prologue(() => {
      while (isNext()) {
        this.timeout(leader, 'heartbeat');
        this.settle(leader, ...followers);
      }
    });
  }

  /** A client sends a command to a node. A `ClientCommand` can also name the client's session, or a way to read. */
  request(node: NodeId, request: string | ClientCommand): Step {
    const asked = typeof request === 'string' ? { command: request } : request;
    return this.act({ type: 'request', node, ...asked });
  }

  /** An administrator asks a node to make these nodes the only voters. */
  change(node: NodeId, ...voters: NodeId[]): Step {
    return this.act({ type: 'change', node, voters: [...voters].sort() });
  }

  /** An administrator asks a node to hand leadership to another. */
  transfer(node: NodeId, target: NodeId): Step {
    return this.act({ type: 'transfer', node, target });
  }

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

  /** A crashed node comes back empty, under its old name. */
  restartEmpty(node: NodeId): Step {
    return this.act({ type: 'restart', node, disk: 'lost' });
  }

  /** Restarts a crashed node as the only voter, bypassing consensus. This is unsafe: committed entries can be lost. */
  forceNewCluster(node: NodeId): Step {
    return this.act({ type: 'restart', node, disk: 'forced' });
  }

  /** The node that handles the next act crashes after carrying out this many of its effects. */
  crashAfter(effects: number): void {
    this.crashNext = effects;
  }

  /** A node crashes, and its disk is gone for good. */
  destroy(node: NodeId): Step {
    this.narration = { ...this.narration, disk: 'destroyed' };
    return this.crash(node);
  }

  /** Marks the next step's write as slow. The script itself must hold back the node and its new messages. */
  stallDisk(): void {
    this.narration = { ...this.narration, disk: 'stalls' };
  }

  /** Names the moment that the run has reached, and says why it matters. */
  turningPoint(title: string, says: string, subject?: Subject): void {
    this.turningPoints.push({ step: this.steps, title, says, ...subject });
  }

  /** Names the turning point that best shows the idea of the run. */
  mainPoint(title: string, says: string, subject?: Subject): void {
    this.turningPoints.push({ step: this.steps, title, says, ...subject, main: true });
  }

  /** Comments on the next step, or on the first one after which some nodes are in these states. */
  note(note: string, once: Fields = {}): void {
    this.notes.push({ note, once });
  }

  /** Lists the script's claims that did not come true: notes whose states were never reached, and questions whose answer was wrong. */
  get untold(): readonly string[] {
    return [...this.notes.map(({ note }) => note), ...this.refuted];
  }

  /** Asks the reader a question before the next step is shown. The right choice comes first, and `reading` confirms it. */
  ask(
    asks: string,
    answer: string,
    choices = inferYesNoChoices(answer),
    reading?: ChoiceReader,
  ): void {
    this.narration = { ...this.narration, question: { asks, answer }, choices };
    this.reading = reading;
  }

  /** Asks the reader to point at a node, or at none. */
  askWhich(asks: string, answer: string, right: NodeId, reading?: ChoiceReader): void {
    this.ask(asks, answer, [...new Set([right, ...this.cluster.nodes, noNode])], reading);
  }

  /** Plays steps that only lead up to the point of a scenario. Pages and diagrams abbreviate them. */
  prologue(steps: () => void): void {
    const { inPrologue } = this;
    this.inPrologue = true;
    try {
      steps();
    } finally {
      this.inPrologue = inPrologue;
    }
  }

  private attachNotes(step: Step): void {
    const isTrue = (once: Fields) =>
      Object.entries(once).every(([id, is]) => differences(is, this.stateOf(id)).length === 0);
    const now = this.notes.filter(({ once }) => isTrue(once));
    if (now.length > 0) Object.assign(step, { note: now.map(({ note }) => note).join(' ') });
    this.notes = this.notes.filter((each) => !now.includes(each));
  }

  private confirm({ question, choices = [] }: Step, reading: ChoiceReader): void {
    this.reading = undefined;
    const found = reading(new Map(this.cluster.nodes.map((id) => [id, this.stateOf(id)])));
    const shown = String(found ?? noNode);
    if (shown !== choices[0]) this.refuted.push(`${question?.asks} The run says: ${shown}`);
  }

  /** A message to a crashed node, or over a cut link, is lost. */
  private deliverEnvelope(envelope: Envelope): void {
    const { from, to } = envelope.message;
    const arrives = this.cluster.isUp(to) && this.cluster.connected(from, to);
    this.act({ type: arrives ? 'deliver' : 'drop', message: this.cluster.addressOf(envelope) });
  }

  private withCrash(act: Act): Act {
    const crashAfter = this.crashNext;
    if (crashAfter === undefined) return act;
    this.crashNext = undefined;
    if (isNodeAct(act)) return { ...act, crashAfter };
    throw new Error(`expected an act that a node handles after crashAfter, found ${act.type}`);
  }

  private violationIn(step: Step): Violation | undefined {
    const { node, event, error } = step;
    const now = nodeStepOf(this.steps, step, this.cluster);
    if (error === undefined) return now && this.check(now);
    return {
      property: nodeError,
      paper: 'the contract of a node',
      earlier: { step: this.steps, says: `${node} handles ${event?.type ?? 'its restart'}` },
      later: { step: this.steps, says: `it throws: ${error}` },
    };
  }
}

/** Returns the view of a step that properties check, or undefined if no node took part in the step. */
export function nodeStepOf(number: number, step: Step, cluster?: Cluster): NodeStep | undefined {
  const { act, node, event, after, effects, lost, diskBefore, diskAfter } = step;
  if (node === undefined || !after) return undefined;
  // The result always has the same fields, so that the JIT sees one object shape. Properties read them on the hot path.
  return {
    step: number,
    node,
    state: after,
    event: lost ? undefined : event,
    interrupted: lost ? event : undefined,
    effects,
    lost,
    diskBefore,
    diskAfter,
    restarted: act.type === 'restart',
    isRunning: cluster?.timersOf(node),
    received: undefined,
    contact: undefined,
  };
}

const address = (type: string, from: NodeId, to: NodeId, nth: number): Address =>
  nth === 1 ? { type, from, to } : { type, from, to, nth };
