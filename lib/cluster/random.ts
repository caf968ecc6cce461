// Randomness and timing for the simulation. A seed gives the same numbers on every machine, so it
// is enough to reproduce a run. A `Timing` decides how long messages and timers take.

import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import type { Message, NodeId } from '../node/contract.ts';

export interface Random {
  /** A whole number from `low` to `high`, both included, each equally likely. */
  between(low: number, high: number): number;
  /** True with the given probability, from 0 (never) to 1 (always). */
  chance(probability: number): boolean;
  /** One of the items, each equally likely. Throws when there is none. */
  pick<T>(items: readonly T[]): T;
}

/** The generator for a seed; the same seed gives the same numbers. */
export function randomFrom(seed: number): Random {
  const generator = xoroshiro128plus(seed);
  const between = (low: number, high: number) => uniformInt(generator, low, high);
  return {
    between,
    // A probability of 0 draws no number, so a fault that is off does not shift later draws.
    chance: (probability) => probability > 0 && between(1, 1_000_000) <= probability * 1_000_000,
    pick(items) {
      const item = items[between(0, items.length - 1)];
      if (item === undefined) throw new Error('there is nothing to pick from');
      return item;
    },
  };
}

/** Each call draws one duration, in virtual milliseconds. All but `latency` are timers. */
export interface Timing {
  /** From sending a message to its earliest receipt. */
  latency(message: Message): number;
  election(): number;
  heartbeat(): number;
  contact(): number;
}

/**
 * Clock drift: at rate 0.5, a node's timers take twice as long. A node that is not named has rate
 * 1.
 */
export type ClockRates = Readonly<Record<NodeId, number>>;

/** The election timeouts that the paper suggests (§5.2, §9.3). */
export const electionTimeoutRangeMs = { low: 150, high: 300 };

/** The time between a leader's heartbeats, in milliseconds. */
export const heartbeatInterval = 50;

/**
 * The timing of a run whose script decides the order of events. The times are short and fixed, and
 * only keep the clock plausible.
 */
export const scriptedTiming: Timing = {
  latency: () => 10,
  election: () => electionTimeoutRangeMs.low,
  heartbeat: () => heartbeatInterval,
  contact: () => electionTimeoutRangeMs.low,
};

/** The timing of a seeded run: randomized election timeouts (§5.2) and varying latency. */
export function createSeededTiming(random: Random, latency = { low: 5, high: 15 }): Timing {
  return {
    latency: () => random.between(latency.low, latency.high),
    election: () => random.between(electionTimeoutRangeMs.low, electionTimeoutRangeMs.high),
    heartbeat: () => heartbeatInterval,
    contact: () => electionTimeoutRangeMs.low,
  };
}
