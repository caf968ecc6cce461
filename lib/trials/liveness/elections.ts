// Trials (graded tests of a simulated cluster) of leader election. They check both directions: a
// voter that is too strict lets nobody win, and a voter that is too lax lets several nodes win.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { fireHeartbeat } from '../drivers/deliver.ts';
import type { ElectedLeader } from '../drivers/expectations.ts';
import {
  waitForLeader,
  expectStableLeader,
  leaderWithinMs,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Trial } from '../trial.ts';
import {
  expectGoal,
  isolate,
  leads,
  missGoal,
  catchMissedGoal,
  firstNodeIds,
  nodesExcept,
} from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** Exposes an election timer that never starts a new election, or that heartbeats don't reset. */
export const leaderCrashes: Trial = {
  name: 'leader-crashes',
  title: 'Another node replaces a leader that crashes',
  paper: '§5.2',
  says: 'The leader crashes, and so does the next leader. Each time, the other nodes must soon agree on a new leader and keep that leader.',
  runs: 2,
  nodes: () => firstNodeIds(5),
  play(run) {
    run.crash(waitForStableLeader(run).id);
    run.crash(waitForStableLeader(run).id);
    waitForStableLeader(run);
  },
};

/**
 * Waits for a leader that lasts for 500 ms. It allows five tries, because nodes that don't
 * implement voting yet may produce two leaders at once, and both may step down.
 */
function waitForStableLeader(run: Run): ElectedLeader {
  for (let tries = 1; tries < 5; tries++) {
    const leader = waitForLeader(run);
    const missed = catchMissedGoal(() => expectStableLeader(run, 500));
    if (!missed) return leader;
  }
  // The fifth try is the one whose failure counts.
  return expectStableLeader(run, 500);
}

/**
 * Exposes a node that doesn't compare terms, so that a stale leader stays or deposes its successor.
 */
export const oldLeader: Trial = {
  name: 'old-leader',
  title: 'The leader of a newer term wins',
  paper: '§5.1',
  says: 'A leader is cut off, and the other nodes elect a new leader in a newer term. When the old leader comes back, it must step down, and the new leader must remain the leader.',
  runs: 2,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectGoal(run, symptoms.leadersConfused, (run) => {
      const old = waitForLeader(run);
      isolate(run, old.id);
      const next = waitForLeader(run, nodesExcept(run, old.id));
      if (next.term <= old.term) {
        missGoal(
          `the new leader ${next.id} leads term ${next.term}, but its term must be higher than the old leader ${old.id}'s term ${old.term}`,
        );
      }

      // With CheckQuorum, the old leader may have stepped down already.
      const isContested = stillLeads(run, old);
      run.heal();
      // The stale leader's heartbeat is the first message after the partition heals.
      fireHeartbeat(run, old.id);
      waitForLeader(run);
      if (isContested && !stillLeads(run, next)) {
        missGoal(
          `${next.id} led term ${next.term}, but stepped down after the old leader ${old.id} (term ${old.term}) came back`,
        );
      }
    }),
};

/** Splits the network. No node in a group that is not a majority may become leader. */
const expectNoMinorityLeader = (run: Run, forMs: number, ...groups: NodeId[][]) =>
  expectGoal(run, symptoms.minorityLeads, (run) => {
    const { nodes } = run.cluster;
    const minorityNodes = groups.filter((group) => 2 * group.length <= nodes.length).flat();
    run.partition(...groups);

    const leader = waitFor(run, forMs, () => minorityNodes.find((id) => leads(run, id)));
    if (leader === undefined) return;

    const group = groups.find((each) => each.includes(leader));
    if (group) {
      missGoal(
        `${leader} is the leader, although it can reach only ${group.length} of ${nodes.length} nodes`,
      );
    }
  });

/**
 * Exposes a quorum that is too small or too large, as when a candidate doesn't count its own vote.
 */
export const majorityElects: Trial = {
  name: 'majority-elects',
  title: 'A majority elects a leader, and a minority does not',
  paper: '§5.2',
  says: 'Five nodes are split into a group of three and a group of two. The group of three must elect a leader, and the group of two must not.',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(5),
  play(run) {
    expectNoMinorityLeader(run, 1000, ['A', 'B', 'C'], ['D', 'E']);
    waitForLeader(run, ['A', 'B', 'C']);
  },
};

/**
 * Exposes a candidate that wins with half of the votes, or that adds up the votes of several terms.
 */
export const evenSplit: Trial = {
  name: 'even-split',
  title: 'Half is not a majority',
  paper: '§5.2, Fig. 2 Candidates 2',
  says: 'Four nodes are split into two halves, so no node can win an election. When the network heals, the nodes must elect a leader.',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(4),
  play(run) {
    expectNoMinorityLeader(run, 900, ['A', 'B'], ['C', 'D']);

    // A is paired with each other node in turn. It may get all of their votes, but not in one term.
    for (const other of ['C', 'D', 'B', 'C', 'D']) {
      run.partition(['A', other], nodesExcept(run, 'A', other));
      run.runFor(400);
    }

    run.heal();
    waitForLeader(run);
  },
};

/**
 * Exposes nodes whose terms never converge, because they don't adopt the newer term in a message
 * (§5.1).
 */
export const scatteredTerms: Trial = {
  name: 'scattered-terms',
  title: 'Nodes in different terms elect a leader',
  paper: '§5.1, §5.2',
  says: 'In a cluster of five nodes, two leaders crash, one after the other. One of the three remaining nodes was cut off, so it has missed an election. These three nodes must elect a leader.',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(5),
  play(run) {
    const first = waitForLeader(run).id;
    const [isolatedNode = 'A'] = nodesExcept(run, first);

    run.crash(first);
    isolate(run, isolatedNode);
    const second = waitForLeader(run, nodesExcept(run, isolatedNode)).id;
    run.crash(second);

    run.heal();
    waitForLeader(run, undefined, 2 * leaderWithinMs);
    expectStableLeader(run, 400);
  },
};
