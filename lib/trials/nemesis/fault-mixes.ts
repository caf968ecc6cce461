// A storm (storm.ts) is a randomized test that combines many faults. A "fault mix" is its set of
// parameters: cluster size, workload, network, and faults. There are too many mixes to play them
// all, so we choose a few that together contain every pair of values (pairwise.ts).

import type { Random, Timing } from '../../cluster/random.ts';
import { createSeededTiming } from '../../cluster/random.ts';
import { PairwiseCombinations } from './pairwise.ts';

/**
 * Latencies vary enough to reorder messages, and one message in twenty is delayed by up to 400 ms
 * more.
 */
export const jitteryTiming = (random: Random): Timing => ({
  ...createSeededTiming(random, { low: 1, high: 60 }),
  latency: () => random.between(1, 60) + (random.chance(0.05) ? random.between(0, 400) : 0),
});

/**
 * The extra one-way latency to a node in another region. It makes a round trip longer than a
 * heartbeat interval.
 */
const distanceMs = 25;

/** A network in which node B is in another region than the others. */
export function distantTiming(random: Random): Timing {
  const near = createSeededTiming(random);
  return {
    ...near,
    latency: (message) =>
      near.latency(message) + (message.from === 'B' || message.to === 'B' ? distanceMs : 0),
  };
}

/**
 * A client load and a network. They are chosen together, because a slow network carries less load.
 */
export interface StormWorkload {
  readonly timing: (random: Random) => Timing;
  /** The number of clients. Each has one request outstanding at a time. */
  readonly clients: number;
  /** The longest pause between an answer and the next request of a client. */
  readonly pauseMs: number;
  /** The number of keys that the clients share. */
  readonly keys: number;
  /**
   * How many clients each write their own key before the storm, so that snapshots are larger and
   * some sessions are old.
   */
  readonly earlyClients: number;
}

/**
 * Workloads that are light enough for the paper's Raft, and for the rules of our earlier releases.
 */
export const gradedWorkloads: readonly StormWorkload[] = [
  { timing: createSeededTiming, clients: 3, pauseMs: 150, keys: 1, earlyClients: 0 },
  { timing: createSeededTiming, clients: 2, pauseMs: 300, keys: 2, earlyClients: 10 },
  { timing: distantTiming, clients: 2, pauseMs: 400, keys: 2, earlyClients: 0 },
  { timing: jitteryTiming, clients: 2, pauseMs: 400, keys: 3, earlyClients: 0 },
];

export interface FaultMix {
  /** The number of nodes. */
  readonly size: number;
  readonly workload: StormWorkload;
  /** Whether messages and answers are lost or arrive twice. */
  readonly isLossy: boolean;
  /** A crash within a step interrupts a node after only some of its writes and messages. */
  readonly crashes: 'none' | 'between steps' | 'within steps';
  readonly partitions: 'none' | 'at random' | 'around the leader';
  /**
   * Whether all incoming links of one node are cut at the start of each phase of the storm, so that
   * the node falls behind. This is ignored in a cluster of two.
   */
  readonly hasDeafNode: boolean;
  /**
   * Whether administrators request membership changes and leadership transfers during the storm.
   */
  readonly hasAdminRequests: boolean;
  /**
   * What happens to the other nodes after the storm, while a minimal quorum must serve the clients.
   */
  readonly minority: 'down' | 'cut off';
}

export const buildFaultMixes = (workloads: readonly StormWorkload[]) =>
  new PairwiseCombinations<FaultMix>({
    size: [3, 5, 2],
    workload: workloads,
    isLossy: [true, false],
    crashes: ['none', 'between steps', 'within steps'],
    partitions: ['none', 'at random', 'around the leader'],
    hasDeafNode: [true, false],
    hasAdminRequests: [true, false],
    minority: ['down', 'cut off'],
  });
