// Exposes stale reads at a leader that has been replaced without knowing it (thesis §6.4). Such a
// leader must not serve a read by ReadIndex ('index'), which needs a round of heartbeats with a
// quorum, nor from its lease ('lease'), which must expire before another leader can be elected.
// A follower may refuse a read, or forward it, but must not give a stale answer either.

import type { Random, Timing } from '../../cluster/random.ts';
import {
  electionTimeoutRangeMs,
  heartbeatInterval,
  createSeededTiming,
} from '../../cluster/random.ts';
import { Run } from '../../cluster/run.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import { changeVotersTo } from '../drivers/administrator.ts';
import {
  TrackedCommand,
  waitForLeader,
  findAgreedLeader,
  expectAnswered,
  waitFor,
} from '../drivers/expectations.ts';
import type { ShortRun } from '../trial.ts';
import {
  leads,
  catchMissedGoal,
  firstNodeIds,
  nodesExcept,
  oneRunOfEach,
  restartAll,
} from '../trial.ts';

/** The worst timing for a lease: elections start as early as they may, and take almost no time. */
const earliestElections = (random: Random): Timing => ({
  ...createSeededTiming(random, { low: 1, high: 3 }),
  election: () => electionTimeoutRangeMs.low + random.between(0, 30),
});

/** Two clients read at a node, one by each method. */
function readAt(run: Run, node: NodeId, sequence = 1): void {
  run.request(node, { client: 'Ann', sequence, command: 'x?', read: 'lease' });
  run.request(node, { client: 'Cleo', sequence, command: 'x?', read: 'index' });
}

/** A client writes as soon as the old leader has a successor, and then others read at `reader`. */
function readAfterNewLeader(run: Run, oldLeader: NodeId, reader = oldLeader): void {
  const write = new TrackedCommand(run, { client: 'Ben', sequence: 2, command: 'x=2' });
  const findNewLeader = () => nodesExcept(run, oldLeader).find((id) => leads(run, id));
  const newLeader = waitFor(run, 1000, findNewLeader);
  if (newLeader === undefined) return;

  write.sendTo({ id: newLeader, term: run.stateOf(newLeader).currentTerm ?? 0 });
  waitFor(run, 200, () => write.answer);

  readAt(run, reader);
  run.runFor(100);
}

/**
 * Picks the moment at which a partition leaves the leader in office for longest. With CheckQuorum,
 * a leader checks at each election timeout that it has heard from a quorum. This waits for the next
 * check, and then for one heartbeat's replies, so that the leader passes the following check, too.
 */
function passQuorumCheck(run: Run, leader: NodeId): void {
  const untilCheckMs = (run.cluster.timerDue(leader, 'election') ?? 0) - run.cluster.now;
  const roundTripMs = 10;
  run.runFor(untilCheckMs + heartbeatInterval + roundTripMs);
}

/**
 * Partitions the leader away with the largest possible minority. In a cluster of seven, that is the
 * leader and two followers. Once the others have a new leader, clients read in the minority.
 */
function readInMinority(run: Run, at: 'leader' | 'follower'): void {
  expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x=1' });
  const oldLeader = waitForLeader(run).id;

  const minoritySize = Math.floor((run.cluster.nodes.length - 1) / 2);
  const followers = nodesExcept(run, oldLeader).toReversed();
  const minority = [oldLeader, ...followers].slice(0, minoritySize);
  const majority = nodesExcept(run, ...minority);
  passQuorumCheck(run, oldLeader);
  run.partition(minority, majority);

  // Cut the other nodes of the majority off from each other, so that only the first can win. A
  // split vote would give the old leader time to step down.
  const voters = majority.slice(1);
  for (const from of voters) {
    for (const to of voters) {
      if (from !== to) run.cut(from, to);
    }
  }

  readAfterNewLeader(run, oldLeader, at === 'leader' ? oldLeader : followers[0]);

  // The old leader learns of the new term while the reads are still pending.
  run.heal();
  run.runFor(2 * heartbeatInterval);
}

const clusterSizes = [3, 3, 3, 4, 5, 6, 7];

/**
 * Exposes a deposed leader that serves a stale read, because it skips the quorum round or its lease
 * is too long.
 */
export const readsAtOldLeader: ShortRun = {
  name: 'reads-at-old-leader',
  runs: clusterSizes.length,
  nodes: (seed) => firstNodeIds(clusterSizes[seed % clusterSizes.length] ?? 3),
  timing: earliestElections,
  play: (run) => readInMinority(run, 'leader'),
};

/** Lets time pass, in which a follower gets every message except AppendEntries. */
function withholdEntries(run: Run, follower: NodeId, forMs: number): void {
  const { cluster } = run;
  // A message takes at least 1 ms, so none can slip through between two rounds.
  for (let elapsedMs = 0; elapsedMs < forMs && !run.violation; elapsedMs++) {
    const withheld = cluster.inFlight.filter(
      ({ message }) => message.to === follower && message.type === 'AppendEntries',
    );
    for (const envelope of withheld) {
      run.act({ type: 'drop', message: cluster.addressOf(envelope) });
    }
    run.runFor(1);
  }
}

/** Clients read at a follower that has missed a committed write, but can still reach its leader. */
function readAtLaggingFollower(run: Run): void {
  expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x=1' });
  const leader = waitForLeader(run).id;
  const [follower = ''] = nodesExcept(run, leader);

  // Earlier reads tempt the follower to reuse their read index.
  readAt(run, follower, 1);
  run.runFor(2 * heartbeatInterval);

  run.request(leader, { client: 'Ben', sequence: 2, command: 'x=2' });
  withholdEntries(run, follower, heartbeatInterval + 10);
  readAt(run, follower, 2);
  withholdEntries(run, follower, heartbeatInterval + 10);
  run.runFor(2 * heartbeatInterval);
}

/**
 * Exposes a follower that answers a read before it has applied the leader's read index, or that
 * gets its index from a deposed leader (thesis §6.4).
 */
export const readsAtFollowers: ShortRun = {
  name: 'reads-at-followers',
  timing: earliestElections,
  ...oneRunOfEach(
    { size: 3, play: readAtLaggingFollower },
    { size: 5, play: (run) => readInMinority(run, 'follower') },
  ),
};

/**
 * Exposes a leader that extends its lease with the replies of learners, which are new nodes that
 * don't vote until they have caught up. The leader is partitioned away together with them.
 */
export const leaseWithLearners: ShortRun = {
  name: 'lease-with-learners',
  runs: 2,
  nodes: () => firstNodeIds(7),
  timing: earliestElections,
  play(run, seed, { clients }) {
    if (!clients) return;
    const oldLeader = waitForLeader(run).id;

    const [second = '', third = '', stuckLearner = '', ...learners] = nodesExcept(run, oldLeader);
    changeVotersTo(run, [oldLeader, second, third]);
    expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x=1' });
    if (waitForLeader(run).id !== oldLeader) return;

    passQuorumCheck(run, oldLeader);
    restartAll(run);
    // One new node never catches up, so the others stay learners. With the leader, they are most of
    // the nodes.
    run.partition([oldLeader, ...learners], [second, third], [stuckLearner]);
    run.change(oldLeader, ...run.cluster.nodes);
    readAfterNewLeader(run, oldLeader);
  },
};

/**
 * Whether a leader answers a read without contacting its followers. Only then does it matter how
 * soon they may vote for another node.
 */
export function usesLeases(node: RaftNode): boolean {
  const run = new Run(node, { nodes: firstNodeIds(3), seed: 1 });
  if (catchMissedGoal(() => expectAnswered(run, 'x=1'))) return false;
  const leader = findAgreedLeader(run)?.id ?? 'A';

  // Try five reads, because the leader may hold a lease for only a part of each heartbeat interval.
  return [1, 2, 3, 4, 5].some((sequence) => {
    run.runFor(12);
    const read = { client: 'Ann', sequence, command: 'x?', read: 'lease' } as const;
    const { effects = [] } = run.request(leader, read);
    // The same step may also answer an earlier read that went through the log.
    return effects.some(
      (effect) => effect.type === 'answer' && effect.applied && effect.sequence === sequence,
    );
  });
}
