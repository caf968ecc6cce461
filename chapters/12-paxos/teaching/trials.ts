// The simulated runs that grade Paxos. The trial puts it through the same kind of storm (all faults
// at once) that Raft has to survive, and demands that a value is chosen afterward. The short runs
// set up situations in which a faulty node would let two values be chosen.

import { deliverAtRandom } from '../../../lib/trials/drivers/deliver.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Faults } from '../../../lib/cluster/schedule.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import { jitteryTiming } from '../../../lib/trials/nemesis/fault-mixes.ts';
import type { ShortRun, Trial } from '../../../lib/trials/trial.ts';
import { expectGoal, missGoal, firstNodeIds, oneRunOfEach } from '../../../lib/trials/trial.ts';
import { ask } from './attacks/moves.ts';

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

const stormMs = 2500;
const pollEveryMs = 200;
/** Clients keep asking for values, both during the storm and after it. */
const load = { requestEveryMs: 30 };

/** Finds a running node that has not learned which value is chosen. */
function findUninformedNode({ cluster }: Run): NodeId | undefined {
  return cluster.nodes.find((id) => {
    const state = cluster.stateOf(id);
    return cluster.isUp(id) && (!('chosen' in state) || state.chosen === null);
  });
}

export const paxosStorms: Trial = {
  name: 'paxos-storms',
  title: 'Chooses one value in storms',
  paper: 'Paxos Made Simple §2.1, §2.4, §2.5',
  says:
    'Messages are lost, delayed, and duplicated, links are cut, and nodes crash and restart. When the faults stop, every running node ' +
    'must learn which value is chosen.',
  runs: 3,
  // The cluster has three, five, or seven nodes.
  nodes: (seed) => firstNodeIds(3 + 2 * (seed % 3)),
  timing: jitteryTiming,
  play(run) {
    run.runFor(stormMs, { ...stormyFaults, ...load });
    run.heal();

    expectGoal(run, neverLearned, (run) => {
      for (let waitedMs = 0; waitedMs < chosenWithinMs; waitedMs += pollEveryMs) {
        if (!findUninformedNode(run)) break;
        run.runFor(pollEveryMs, load);
      }

      const id = findUninformedNode(run);
      if (id) {
        missGoal(
          `after ${chosenWithinMs} ms without faults, ${id} still does not know which value is chosen`,
        );
      }
    });
  },
};

/**
 * Every node wants a value of its own. Random nodes propose one after the other, and each reaches
 * only some of its peers, for a limited number of messages.
 */
export const rivalProposals: ShortRun = {
  name: 'rival-proposals',
  runs: 60,
  // Every third run has five nodes, and the others have three.
  nodes: (seed) => firstNodeIds(seed % 3 === 2 ? 5 : 3),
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
      const maxMessages = random.between(2, 5 * group.length);
      deliverAtRandom(run, random, group, { arrive: 0.9, duplicate: 0.1, maxMessages });
      if (random.chance(0.5)) run.dropAll();
    }
  },
};

/**
 * A proposer starts a new term. `promisers` answer its Prepare, and then `acceptors` answer its
 * Accept. All other messages are lost. A step that the nodes don't make possible is skipped.
 */
function playTerm(run: Run, proposer: NodeId, promisers: NodeId[], acceptors: NodeId[]): void {
  run.attempt({ type: 'timeout', node: proposer, timer: 'election' });
  ask(run, 'Prepare', proposer, ...promisers);
  ask(run, 'Accept', proposer, ...acceptors);
  run.dropAll();
}

/**
 * The lesson's "Figure 8 in Paxos". B accepts x=2 in A's first term, and C in its second. With A,
 * that makes three of five nodes, but never in one term, so E can still have x=3 chosen.
 */
function returnWithOldAcceptance(run: Run): void {
  run.request('A', 'x=2');
  run.request('E', 'x=3');

  playTerm(run, 'A', ['B', 'C'], ['B']);
  playTerm(run, 'E', ['C', 'D'], []);
  playTerm(run, 'A', ['B', 'C'], ['C']);
  playTerm(run, 'E', ['B', 'D'], ['B', 'D']);
}

/**
 * B promises A's first term, and then helps C to have x=3 chosen. In its second term, A has a
 * promise only from E. If it also counts B's old one, which reports nothing, it proposes x=2.
 */
function returnWithOldPromise(run: Run): void {
  run.request('A', 'x=2');
  run.request('C', 'x=3');

  playTerm(run, 'A', ['B'], []);
  playTerm(run, 'C', ['B', 'D'], ['B', 'D']);
  playTerm(run, 'A', ['E'], ['B', 'E']);
}

/**
 * Exposes a proposer that counts replies from an earlier term of its own. It hears nothing of its
 * rival in between, so it can't rely on adopt-newer-term to forget them.
 */
export const returningProposer: ShortRun = {
  name: 'returning-proposer',
  ...oneRunOfEach(
    { size: 5, play: returnWithOldAcceptance },
    { size: 5, play: returnWithOldPromise },
  ),
};
