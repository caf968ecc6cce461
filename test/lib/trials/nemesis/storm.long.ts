// A storm is a seeded run with all kinds of faults at once. Our own nodes must stay safe in storms
// and recover from them, also under far more load than the grader uses.

import test from 'tape';
import { createSeededTiming } from '../../../../lib/cluster/random.ts';
import {
  distantTiming,
  gradedWorkloads,
  jitteryTiming,
} from '../../../../lib/trials/nemesis/fault-mixes.ts';
import { buildStormRuns } from '../../../../lib/trials/liveness/survive-storms.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { chapterNamed } from '../../../support.ts';
import { inThisPart, isNightly } from '../../../tiers.ts';

// This file is split among several processes, each of which plays a part of the seeds.
const seeds = inThisPart(Array.from({ length: isNightly ? 500 : 30 }, (_, seed) => seed));

// The slower networks get longer pauses, because they carry less. With three entries in a message,
// a round trip of 20 ms carries 150 entries per second, and one of 70 ms about 40.
const heavyWorkloads = [
  { timing: createSeededTiming, clients: 8, pauseMs: 120, keys: 3, earlyClients: 0 },
  { timing: createSeededTiming, clients: 4, pauseMs: 80, keys: 30, earlyClients: 15 },
  { timing: distantTiming, clients: 4, pauseMs: 250, keys: 10, earlyClients: 5 },
  { timing: jitteryTiming, clients: 4, pauseMs: 200, keys: 10, earlyClients: 5 },
];

const storms = { name: 'storms', ...buildStormRuns([...heavyWorkloads, ...gradedWorkloads]) };

const chapterNames = [
  '08-persistence',
  '09-clients',
  '10-snapshots',
  '11-membership',
  '13-database',
];

for (const name of chapterNames) {
  test(`the rules of ${name} get through ${seeds.length} storms`, (t) => {
    const { node, properties, rubric } = chapterNamed(name);

    const problems = seeds.flatMap((seed) => {
      const { problem } = playTrial(storms, node, seed, properties, rubric.abilities);
      return problem ? [`seed ${seed}: ${problem}`] : [];
    });

    t.deepEqual(problems, []);
    t.end();
  });
}
