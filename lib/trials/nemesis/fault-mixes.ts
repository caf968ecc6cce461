// Lists the parameters of a storm (storm.ts): cluster size, workload, network, and faults. Pairwise testing chooses the mixes.

import type { Random, Timing } from '../../cluster/random.ts';
import { createSeededTiming } from '../../cluster/random.ts';
import { PairwiseCombinations } from './pairwise.ts';

/** Latencies vary enough to reorder messages, and one message in twenty is delayed by up to 400 ms more. */
export const jitteryTiming = (random: Random): Timing => ({
  ...createSeededTiming(random, { low: 1, high: 60 }),
  latency: () => random.between(1, 60) + (random.chance(0.05) ? random.between(0, 400) : 0),
});

/** The extra one-way latency to a node in another region. It makes a round trip longer than a heartbeat interval. */
const distanceMs = 25;

/** B is far from the others. */
export function distantTiming(random: Random): Timing {
  const near = createSeededTiming(random);
  return {
    ...near,
    latency: (message) =>
      near.latency(message) + (message.from === 'B' || message.to === 'B' ? distanceMs : 0),
  };
}

/** A client load and a network. They are chosen together, because a slow network carries less load. */
export interface StormWorkload {
  readonly timing: (random: Random) => Timing;
  /** The number of clients. Each has one request outstanding at a time. */
  readonly clients: number;
  /** The longest pause between an answer and the next request of a client. */
  readonly pauseMs: number;
  readonly keys: number;
  /** How many clients each write their own key before the storm, so that snapshots are larger and some sessions are old. */
  readonly earlyClients: number;
}

/** Workloads that are light enough for the paper's Raft, and for the rules of our earlier releases. */
export const gradedWorkloads: readonly StormWorkload[] = [
  { timing: createSeededTiming, clients: 3, pauseMs: 150, keys: 1, earlyClients: 0 },
  { timing: createSeededTiming, clients: 2, pauseMs: 300, keys: 2, earlyClients: 10 },
  { timing: distantTiming, clients: 2, pauseMs: 400, keys: 2, earlyClients: 0 },
  { timing: jitteryTiming, clients: 2, pauseMs: 400, keys: 3, earlyClients: 0 },
];

export interface FaultMix {
  readonly size: number;
  readonly workload: StormWorkload;
  /** Whether messages and answers are lost or arrive twice. */
  readonly isLossy: boolean;
  readonly crashes: 'none' | 'between steps' | 'within steps';
  readonly partitions: 'none' | 'at random' | 'around the leader';
  /** Whether all links to one node are cut at the start of each phase, so that it falls behind. Ignored with two nodes. */
  readonly hasDeafNode: boolean;
  /** Whether administrators request membership changes and leadership transfers during the storm. */
  readonly hasAdminRequests: boolean;
  /** What happens to the other nodes after the storm, while a minimal quorum must serve the clients. */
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
