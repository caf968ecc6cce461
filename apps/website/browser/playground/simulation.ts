// A cluster that runs by itself in continuous time, with a client that keeps writing. What happens
// depends only on the reader's moves, not on the frame rate, so a run can be rewound and shared.
//
// An "act" is one thing that is done to the cluster, such as delivering a message. A "move" is what
// the reader does with one click, and may take several acts. A "step" here is one automatic act or
// one move. A "moment" is the cluster's state after an act, with what a picture shows about it.

import type { Property, Violation } from '../../../../lib/checks/property.ts';
import { advanceToLoneTimeout } from '../../../../lib/cluster/expire.ts';
import {
  buildAllPowers,
  detectDiskPowers,
  listPossibleMoves,
} from '../../../../lib/cluster/moves.ts';
import type { Random } from '../../../../lib/cluster/random.ts';
import { createSeededTiming } from '../../../../lib/cluster/random.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { nextAct, nextDueAt } from '../../../../lib/cluster/schedule.ts';
import type { Act, Step } from '../../../../lib/cluster/step.ts';
import type { InFlightMessage } from '../../../../lib/cluster/world.ts';
import { worldOf } from '../../../../lib/cluster/world.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { firstMoment, nextMoment } from '../../../../lib/presentation/moment/moment.ts';
import { fieldOf } from '../../../../lib/presentation/moment/step-summary.ts';
import type { Caption } from '../../../../lib/presentation/narrator/caption.ts';
import { nextCaption } from '../../../../lib/presentation/narrator/caption.ts';
import { describeStepOutcome } from '../../../../lib/presentation/narrator/outcome.ts';
import type { NotableEvent } from '../../../../lib/presentation/narrator/events.ts';
import { findNotableEvent } from '../../../../lib/presentation/narrator/events.ts';
import type { NodeState, RaftNode } from '../../../../lib/node/contract.ts';
import type { Scene } from '../../../../lib/presentation/picture/scene.ts';
import type { RunFeatures } from '../../../../lib/presentation/picture/run-features.ts';
import { detectMomentFeatures } from '../../../../lib/presentation/picture/run-features.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import { describeAct } from '../../../../lib/trace/format-values.ts';
import type { LinkMove } from '../run/link-moves.ts';
import { withLinkMoves, withLoneCuts } from '../run/link-moves.ts';
import { PatientClient } from './patient-client.ts';

/**
 * Messages are slower than in the lessons' runs, so that the eye can follow one at a speed at which
 * a timeout doesn't take long.
 */
const latencyMs = { low: 15, high: 21 };
const writeEveryMs = 140;

/** For this long, the picture keeps showing that an entry was committed or deleted. */
const lingerMs = 90;
/** The picture has room for this many entries of each log. */
const entriesShown = 5;

/** A cluster may run for hours, so only the latest events are kept. */
const maxEvents = 60;

/**
 * A rewind replays the run from its start, and computing a moment takes longer than the act itself.
 * So we save the recent moments at this interval, and a replay computes only the moments after the
 * last such checkpoint.
 */
const stepsPerCheckpoint = 100;

/** The clock starts shortly before the earliest timeout, because nobody wants to wait for it. */
const startMs = 130;

export interface SimulationSetup {
  readonly node: RaftNode;
  readonly rules: readonly RuleInfo[];
  /** The number of nodes. */
  readonly size: number;
  /** The run stops when one of these properties is violated. */
  readonly properties?: readonly Property[] | undefined;
  /** True if the reader can cut and mend single links. */
  readonly cutsLinks?: boolean;
  /** True if the reader can restart a node with an empty disk, which voids Raft's guarantees. */
  readonly losesDisks?: boolean;
  /** For the front page: the client waits for each write, and a node that is cut off is alone. */
  readonly isSimple?: boolean;
  /** The run stops when it has this many steps, moves of the reader, or messages in flight. */
  readonly limits?: { readonly steps: number; readonly moves: number; readonly messages: number };
}

/** A move of the reader. */
export interface TimedMove {
  /** The number of steps before the move. */
  readonly step: number;
  /** The time on the virtual clock. */
  readonly timeMs: number;
  /** For example, `crash A`. */
  readonly name: string;
}

/** The moments of the last `lingerMs`, oldest first. */
type RecentMoments = readonly [Moment, ...Moment[]];

/** What a replay can't know at a step unless it has computed the moments before it. */
interface Checkpoint {
  readonly moments: RecentMoments;
  readonly caption: Caption;
}

export class Simulation {
  readonly run: Run;
  /** The number of steps so far. */
  steps = 0;
  /** Describes the latest step. */
  latestStepText = '';
  /** A sentence about the latest fault, repair, or change of a role. */
  notice = '';
  /** It changes with the steps, and not with the frames, so that a replay has the same caption. */
  caption: Caption;
  /** The number of writes that the automatic client has sent. */
  writes = 0;

  // The next four fields survive a rewind, so they may also cover steps after the current one.

  /** After a rewind, the later moves happen again, until the reader makes a new move. */
  readerMoves: readonly TimedMove[];
  /** The furthest step that the run has reached. */
  lastStep = 0;
  /** The crashes and elections, each with the step count right after it. */
  events: readonly (NotableEvent & { readonly step: number })[] = [];
  /** Element n is the checkpoint after n × `stepsPerCheckpoint` steps. */
  private checkpoints: readonly Checkpoint[] = [];

  private readonly setup: SimulationSetup;
  private recentMoments: RecentMoments;
  /** True during a replay up to a checkpoint, which computes no moments. */
  private isSkippingMoments = false;
  /** Selects what the picture draws, such as logs or disks. */
  private features: RunFeatures;
  private readerWrites = 0;
  private nextWriteAtMs = 0;
  /** With `isSimple`, this client replaces the one that writes without waiting for answers. */
  private readonly patientClient: PatientClient | undefined;
  /** The travel times of the messages in flight, by their ids. */
  private readonly flights = new Map<number, { readonly sentMs: number; readonly dueMs: number }>();
  /** Time that has passed but is not on the clock yet, which counts whole milliseconds. */
  private spareMs = 0;

  constructor(setup: SimulationSetup, readerMoves: readonly TimedMove[] = []) {
    this.setup = setup;
    this.readerMoves = readerMoves;
    this.patientClient = setup.isSimple ? new PatientClient() : undefined;

    const { node, size, properties = [] } = setup;
    const nodes = [...'ABCDEFG'].slice(0, size);
    const timing = (random: Random) => createSeededTiming(random, latencyMs);
    this.run = new Run(node, { nodes, seed: size, timing, properties });
    this.run.listen((result) => this.observeAct(result));
    this.run.cluster.advanceTo(startMs);

    this.recentMoments = [firstMoment(worldOf(this.run.cluster))];
    this.caption = nextCaption(undefined, this.latestMoment.world, this.notice);
    const hasDisks = false;
    const { majorities = false } = detectMomentFeatures(this.recentMoments[0], hasDisks);
    // A Paxos node takes requests, but it has no log, and answers no client.
    const servesClients = this.hasClient && this.states.some(({ log }) => log !== undefined);
    this.features = {
      majorities,
      clients: servesClients,
      logs: servesClients,
      timers: true,
      lastIndex: entriesShown,
    };
  }

  /** Everything that is needed to draw the cluster now. */
  get scene(): Scene {
    const { latestMoment: moment, features, violation } = this;
    const world = { ...moment.world, time: this.run.cluster.now };
    const exchanges =
      this.patientClient?.listExchanges(this.leaders.length > 0) ?? moment.exchanges;

    // A contradiction is a visibly broken guarantee. Any other violation gets just a title.
    const bareViolation = violation && {
      title: `Broken: ${violation.property}`,
      says: '',
      marks: [],
    };
    const contradiction = moment.contradiction ?? bareViolation;

    // The picture marks what has changed since this state.
    const since = this.recentMoments[0].before;
    return { features, moment: { ...moment, world, contradiction, exchanges }, since };
  }

  /** Returns how far a message has traveled, from 0 to 1. */
  readonly wayOf = ({ id }: InFlightMessage): number => {
    const flight = this.flights.get(id);
    if (!flight) return 1;

    const elapsedMs = this.run.cluster.now + this.spareMs - flight.sentMs;
    return Math.min(1, elapsedMs / Math.max(1, flight.dueMs - flight.sentMs));
  };

  get violation(): Violation | undefined {
    return this.run.violation;
  }

  /** The first chapters have no rule for a client's request. */
  get hasClient(): boolean {
    return this.setup.rules.some(({ on }) => on === 'ClientRequest');
  }

  /** True until a node of Paxos is asked for a value. Before that, timeouts do nothing. */
  get needsRequest(): boolean {
    return this.states.every((state) =>
      ['wanted', 'chosen'].every((field) => fieldOf(state, field) === null),
    );
  }

  /** True if the run has reached one of its limits. */
  get isFull(): boolean {
    const { limits } = this.setup;
    if (!limits) return false;

    const lastAllowedMove = this.readerMoves[limits.moves - 1];
    // After a rewind, that move may lie in the future, and then it doesn't count yet.
    const hasUsedAllMoves = lastAllowedMove && this.steps > lastAllowedMove.step;
    if (hasUsedAllMoves) return true;
    return this.steps >= limits.steps || this.run.cluster.inFlight.length >= limits.messages;
  }

  /** The moves that the reader can make now. */
  get moves(): readonly LinkMove[] {
    // The reader writes to y, so that their entry never looks like one of the client's.
    return this.listMoves({ expire: true, command: formatWrite('y', this.readerWrites) });
  }

  /** Makes the reader's move, if it is possible. After a rewind, this discards the old future. */
  make(name: string): void {
    const step = this.steps;
    const timeMs = this.run.cluster.now;
    if (!this.findMove(name)) return;

    // The old future goes first, because performing the move may add an event.
    this.events = this.events.filter((event) => event.step <= step);
    this.checkpoints = this.checkpoints.slice(0, Math.floor(step / stepsPerCheckpoint) + 1);
    if (!this.performMove(name)) return;

    const earlierMoves = this.readerMoves.filter((move) => move.step < step);
    this.readerMoves = [...earlierMoves, { step, timeMs, name }];
    this.lastStep = this.steps;
  }

  /** Lets this much virtual time pass. */
  advance(milliseconds: number): void {
    const { cluster } = this.run;
    const endMs = cluster.now + this.spareMs + milliseconds;
    while (this.step(endMs)) {
      // Take every step that is due by then.
    }
    if (this.violation || this.isFull) return;

    cluster.advanceTo(Math.floor(endMs));
    this.spareMs = endMs % 1;
  }

  /** Takes the next step. Returns false if none is due by `untilMs`, or if the run has stopped. */
  step(untilMs = Number.MAX_SAFE_INTEGER): boolean {
    if (this.isFull) return false;

    const isAtNextCheckpoint = this.steps === this.checkpoints.length * stepsPerCheckpoint;
    if (isAtNextCheckpoint) {
      this.checkpoints = [
        ...this.checkpoints,
        { moments: this.recentMoments, caption: this.caption },
      ];
    }

    const recordedMove = this.readerMoves.find(({ step }) => step === this.steps);
    if (!recordedMove) {
      const hasStepped = this.takeAutomaticStep(untilMs);
      if (hasStepped) this.updateCaption();
      return hasStepped;
    }

    if (recordedMove.timeMs > untilMs) return false;
    this.run.cluster.advanceTo(recordedMove.timeMs);
    return this.performMove(recordedMove.name);
  }

  /**
   * Returns the simulation after that many steps, or as near as it gets. Going forward advances
   * this simulation. Going back replays the run from its start, in a new simulation.
   */
  at(step: number): Simulation {
    if (step < this.steps) {
      const replay = new Simulation(this.setup, this.readerMoves);
      replay.lastStep = this.lastStep;
      replay.events = this.events;
      replay.checkpoints = this.checkpoints;
      return replay.at(Math.max(0, step));
    }

    this.skipToCheckpointBefore(step);
    this.stepUntil(step);
    return this;
  }

  /** Replays up to the last checkpoint at or before `step`, if that checkpoint lies ahead. */
  private skipToCheckpointBefore(step: number): void {
    const position = Math.min(Math.floor(step / stepsPerCheckpoint), this.checkpoints.length - 1);
    const checkpoint = this.checkpoints[position];
    const checkpointStep = position * stepsPerCheckpoint;
    if (!checkpoint || checkpointStep <= this.steps) return;

    this.isSkippingMoments = true;
    this.stepUntil(checkpointStep);
    this.isSkippingMoments = false;
    this.recentMoments = checkpoint.moments;
    this.caption = checkpoint.caption;
  }

  private stepUntil(step: number): void {
    while (this.steps < step) {
      if (!this.step()) return;
    }
  }

  private get latestMoment(): Moment {
    return this.recentMoments.at(-1) ?? this.recentMoments[0];
  }

  private get states(): NodeState[] {
    return this.run.cluster.nodes.map((id) => this.run.stateOf(id));
  }

  /** The running nodes that believe that they lead. */
  private get leaders(): NodeState[] {
    const { cluster } = this.run;
    return cluster.nodes
      .filter((id) => cluster.isUp(id))
      .map((id) => this.run.stateOf(id))
      .filter(({ role }) => role === 'leader');
  }

  /** Performs whatever is due first: the client's next write, or a delivery or timeout. */
  private takeAutomaticStep(untilMs: number): boolean {
    const { run, patientClient } = this;
    const { cluster } = run;

    const leaders = patientClient?.selectLeadersToAsk(this.leaders) ?? this.leaders;
    const clientReadyAtMs = patientClient?.readyAtMs ?? this.nextWriteAtMs;
    const canWrite = this.hasClient && leaders.length > 0;
    const writeAtMs = canWrite ? clientReadyAtMs : Infinity;

    const dueAtMs = Math.min(writeAtMs, nextDueAt(cluster));
    if (run.violation || dueAtMs > untilMs) return false;
    cluster.advanceTo(dueAtMs);

    if (dueAtMs === writeAtMs) return this.sendClientWrite(leaders);
    return this.performAsStep(nextAct(cluster, run.random));
  }

  private sendClientWrite(leaders: readonly NodeState[]): boolean {
    this.nextWriteAtMs = this.run.cluster.now + writeEveryMs;
    this.writes++;

    // A client cannot know which of two leaders is the old one.
    const leader = this.run.random.pick(leaders);
    const command = this.patientClient?.ask(leader) ?? formatWrite('x', this.writes);
    return this.performAsStep({ type: 'request', node: leader.id, command });
  }

  /** Finds a possible move, or one that only older links name: a `timeout`, or a write to x. */
  private findMove(name: string): LinkMove | undefined {
    const hasName = (move: LinkMove) => move.name === name;
    const ofOlderLinks = { expire: false, command: formatWrite('x', this.writes) };
    return this.moves.find(hasName) ?? this.listMoves(ofOlderLinks).find(hasName);
  }

  /**
   * `command` is the write that the reader can send. With `expire`, the move that times out a node
   * is `expire A`, which affects that node alone (lib/cluster/expire.ts), instead of `timeout A`.
   */
  private listMoves({
    expire,
    command,
  }: {
    expire: boolean;
    command: string;
  }): readonly LinkMove[] {
    if (this.isFull) return [];

    const world = worldOf(this.run.cluster);
    const { node, rules, losesDisks, isSimple, cutsLinks } = this.setup;
    // Powers are the kinds of move that the reader is allowed to make.
    const powers = { ...buildAllPowers(rules), requests: this.hasClient ? [{ command }] : [] };
    const diskPowers = losesDisks ? detectDiskPowers(node) : {};
    const moves = listPossibleMoves(world, { ...powers, expire, ...diskPowers });

    if (isSimple) return withLoneCuts(world, moves);
    return cutsLinks ? withLinkMoves(world, moves) : moves;
  }

  /** Performs all the acts of a move as one step. Returns false if the move is not possible. */
  private performMove(name: string): boolean {
    const move = this.findMove(name);
    if (!move) return false;

    // An `expire` move may have to let time pass first. For other moves, this does nothing.
    advanceToLoneTimeout(this.run, move.act);
    if (!this.performAsStep(move.act)) return false;
    if (move.act.type === 'request') this.readerWrites++;

    // A move that changes the network may restore links that should stay cut, so it cuts them
    // again. Those acts could overwrite `notice`, which should describe the move as a whole: in the
    // move's own words (`says`), or else by its main act.
    const noticeOfMainAct = this.notice;
    for (const act of move.cutsAgain ?? []) this.run.act(act);
    this.notice = move.says ?? noticeOfMainAct;
    if (move.cutsAgain) this.latestStepText = move.says ?? this.latestStepText;
    this.updateCaption();
    return true;
  }

  /** Performs an act, and counts it as a step. Returns false if there is no possible act. */
  private performAsStep(act: Act | undefined): boolean {
    if (!act) return false;
    const earlierViolation = this.run.violation;
    const result = this.run.attempt(act);
    if (!result) return false;

    // A lost disk lowers the node's term, which is a violation in itself. We ignore that violation,
    // because the reader wants to see what comes of the loss.
    if (act.type === 'restart' && act.disk) this.run.violation = earlierViolation;

    this.steps++;
    this.lastStep = Math.max(this.lastStep, this.steps);
    this.latestStepText = `${describeAct({ act, node: result.node })}.`;
    return true;
  }

  /** The run calls this after each act, before `performAsStep` has counted that act. */
  private observeAct(result: Step): void {
    this.trackFlights(result);
    if (!this.isSkippingMoments) this.recordMoment(result);
    this.patientClient?.noteAnswer(result);
    this.revealFeatures(result.act);
    this.updateNotice(result);
  }

  /** `envelope` is the message that the act was about, and `copy` is its duplicate, if any. */
  private trackFlights({ time, sent = [], copy, envelope }: Step): void {
    const newMessages = copy ? [copy] : sent;
    for (const { id, dueAt, lost } of newMessages) {
      if (!lost) this.flights.set(id, { sentMs: time, dueMs: dueAt });
    }
    if (envelope && !copy) this.flights.delete(envelope.id);
  }

  /** The picture shows disks once the reader could wipe one, and members once they change. */
  private revealFeatures(act: Act): void {
    if (act.type === 'crash' && this.setup.losesDisks && detectDiskPowers(this.setup.node).wipe) {
      this.features = { ...this.features, disks: true };
    }
    if (act.type === 'change') this.features = { ...this.features, members: true };
  }

  private updateNotice(result: Step): void {
    const { act, before, after } = result;
    if (['crash', 'restart', 'partition', 'heal'].includes(act.type)) {
      this.notice = `${describeAct(result)}.`;
    } else if (before?.role !== after?.role) {
      this.notice = describeStepOutcome(result, before, after);
    }
  }

  private updateCaption(): void {
    if (this.isSkippingMoments) return;
    this.caption = nextCaption(this.caption, this.latestMoment.world, this.notice);
  }

  private recordMoment(result: Step): void {
    const previous = this.latestMoment;
    const moment = nextMoment(previous, result, worldOf(this.run.cluster));

    // The new moment always passes the filter, so the default only satisfies the type.
    const [oldest = moment, ...others] = [...this.recentMoments, moment].filter(
      ({ world }) => world.time >= result.time - lingerMs,
    );
    this.recentMoments = [oldest, ...others];

    this.recordCrashOrElection(result, previous, moment);
  }

  private recordCrashOrElection(
    { act, before, after }: Step,
    previous: Moment,
    moment: Moment,
  ): void {
    const isCrash = act.type === 'crash';
    if (!isCrash && before?.role === after?.role) return;

    const event = findNotableEvent(previous, moment);
    if (!event) return;
    if (!isCrash && event.kind !== 'election') return;

    // A replay comes across events that are already in the list. The current act is not counted
    // yet, so it belongs to step `this.steps + 1`.
    const lastEvent = this.events.at(-1);
    if (lastEvent && this.steps < lastEvent.step) return;

    this.events = [...this.events, { ...event, step: this.steps + 1 }].slice(-maxEvents);
  }
}

/** The value cycles through 1 to 9. For example, `formatWrite('x', 9)` is `x=1`. */
function formatWrite(key: string, writeCount: number): string {
  return `${key}=${(writeCount % 9) + 1}`;
}
