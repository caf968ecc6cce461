// What a storm is made of: a cluster, a workload on a network, and faults.

import type { Random, Timing } from '../../cluster/random.ts';
import { seededTiming } from '../../cluster/random.ts';
import { Combinations } from './pairwise.ts';

/** Messages overtake each other, and one in twenty is held up for long. */
export const stormyTiming = (random: Random): Timing => ({
  ...seededTiming(random, { low: 1, high: 60 }),
  latency: () => random.between(1, 60) + (random.chance(0.05) ? random.between(0, 400) : 0),
});

/** A round trip to a node in another region takes longer than a heartbeat interval. */
const distanceMs = 25;

/** B is far from the others. */
export function distantTiming(random: Random): Timing {
  const near = seededTiming(random);
  return {
    ...near,
    latency: (message) =>
      near.latency(message) + (message.from === 'B' || message.to === 'B' ? distanceMs : 0),
  };
}

/** A slow network carries less, so the two are chosen together. */
export interface Workload {
  readonly timing: (random: Random) => Timing;
  /** Each has one request under way at a time. */
  readonly clients: number;
  /** The longest pause between an answer and the next request of a client. */
  readonly pauseMs: number;
  readonly keys: number;
  /** Each of these writes a key of its own before the storm. So a snapshot takes long, and some sessions are old. */
  readonly earlyClients: number;
}

/** The Raft of the paper carries these, and so do the rules of our earlier releases. */
export const gradedWorkloads: readonly Workload[] = [
  { timing: seededTiming, clients: 3, pauseMs: 150, keys: 1, earlyClients: 0 },
  { timing: seededTiming, clients: 2, pauseMs: 300, keys: 2, earlyClients: 10 },
  { timing: distantTiming, clients: 2, pauseMs: 400, keys: 2, earlyClients: 0 },
  { timing: stormyTiming, clients: 2, pauseMs: 400, keys: 3, earlyClients: 0 },
];

export interface Mix {
  readonly size: number;
  readonly workload: Workload;
  /** Whether messages and answers are lost or arrive twice. */
  readonly isLossy: boolean;
  readonly crashes: 'none' | 'between steps' | 'within steps';
  readonly partitions: 'none' | 'at random' | 'around the leader';
  /** Whether one node misses the whole storm. */
  readonly isOneAway: boolean;
  /** Whether administrators give orders during the storm. */
  readonly hasOrders: boolean;
  /** What becomes of a minority when the others are healthy again. */
  readonly minority: 'down' | 'cut off';
}

export const mixesOf = (workloads: readonly Workload[]) =>
  new Combinations<Mix>({
    size: [3, 5, 2],
    workload: workloads,
    isLossy: [true, false],
    crashes: ['none', 'between steps', 'within steps'],
    partitions: ['none', 'at random', 'around the leader'],
    isOneAway: [true, false],
    hasOrders: [true, false],
    minority: ['down', 'cut off'],
  });
