// Trials (graded tests of a simulated cluster) of network partitions. A leader that hears from no
// quorum must step down (CheckQuorum), and a node that rejoins must not depose a healthy leader
// (PreVote). A "deaf" node can still send messages, but receives few or none. A "learner" is a new
// node that has no vote until it has caught up.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { changeVotersTo } from '../drivers/administrator.ts';
import {
  waitForLeader,
  leaderWithinMs,
  expectReplicated,
  stillLeads,
  waitFor,
} from '../drivers/expectations.ts';
import type { Trial } from '../trial.ts';
import {
  expectGoal,
  isolate,
  leads,
  missGoal,
  firstNodeIds,
  nodesExcept,
  restartAll,
} from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** The pause between client requests to a deaf leader: less than the shortest election timeout. */
const requestEveryMs = 100;

/**
 * Exposes a missing CheckQuorum, or one that counts learners. The partition is one-way, so
 * heartbeats still suppress elections.
 */
export const deafLeader: Trial = {
  name: 'deaf-leader',
  title: 'A leader that hears too few nodes steps down',
  paper: 'thesis §6.2',
  says: 'In this test, a leader can still send to its followers, but gets replies from too few voters. The leader must step down, and the other nodes must elect a new leader.',
  runs: 2,
  nodes: () => firstNodeIds(5),
  play(run, seed, { changes, clients }) {
    const withWrites = seed % 2 === 1;
    const withReads = withWrites && clients === true;
    const withLearner = withWrites && changes === true;
    if (withLearner) changeVotersTo(run, firstNodeIds(3));

    const oldLeader = expectGoal(run, symptoms.leaderBlocks, (run) =>
      expectDeafLeaderReplaced(run, { withWrites, withReads, withLearner }),
    );

    // Only the runs that still have all five voters go on to test a write.
    if (withLearner) return;

    // Isolate the old leader in both directions. Without PreVote, it would keep disrupting the
    // others with new terms.
    isolate(run, oldLeader);
    expectReplicated(run, 'x=1', nodesExcept(run, oldLeader));
  },
};

interface DeafLeaderOptions {
  /** Clients keep writing, which must not put off the leader's check of its quorum. */
  readonly withWrites: boolean;
  /** Clients keep reading, which must not put it off either. */
  readonly withReads: boolean;
  /** The one node that the leader still hears is a learner, which has no vote. */
  readonly withLearner: boolean;
}

/** Lets the leader hear only one node, and expects another to take over. Returns the old leader. */
function expectDeafLeaderReplaced(
  run: Run,
  { withWrites, withReads, withLearner }: DeafLeaderOptions,
): NodeId {
  const { id } = waitForLeader(run);
  // A leader serves a read without the log only once it has committed an entry of its term (§8).
  if (withReads) waitFor(run, requestEveryMs, () => (run.stateOf(id).commitIndex ?? 0) > 0);

  const voters = run.stateOf(id).configuration?.flat() ?? run.cluster.nodes;
  const heardNodes = withLearner
    ? addStuckLearner(run, id, voters)
    : nodesExcept(run, id).slice(0, 1);
  for (const unheard of nodesExcept(run, id, ...heardNodes)) run.cut(unheard, id);

  const isReplaced = () =>
    nodesExcept(run, id).some((other) => run.cluster.isUp(other) && leads(run, other));
  for (let waitedMs = 0; waitedMs < leaderWithinMs; waitedMs += requestEveryMs) {
    if (withWrites && leads(run, id)) run.request(id, `y=${waitedMs}`);
    if (withReads && leads(run, id)) askToRead(run, id, waitedMs / requestEveryMs + 1);
    if (waitFor(run, requestEveryMs, isReplaced)) return id;
  }

  // The leader may have stepped down as it should. Without PreVote, it may then ask for votes so
  // often that the nodes that grant them never time out. So silence it, and wait once more.
  if (run.stateOf(id).role === 'candidate') {
    isolate(run, id);
    if (waitFor(run, leaderWithinMs, isReplaced)) return id;
  }

  const heard = withLearner ? 'a node that is not a voter' : 'one of the four other nodes';
  return missGoal(
    `for ${leaderWithinMs} ms, ${id} has heard only from ${heard}, but no new leader has replaced ${id}`,
  );
}

function askToRead(run: Run, leader: NodeId, sequence: number): void {
  run.request(leader, { client: 'Ann', sequence, command: 'z?', read: 'lease' });
  run.request(leader, { client: 'Ben', sequence, command: 'z?', read: 'index' });
}

/**
 * Asks the leader to add two nodes in one change. One is down and never catches up, so the other
 * remains a learner. Returns a list of that learner, which is empty if every node is a voter.
 */
function addStuckLearner(run: Run, leader: NodeId, voters: readonly NodeId[]): NodeId[] {
  restartAll(run);
  const [learner, ...down] = nodesExcept(run, ...voters);
  for (const id of down) run.crash(id);
  run.change(leader, ...run.cluster.nodes);
  return learner === undefined ? [] : [learner];
}

/**
 * Exposes a missing or wrong PreVote, with which a node that rejoins forces a new term on the
 * cluster.
 */
export const rejoinWithoutDisruption: Trial = {
  name: 'quiet-return',
  title: 'A node that comes back disturbs nobody',
  paper: 'thesis §9.6',
  says: 'A node comes back after it was cut off for a long time. Its return must not depose the leader.',
  runs: 3,
  nodes: (seed) => firstNodeIds(seed % 3 === 2 ? 5 : 3),
  play(run, seed) {
    // Only one run in three has writes. In the others, the rejoining node's log stays up to date,
    // so the voters can't refuse it merely for its log.
    const load = seed % 3 === 1 ? { requestEveryMs: 100 } : {};
    for (let round = 0; round < 2; round++) {
      expectGoal(run, symptoms.leaderDeposed, (run) => {
        const { cluster } = run;
        const leader = waitForLeader(run);
        const follower = nodesExcept(run, leader.id)[seed % 2] ?? leader.id;
        isolate(run, follower);
        run.runFor(450, load);

        // Heal the partition 1 ms before the follower's election timeout, so that it most likely
        // times out before the next heartbeat.
        const dueAtMs = cluster.timerDue(follower, 'election') ?? cluster.now;
        run.runFor(Math.max(0, dueAtMs - cluster.now - 1), load);
        run.heal();

        const isDeposed = waitFor(run, 200, () => !stillLeads(run, leader));
        if (!isDeposed) return;

        const { currentTerm } = run.stateOf(leader.id);
        missGoal(
          `${leader.id} led term ${leader.term} until ${follower} came back; now ${leader.id} is in term ${currentTerm}`,
        );
      });
    }
    expectReplicated(run, 'x=1');
  },
};
