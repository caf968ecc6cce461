// The trials of Paxos: through the storms that Raft survives, and one value is chosen when they are over.

import { deliverAtRandom } from '../../../lib/trials/drivers/deliver.ts';
import type { Faults } from '../../../lib/cluster/schedule.ts';
import { jitteryTiming } from '../../../lib/trials/nemesis/fault-mixes.ts';
import type { ShortRun, Trial } from '../../../lib/trials/trial.ts';
import { expect, miss, nodesNamed } from '../../../lib/trials/trial.ts';

const neverLearned = { harm: 'A node never learns which value is chosen.' };

/** Nodes crash often, also in the middle of a step, and most of them restart. */
const stormyFaults: Faults = {
  drop: 0.1,
  duplicate: 0.1,
  partitionEveryMs: 300,
  crashEveryMs: 400,
  crashWithin: 0.01,
  restartEveryMs: 250,
};

/** Once the faults stop, every running node learns the value within this time. */
const chosenWithinMs = 4000;

const load = { requestEveryMs: 30 };

export const paxosStorms: Trial = {
  name: 'paxos-storms',
  title: 'Chooses one value in storms',
  paper: 'Paxos Made Simple §2.1, §2.4, §2.5',
  says:
    'Messages are lost, late, and duplicated, links are cut, and nodes crash and restart. When the faults stop, every node ' +
    'learns which value is chosen.',
  runs: 3,
  nodes: (seed) => nodesNamed(3 + 2 * (seed % 3)),
  timing: jitteryTiming,
  play(run) {
    run.runFor(2500, { ...stormyFaults, ...load });
    run.heal();
    expect(run, neverLearned, (run) => {
      const { cluster } = run;
      const ignorant = () =>
        cluster.nodes.find((id) => {
          const state = cluster.stateOf(id);
          return cluster.isUp(id) && (!('chosen' in state) || state.chosen === null);
        });
      for (let waitedMs = 0; waitedMs < chosenWithinMs && ignorant(); waitedMs += 200) {
        run.runFor(200, load);
      }
      const id = ignorant();
      if (id) miss(`after ${chosenWithinMs} ms without faults, ${id} still does not know`);
    });
  },
};

/** Every node wants a value of its own. They try one after the other, and each gets only so far with only some of the others. */
export const rivalProposals: ShortRun = {
  name: 'rival-proposals',
  runs: 60,
  nodes: (seed) => nodesNamed(seed % 3 === 2 ? 5 : 3),
  play(run) {
    const { cluster, random } = run;
    for (let round = 0; round < 10; round++) {
      const node = random.pick(cluster.nodes);
      if (random.chance(0.2)) {
        run.crash(node);
        run.attempt({ type: 'restart', node });
        if (!cluster.isUp(node)) return;
      }
      run.request(node, `from-${node}`);
      run.attempt({ type: 'timeout', node, timer: 'election' });
      const group = cluster.nodes.filter((id) => id === node || random.chance(0.6));
      const most = random.between(2, 5 * group.length);
      deliverAtRandom(run, random, group, { arrive: 0.9, duplicate: 0.1, maxMessages: most });
      if (random.chance(0.5)) run.dropAll();
    }
  },
};
