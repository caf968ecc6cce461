// Exposes races, such as a duplicated vote that is counted twice. These runs follow no script.
// Timeouts and latencies are random and overlap far more than on any real network, and random
// faults come on top.

import { Clients } from '../../cluster/clients.ts';
import type { Random, Timing } from '../../cluster/random.ts';
import { randomFrom } from '../../cluster/random.ts';
import type { Faults, Load } from '../../cluster/schedule.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { firstNodeIds } from '../trial.ts';

type Mutable<T> = { -readonly [Key in keyof T]: T[Key] };

const stepsPerRun = 200;

/** The limit on virtual time, which ends a run in which the nodes take few steps. */
const maxDurationMs = 100 * stepsPerRun;

export const extremeTiming: ShortRun = {
  name: 'rough',
  runs: 12,
  runsBesideHeavy: 8,
  isVaried: true,
  nodes: (seed) => firstNodeIds([3, 5, 4][seed % 3] ?? 3),
  timing: drawTiming,
  play(run, seed, abilities) {
    const conditions = drawFaultsAndLoad(randomFrom(seed), abilities);
    while (run.steps < stepsPerRun && !run.violation && run.cluster.now < maxDurationMs) {
      run.runFor(100, conditions);
    }
  },
};

/** Each run draws its own share of slow messages, and any message may be overtaken by a timeout. */
function drawTiming(random: Random): Timing {
  const fastChance = random.pick([0, 0.6, 0.8, 0.95]);
  const maxLatencyMs = random.pick([100, 300, 1000]);
  const maxTimeoutMs = random.pick([100, 200, 400, 800]);
  return {
    latency: () =>
      random.chance(fastChance) ? random.between(1, 10) : random.between(1, maxLatencyMs),
    election: () => random.between(10, maxTimeoutMs),
    heartbeat: () => random.between(10, maxTimeoutMs),
    // The contact timer tells a node whether it has heard from a leader recently.
    contact: () => random.between(10, maxTimeoutMs),
  };
}

/**
 * These clients never ask for lease reads, because leases are unsafe if timers may fire at any
 * time.
 */
const clientOptions = {
  keys: ['x'],
  reads: ['index'],
  answerLossChance: 0.1,
  lateDuplicateChance: 0.1,
  maxRetryTimeoutMs: 200,
} as const;

/**
 * Each run draws its own subset of faults and client load (swarm testing), because one kind of
 * fault can keep a run from reaching the bugs that another kind exposes.
 */
function drawFaultsAndLoad(random: Random, abilities: Abilities): Faults & Load {
  const { commands, restarts, changes, transfers = false, clients } = abilities;
  const conditions: Mutable<Faults & Load> = {};

  const isCalm = random.chance(0.3);
  const sometimes = () => !isCalm && random.chance(0.5);
  if (sometimes()) conditions.drop = random.pick([0.02, 0.1, 0.2]);
  if (sometimes()) conditions.duplicate = random.pick([0.02, 0.1, 0.2]);
  if (sometimes()) conditions.partitionEveryMs = random.pick([200, 500, 1000]);
  if (sometimes()) conditions.crashEveryMs = random.pick([300, 1000]);

  if (restarts) {
    conditions.restartEveryMs = random.pick([100, 300]);
    // The chance of a crash in the middle of a step.
    conditions.crashWithin = random.pick([0, 0.02, 0.1]);
  }
  if (changes) {
    conditions.administerEveryMs = random.pick([100, 300]);
    conditions.transfers = transfers;
  }

  if (clients && random.chance(0.5)) {
    conditions.clients = new Clients(['Ann', 'Ben'], random, clientOptions);
  } else if (commands) {
    conditions.requestEveryMs = random.pick([50, 100, 300]);
  }
  return conditions;
}
