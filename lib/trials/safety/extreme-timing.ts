// Runs on a clock, in conditions that are far rougher than any real network, because coincidences are what finds mistakes.

import { Clients } from '../../cluster/clients.ts';
import type { Random, Timing } from '../../cluster/random.ts';
import { randomFrom } from '../../cluster/random.ts';
import type { Faults, Load } from '../../cluster/schedule.ts';
import type { Abilities, ShortRun } from '../trial.ts';
import { nodesNamed } from '../trial.ts';

/** A run ends after this many steps. */
const stepsPerRun = 200;

export const rough: ShortRun = {
  name: 'rough',
  runs: 12,
  runsBesideHeavy: 8,
  isVaried: true,
  nodes: (seed) => nodesNamed([3, 5, 4][seed % 3] ?? 3),
  timing: roughTiming,
  play(run, seed, abilities) {
    const during = roughConditions(randomFrom(seed), abilities);
    while (run.steps < stepsPerRun && !run.violation && run.cluster.now < 100 * stepsPerRun) {
      run.runFor(100, during);
    }
  },
};

/** Most messages are fast in some runs and slow in others, and any of them may be overtaken by a timeout. */
function roughTiming(random: Random): Timing {
  const fast = random.pick([0, 0.6, 0.8, 0.95]);
  const slowestMs = random.pick([100, 300, 1000]);
  const longestMs = random.pick([100, 200, 400, 800]);
  return {
    latency: () => (random.chance(fast) ? random.between(1, 10) : random.between(1, slowestMs)),
    election: () => random.between(10, longestMs),
    heartbeat: () => random.between(10, longestMs),
    contact: () => random.between(10, longestMs),
  };
}

/** Here, timers keep no promises, so nobody can rely on a lease. */
const hasty = { keys: ['x'], reads: ['index'], deaf: 0.1, late: 0.1, patience: 200 } as const;

/** A run without some of the faults goes further in the others, so each run draws its own faults and load. */
function roughConditions(random: Random, abilities: Abilities): Faults & Load {
  const { commands, restarts, changes, transfers = false, clients } = abilities;
  const isCalm = random.chance(0.3);
  const sometimes = () => !isCalm && random.chance(0.5);
  return {
    ...(sometimes() && { drop: random.pick([0.02, 0.1, 0.2]) }),
    ...(sometimes() && { duplicate: random.pick([0.02, 0.1, 0.2]) }),
    ...(sometimes() && { partitionEveryMs: random.pick([200, 500, 1000]) }),
    ...(sometimes() && { crashEveryMs: random.pick([300, 1000]) }),
    ...(restarts && { restartEveryMs: random.pick([100, 300]) }),
    ...(restarts && { crashWithin: random.pick([0, 0.02, 0.1]) }),
    ...(changes && { administerEveryMs: random.pick([100, 300]), transfers }),
    ...(clients && random.chance(0.5)
      ? { clients: new Clients(['Ann', 'Ben'], random, hasty) }
      : commands && { requestEveryMs: random.pick([50, 100, 300]) }),
  };
}
