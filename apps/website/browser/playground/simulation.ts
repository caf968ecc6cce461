// A cluster that runs by itself in continuous time, with a client that keeps writing. What happens depends only on the
// reader's moves, and not on the frames in which it is shown, so that it can be rewound and shared.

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

/** Slower than in the lessons' runs, so that the eye can follow a message without waiting long for a timeout. */
const latency = { low: 15, high: 21 };
const writeEveryMs = 140;

/** For this long, the picture keeps showing that an entry was committed or deleted. */
const lingerMs = 90;
/** The logs have room for this many entries. */
const entriesShown = 5;

/** A cluster that runs for hours keeps only so many. */
const mostEvents = 60;

/** A rewind finds the moments of at most this many steps again. Finding one takes longer than the step itself. */
const checkpointSteps = 100;

/** Shortly before the earliest timeout, because nobody wants to wait for it. */
const startMs = 130;

export interface SimulationSetup {
  readonly node: RaftNode;
  readonly rules: readonly RuleInfo[];
  readonly size: number;
  /** The run stops when one of them is violated. */
  readonly properties?: readonly Property[] | undefined;
  /** True if the reader can cut and mend single links. */
  readonly cutsLinks?: boolean;
  /** True if the reader can restart a node with an empty disk. Then nothing that Raft promises is sure anymore. */
  readonly losesDisks?: boolean;
  /** For a first visit: the client waits for each write, and a node that is cut off is alone. */
  readonly isSimple?: boolean;
  /** The run stops when it has this many steps, moves of the reader, or messages in flight. */
  readonly most?: { readonly steps: number; readonly moves: number; readonly messages: number };
}

/** A move of the reader, after how many steps, and when on the virtual clock. */
export interface TimedMove {
  readonly step: number;
  readonly timeMs: number;
  readonly name: string;
}

type Recent = readonly [Moment, ...Moment[]];

export class Simulation {
  readonly run: Run;
  /** The moments of the last while, oldest first. */
  private recent: Recent;
  /** What `recent` was after every so many steps, also after this one if the run was rewound. */
  private checkpoints: readonly Recent[] = [];
  /** True while it replays the steps up to a checkpoint. */
  private isSkipping = false;
  private topics: RunFeatures;
  /** The crashes and elections, also those after this step if the run was rewound. */
  events: readonly (NotableEvent & { readonly step: number })[] = [];
  /** The latest thing that is worth telling. */
  notice = '';
  writes = 0;
  private readerWrites = 0;
  private nextWriteAt = 0;
  /** On a first visit, this client replaces the one that writes without waiting for answers. */
  private readonly patientClient: PatientClient | undefined;
  private readonly flights = new Map<number, { readonly from: number; readonly to: number }>();

  /** How many steps there were so far. A move of the reader is one, however many acts it takes. */
  steps = 0;
  /** What the latest of them did, in words. */
  latestStepText = '';
  /** The reader's moves. After a rewind, the later ones happen again, until the reader makes another. */
  readerMoves: readonly TimedMove[];
  /** The latest step that the run has seen. */
  lastStep = 0;
  /** Time that has passed, but not yet on the clock, which counts whole milliseconds. */
  private spareMs = 0;
  private readonly setup: SimulationSetup;

  constructor(setup: SimulationSetup, made: readonly TimedMove[] = []) {
    this.setup = setup;
    this.readerMoves = made;
    this.patientClient = setup.isSimple ? new PatientClient() : undefined;
    const { node, size, properties = [] } = setup;
    const nodes = [...'ABCDEFG'].slice(0, size);
    const timing = (random: Random) => createSeededTiming(random, latency);
    this.run = new Run(node, { nodes, seed: size, timing, properties });
    this.run.listen((step) => this.see(step));
    this.run.cluster.advanceTo(startMs);
    this.recent = [firstMoment(worldOf(this.run.cluster))];
    const { majorities = false } = detectMomentFeatures(this.recent[0], false);
    const { hasClient: clients } = this;
    this.topics = { majorities, clients, logs: clients, timers: true, lastIndex: entriesShown };
  }

  private get latestMoment(): Moment {
    return this.recent.at(-1) ?? this.recent[0];
  }

  /** The running nodes that believe that they lead. */
  private get leaders(): NodeState[] {
    const { cluster } = this.run;
    return cluster.nodes
      .filter((id) => cluster.isUp(id))
      .map((id) => this.run.stateOf(id))
      .filter(({ role }) => role === 'leader');
  }

  /** What there is to see now. */
  get scene(): Scene {
    const { latestMoment: moment, topics, violation } = this;
    const world = { ...moment.world, time: this.run.cluster.now };
    const broken = violation && { title: `Broken: ${violation.property}`, says: '', marks: [] };
    const contradiction = moment.contradiction ?? broken;
    const exchanges = this.patientClient?.exchanges(this.leaders.length > 0) ?? moment.exchanges;
    const since = this.recent[0].before;
    return { features: topics, moment: { ...moment, world, contradiction, exchanges }, since };
  }

  get violation(): Violation | undefined {
    return this.run.violation;
  }

  get hasClient(): boolean {
    return this.setup.rules.some(({ on }) => on === 'ClientRequest');
  }

  /** True if the run has reached one of its limits. */
  get isFull(): boolean {
    const { most } = this.setup;
    if (!most) return false;
    const lastMove = this.readerMoves[most.moves - 1]?.step ?? Infinity;
    const messages = this.run.cluster.inFlight.length;
    return this.steps >= most.steps || this.steps > lastMove || messages >= most.messages;
  }

  /** What the reader can do now. */
  get moves(): readonly LinkMove[] {
    // The reader has a key of their own, so that their entry never looks like one of the client's.
    return this.movesWith({ expire: true, command: `y=${(this.readerWrites % 9) + 1}` });
  }

  /** Links may also name `timeout`, or a write to x, which are not on offer. */
  private moveNamed(name: string): LinkMove | undefined {
    const isNamed = (move: LinkMove) => move.name === name;
    const former = { expire: false, command: `x=${(this.writes % 9) + 1}` };
    return this.moves.find(isNamed) ?? this.movesWith(former).find(isNamed);
  }

  private movesWith({
    expire,
    command,
  }: {
    expire: boolean;
    command: string;
  }): readonly LinkMove[] {
    if (this.isFull) return [];
    const world = worldOf(this.run.cluster);
    const { node, rules, losesDisks } = this.setup;
    const powers = { ...buildAllPowers(rules), requests: this.hasClient ? [{ command }] : [] };
    const moves = listPossibleMoves(world, {
      ...powers,
      expire,
      ...(losesDisks && detectDiskPowers(node)),
    });
    if (this.setup.isSimple) return withLoneCuts(world, moves);
    return this.setup.cutsLinks ? withLinkMoves(world, moves) : moves;
  }

  /** Makes the move of that name, if it is possible. What came after this step is gone. */
  make(name: string): void {
    const { steps: step } = this;
    const timeMs = this.run.cluster.now;
    if (!this.moveNamed(name)) return;
    this.events = this.events.filter((each) => each.step <= step);
    this.checkpoints = this.checkpoints.slice(0, Math.floor(step / checkpointSteps) + 1);
    if (!this.carryOut(name)) return;
    this.readerMoves = [
      ...this.readerMoves.filter((each) => each.step < step),
      { step, timeMs, name },
    ];
    this.lastStep = this.steps;
  }

  /** Lets this much virtual time pass. */
  advance(milliseconds: number): void {
    const { cluster } = this.run;
    const endMs = cluster.now + this.spareMs + milliseconds;
    while (this.step(endMs));
    if (this.violation || this.isFull) return;
    cluster.advanceTo(Math.floor(endMs));
    this.spareMs = endMs % 1;
  }

  /** Lets the next thing happen. False if nothing does until then. */
  step(untilMs = Number.MAX_SAFE_INTEGER): boolean {
    const { run } = this;
    const { cluster } = run;
    if (this.isFull) return false;
    if (this.steps === this.checkpoints.length * checkpointSteps) {
      this.checkpoints = [...this.checkpoints, this.recent];
    }
    const made = this.readerMoves.find(({ step }) => step === this.steps);
    if (made) {
      if (made.timeMs > untilMs) return false;
      cluster.advanceTo(made.timeMs);
      return this.carryOut(made.name);
    }
    const { patientClient } = this;
    const leaders = patientClient?.worthAsking(this.leaders) ?? this.leaders;
    const readyAtMs = patientClient?.readyAtMs ?? this.nextWriteAt;
    const writeAt = this.hasClient && leaders.length > 0 ? readyAtMs : Infinity;
    const at = Math.min(writeAt, nextDueAt(cluster));
    if (run.violation || at > untilMs) return false;
    cluster.advanceTo(at);
    if (at !== writeAt) return this.count(nextAct(cluster, run.random));
    this.nextWriteAt = cluster.now + writeEveryMs;
    // A client cannot know which of two leaders is the old one.
    const leader = run.random.pick(leaders);
    this.writes++;
    const command = patientClient?.ask(leader) ?? `x=${(this.writes % 9) + 1}`;
    return this.count({ type: 'request', node: leader.id, command });
  }

  /** The run after that step, or as near as it gets. An earlier step is replayed from the start, in a new run. */
  at(step: number): Simulation {
    const simulation = step < this.steps ? new Simulation(this.setup, this.readerMoves) : this;
    simulation.lastStep = this.lastStep;
    simulation.events = this.events;
    simulation.checkpoints = this.checkpoints;
    const checkpoint = Math.min(Math.floor(step / checkpointSteps), this.checkpoints.length - 1);
    const recent = this.checkpoints[checkpoint];
    if (recent && checkpoint * checkpointSteps > simulation.steps) {
      simulation.isSkipping = true;
      while (simulation.steps < checkpoint * checkpointSteps && simulation.step());
      simulation.isSkipping = false;
      simulation.recent = recent;
    }
    while (simulation.steps < step && simulation.step());
    return simulation;
  }

  /** How far a message has come, from 0 to 1. */
  readonly wayOf = ({ id }: InFlightMessage): number => {
    const { from = 0, to = 1 } = this.flights.get(id) ?? {};
    return Math.min(1, (this.run.cluster.now + this.spareMs - from) / Math.max(1, to - from));
  };

  private carryOut(name: string): boolean {
    const move = this.moveNamed(name);
    if (move) advanceToLoneTimeout(this.run, move.act);
    if (!move || !this.count(move.act)) return false;
    if (move.act.type === 'request') this.readerWrites++;
    const { notice: news } = this;
    for (const act of move.cutsAgain ?? []) this.run.act(act);
    this.notice = move.says ?? news;
    if (move.cutsAgain) this.latestStepText = move.says ?? this.latestStepText;
    return true;
  }

  /** Carries out an act as the next step. */
  private count(act: Act | undefined): boolean {
    const { violation } = this.run;
    const step = act && this.run.attempt(act);
    if (!step) return false;
    // A lost disk takes the node's term back by itself. The reader wants to see what comes of that.
    if (act.type === 'restart' && act.disk) this.run.violation = violation;
    this.lastStep = Math.max(this.lastStep, ++this.steps);
    this.latestStepText = `${describeAct({ act, node: step.node })}.`;
    return true;
  }

  private see(step: Step): void {
    const { act, time, sent = [], copy, envelope, before, after } = step;
    for (const { id, dueAt, lost } of copy ? [copy] : sent) {
      if (!lost) this.flights.set(id, { from: time, to: dueAt });
    }
    if (envelope && !copy) this.flights.delete(envelope.id);
    if (!this.isSkipping) this.remember(step);
    this.patientClient?.see(step);
    // Disks and members are drawn from the moment at which the reader meddles with them.
    if (act.type === 'crash' && this.setup.losesDisks && detectDiskPowers(this.setup.node).wipe) {
      this.topics = { ...this.topics, disks: true };
    }
    if (act.type === 'change') this.topics = { ...this.topics, members: true };
    if (['crash', 'restart', 'partition', 'heal'].includes(act.type)) {
      this.notice = `${describeAct(step)}.`;
    } else if (before?.role !== after?.role) this.notice = describeStepOutcome(step, before, after);
  }

  private remember(step: Step): void {
    const { act, time, before, after } = step;
    const last = this.latestMoment;
    const moment = nextMoment(last, step, worldOf(this.run.cluster));
    const [oldest = moment, ...others] = [...this.recent, moment].filter(
      ({ world }) => world.time >= time - lingerMs,
    );
    this.recent = [oldest, ...others];
    const event =
      (act.type === 'crash' || before?.role !== after?.role) && findNotableEvent(last, moment);
    const isNew = this.steps >= (this.events.at(-1)?.step ?? 0);
    if (event && isNew && (event.kind === 'election' || act.type === 'crash')) {
      this.events = [...this.events, { ...event, step: this.steps + 1 }].slice(-mostEvents);
    }
  }
}
