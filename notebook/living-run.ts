// A cluster that runs by itself in continuous time, with a client that keeps writing.

import type { Property, Violation } from '../lib/checks/property.ts';
import type { Random } from '../lib/cluster/random.ts';
import { seededTiming } from '../lib/cluster/random.ts';
import { Run } from '../lib/cluster/run.ts';
import type { Step } from '../lib/cluster/step.ts';
import type { Flying } from '../lib/cluster/world.ts';
import type { RaftNode } from '../lib/node/contract.ts';
import { sayAct } from '../lib/trace/words.ts';
import { sayOutcome } from './stage/words.ts';

/** Slower than in the lessons' runs, so that the eye can follow a message without waiting long for a timeout. */
const latency = { low: 15, high: 21 };
const writeEveryMs = 140;

export class LivingRun {
  readonly run: Run;
  /** The latest steps in which a client took part. */
  calls: readonly Step[] = [];
  /** The latest thing that is worth telling. */
  news = '';
  writes = 0;
  private nextWriteAt = 0;
  private readonly flights = new Map<number, { readonly from: number; readonly to: number }>();

  private readonly hasClient: boolean;

  constructor(
    node: RaftNode,
    size: number,
    hasClient: boolean,
    properties: readonly Property[] = [],
  ) {
    this.hasClient = hasClient;
    const nodes = [...'ABCDEFG'].slice(0, size);
    const timing = (random: Random) => seededTiming(random, latency);
    this.run = new Run(node, { nodes, seed: size, timing, properties });
    this.run.listen((step) => this.see(step));
  }

  get violation(): Violation | undefined {
    return this.run.violation;
  }

  /** Lets this much virtual time pass. */
  advance(milliseconds: number): void {
    const { run } = this;
    const { cluster } = run;
    run.runFor(milliseconds);
    if (!this.hasClient || run.violation || cluster.now < this.nextWriteAt) return;
    const leaders = cluster.nodes.filter(
      (id) => cluster.isUp(id) && run.stateOf(id).role === 'leader',
    );
    if (leaders.length === 0) return;
    // A client cannot know which of two leaders is the old one.
    run.request(run.random.pick(leaders), `x=${(++this.writes % 9) + 1}`);
    this.nextWriteAt = cluster.now + writeEveryMs;
  }

  /** How far a message has come, from 0 to 1. */
  readonly wayOf = ({ id }: Flying): number => {
    const { from = 0, to = 1 } = this.flights.get(id) ?? {};
    return Math.min(1, (this.run.cluster.now - from) / Math.max(1, to - from));
  };

  private see(step: Step): void {
    const { act, time, sent = [], copy, envelope, effects = [], before, after } = step;
    for (const { id, dueAt, lost } of copy ? [copy] : sent)
      if (!lost) this.flights.set(id, { from: time, to: dueAt });
    if (envelope && !copy) this.flights.delete(envelope.id);
    if (act.type === 'request' || effects.some(({ type }) => type === 'answer'))
      this.calls = [step];
    if (['crash', 'restart', 'partition', 'heal'].includes(act.type))
      this.news = `${sayAct(step)}.`;
    else if (before?.role !== after?.role) this.news = sayOutcome(step, before, after);
  }
}
