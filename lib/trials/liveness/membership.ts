// Trials (graded tests of a simulated cluster) of membership changes: each change must finish, and
// quorums must follow the new configuration. Every simulated node starts out as a voter, so a trial
// that needs a new node first removes one.

import { groupsOf, isSameConfiguration } from '../../checks/quorums.ts';
import { electionTimeoutRangeMs, createSeededTiming } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  onRefusal,
  hasSettledOnVoters,
  changeVotersTo,
  isJoint,
  crashAllExcept,
  votersOf,
} from '../drivers/administrator.ts';
import {
  appliedWithinMs,
  findOrWaitForLeader,
  waitForLeader,
  expectStableLeader,
  expectReplicated,
  expectAnswered,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import { interruptChanges } from '../nemesis/interrupted-changes.ts';
import { changeWhileIdle } from './idle-changes.ts';
import { stallChanges } from './stalled-changes.ts';
import type { Trial } from '../trial.ts';
import {
  expectGoal,
  isolate,
  leads,
  logAt,
  missGoal,
  firstNodeIds,
  nodesExcept,
  restartAll,
} from '../trial.ts';
import { symptoms } from '../symptoms.ts';

// Both helpers advance the clock if the nodes don't agree on a leader yet.
const waitForLeaderId = (run: Run): NodeId => findOrWaitForLeader(run).id;
const listNonLeaders = (run: Run): NodeId[] => nodesExcept(run, waitForLeaderId(run));

/** Exposes a node that still computes its quorum from the original members. */
export const removeAndAdd: Trial = {
  name: 'remove-and-add',
  title: 'A majority is one of the current members',
  paper: '§6, thesis §4.1',
  says: 'Two of five nodes are removed, one after the other. After that, two of the three remaining voters must be enough to commit. Then one of the removed nodes is added back, and must catch up.',
  runs: 1,
  nodes: () => firstNodeIds(5),
  play(run) {
    const [first = '', second = '', third = ''] = listNonLeaders(run);
    changeVotersTo(run, nodesExcept(run, first));
    changeVotersTo(run, nodesExcept(run, first, second));

    // Three voters remain. With one of them down, the other two must still commit.
    crashAllExcept(run, nodesExcept(run, first, second, third));
    expectReplicated(run, 'x=1');

    run.restart(third);
    // This adds `second` again.
    changeVotersTo(run, nodesExcept(run, first));
    expectReplicated(run, 'x=2');
  },
};

const hasConstantWrites = (seed: number) => seed % 4 === 2;

/**
 * Exposes changes that never finish. The seed picks the conditions: lost messages (seed 0), crashes
 * (1), constant writes (2), or an idle cluster (3). Later seeds repeat this cycle, except that
 * crashes take the place of every other idle run.
 */
export const changesOfMembers: Trial = {
  name: 'changes-of-members',
  title: 'Members come and go',
  paper: '§6, thesis §4.1, §4.2, §4.3',
  says:
    'The cluster must keep working while members, including the leader, are removed, added, and replaced. ' +
    'A change must finish even if its first messages are lost, if clients keep writing, or if no client writes at all. ' +
    'If nodes crash during a change, a majority of the old configuration and a majority of the new one must be enough to finish it. ' +
    'A leader that keeps leading must answer the requests that are waiting when the voters change. ' +
    'With CheckQuorum, a leader that removes itself must step down if it hears from too few voters. ' +
    'If a leader steps down during a change and is reelected, it must still serve clients and carry out changes. ' +
    'The administrator must be told if a request is refused or aborted.',
  runs: 4,
  nodes: (seed) => firstNodeIds(hasConstantWrites(seed) ? 3 : 5),
  // Constant writes come as fast as messages arrive. Fixing the latency at 15 ms, the top of the
  // default range, keeps that run short.
  timing: (random, seed) =>
    createSeededTiming(random, hasConstantWrites(seed) ? { low: 15, high: 15 } : undefined),
  play(run, seed, abilities) {
    if (hasConstantWrites(seed)) return stallChanges(run, abilities);
    if (seed % 8 === 3) return changeWhileIdle(run, abilities);
    if (seed % 2 === 1) return interruptChanges(run, abilities);
    removeAddAndReplace(run);
  },
};

function removeAddAndReplace(run: Run): void {
  const [removed = ''] = listNonLeaders(run);
  changeVotersTo(run, nodesExcept(run, removed));
  // The removed node still runs, and may not know that it was removed.
  expectStableLeader(run, 500);

  // In one change, add the removed node again, and remove the leader.
  changeVotersTo(run, listNonLeaders(run));
  expectAnswered(run, 'x=1');

  addDespiteLosses(run);

  // Shrink to two voters, and then grow to three. Both changes remove the leader.
  changeVotersTo(run, listNonLeaders(run).slice(0, 2));
  expectAnswered(run, 'x=2');
  changeVotersTo(run, listNonLeaders(run).slice(-3));
  expectAnswered(run, 'x=3');
}

/**
 * Exposes a catch-up that is never retried. The leader is asked once to add a node, which is down
 * for longer than a round may take.
 */
const addDespiteLosses = (run: Run) =>
  expectGoal(run, symptoms.changeStuckAfterLoss, (run) => {
    expectReplicated(run, 'before-losses=1');
    const leader = findOrWaitForLeader(run);
    const [newNode] = nodesExcept(run, ...votersOf(run, leader.id));
    if (newNode === undefined) return;

    const voters = [...votersOf(run, leader.id), newNode];
    run.attempt({ type: 'crash', node: newNode });
    let isRefused = false;
    onRefusal(run, () => {
      isRefused = true;
    });

    run.change(leader.id, ...voters);
    run.dropAll();
    run.runFor(electionTimeoutRangeMs.high + 100);
    run.restart(newNode);

    // The leader may also abort the change, if it tells the administrator (thesis §4.2.1).
    const isOver = () => hasSettledOnVoters(run, voters) || isRefused || !stillLeads(run, leader);
    if (waitFor(run, 3 * appliedWithinMs, isOver)) return;
    missGoal(
      `the first messages to the new node ${newNode} were lost, and the leader ${leader.id} neither adds ${newNode} nor aborts the change`,
    );
  });

/**
 * Exposes a leader that gives a new node a vote before it has caught up, or never aborts a catch-up
 * or a transfer.
 */
export const unreachableNode: Trial = {
  name: 'unreachable-node',
  title: 'A new node that never replies',
  paper: 'thesis §3.10, §4.2.1',
  says: 'One of three members is down. The cluster must keep working, even if a new node or the target of a leadership transfer never replies. Afterward, it must still be possible to remove the member that is down.',
  runs: 1,
  nodes: () => firstNodeIds(4),
  play(run, seed, { transfers }) {
    const [member = '', newNode = ''] = listNonLeaders(run);
    changeVotersTo(run, nodesExcept(run, newNode));

    // Write while the new node is down, so that it has to catch up.
    crashAllExcept(run, nodesExcept(run, newNode));
    expectAnswered(run, 'x=1');

    // With `member` down, too, making the new node a voter would leave only two of four voters up.
    crashAllExcept(run, nodesExcept(run, member, newNode));
    run.change(waitForLeaderId(run), ...firstNodeIds(4));
    run.runFor(200);
    expectAnswered(run, 'x=2');
    if (transfers) {
      run.transfer(waitForLeaderId(run), member);
      expectAnswered(run, 'x=3');
    }

    changeVotersTo(run, nodesExcept(run, member, newNode));
  },
};

/** Exposes a voter that refuses a candidate outside its own configuration. */
export const newMemberLeads: Trial = {
  name: 'new-member-leads',
  title: 'A new member gets votes from nodes that do not know it',
  paper: 'thesis §4.1',
  says: 'A new node is added while one member is down. Then the leader crashes, and only the new node has the whole log. The member that missed the change comes back. It must vote for the new node, even though its own configuration does not include that node.',
  runs: 1,
  nodes: () => firstNodeIds(4),
  play(run) {
    const [newNode = '', staleVoter = '', other = ''] = listNonLeaders(run);
    changeVotersTo(run, nodesExcept(run, newNode));
    expectReplicated(run, 'x=1');

    const leader = waitForLeaderId(run);
    crashAllExcept(run, nodesExcept(run, newNode, staleVoter));
    addWhileMemberIsDown(run, staleVoter, newNode);

    // Only the new node gets the next entry, so that `other` can't win its vote.
    isolate(run, other);
    run.request(leader, 'x=2');
    const lastIndexOf = (id: NodeId) => logAt(run, id).lastIndex;
    waitFor(run, 100, () => lastIndexOf(newNode) > lastIndexOf(other));

    run.crash(leader);
    run.dropAll();
    run.heal();
    run.restart(staleVoter);

    expectGoal(run, symptoms.outsiderGetsNoVote, (run) => {
      if (waitFor(run, 6000, () => nodesExcept(run, leader).some((id) => leads(run, id)))) return;
      missGoal(
        `only ${newNode} can win, and it needs the vote of ${staleVoter}, whose configuration does not include ${newNode}`,
      );
    });
    expectAnswered(run, 'x=3');
  },
};

/** Adds `newNode` while the member `down` is crashed, so that `down` never learns of the change. */
function addWhileMemberIsDown(run: Run, down: NodeId, newNode: NodeId): void {
  run.restart(newNode);
  run.change(waitForLeaderId(run), ...run.cluster.nodes);
  waitFor(run, appliedWithinMs, () => hasSettledOnVoters(run, run.cluster.nodes));
  expectReplicated(run, `without=${down}`);
}

/**
 * Exposes a deadlock in which the only node that can win won't campaign, because an uncommitted
 * configuration removes it.
 */
export const twoNodeChanges: Trial = {
  name: 'last-of-two',
  title: 'Two nodes, and a change that only one of them stores',
  paper: 'thesis §4.1, §4.2.2, Fig. 4.6',
  says: 'In a cluster of two nodes, the leader removes itself. Later, a leader that is the only voter adds the other node. Each time the leader appends an entry for one of these changes, both nodes crash before the other node receives the entry. After they restart, they must elect a leader.',
  runs: 1,
  nodes: () => firstNodeIds(2),
  play(run) {
    // First, the leader removes itself.
    crashAfterEachConfiguration(run, listNonLeaders(run));

    // Then a leader becomes the only voter, and adds the other node.
    changeVotersTo(run, firstNodeIds(2));
    changeVotersTo(run, [waitForLeaderId(run)]);
    crashAllExcept(run, [waitForLeaderId(run)]);
    // Write enough entries for a snapshot. From it, the removed node can tell even after a restart
    // that it is not a voter.
    for (let value = 0; value < 20; value++) run.request(waitForLeaderId(run), `x=${value}`);
    crashAfterEachConfiguration(run, firstNodeIds(2));
  },
};

/**
 * Crashes both nodes after each configuration entry, before it is replicated. Other messages
 * arrive, so a new node catches up.
 */
function crashAfterEachConfiguration(run: Run, voters: readonly NodeId[]): void {
  expectAnswered(run, `alone=${voters.length}`);
  const { nodes } = run.cluster;
  const leader = waitForLeaderId(run);
  const seenConfigurations = [groupsOf(run.stateOf(leader))];

  const hasNewConfiguration = (id: NodeId) => {
    // The first leader counts in any role: it may step down in the step that appends its removal.
    const mayHaveAppended = id === leader || leads(run, id);
    if (!mayHaveAppended) return false;

    const configuration = groupsOf(run.stateOf(id));
    return !seenConfigurations.some((seen) => isSameConfiguration(seen, configuration));
  };

  restartAll(run);
  run.change(leader, ...voters);

  let expectsConfiguration = true;
  while (expectsConfiguration) {
    // Advance by single milliseconds, to catch the entry before it reaches the other node.
    for (let waitedMs = 0; waitedMs < appliedWithinMs; waitedMs++) {
      if (nodes.some(hasNewConfiguration)) break;
      run.runFor(1);
    }

    const appender = nodes.find(hasNewConfiguration);
    if (appender !== undefined) seenConfigurations.push(groupsOf(run.stateOf(appender)));
    // After a joint configuration, go around again for the final configuration.
    expectsConfiguration = appender !== undefined && isJoint(run, appender);

    run.dropAll();
    for (const id of nodes) run.crash(id);
    restartAll(run);
  }
  waitForLeader(run);
}
