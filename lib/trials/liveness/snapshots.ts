// Trials (graded tests of a simulated cluster) of snapshots. Nodes must compact their logs, and a
// lagging follower (the "laggard") must catch up even if the leader has compacted the entries that
// it lacks, or that the leader thinks it lacks. A "transfer" is the sending of a snapshot's chunks.

import type { Random } from '../../cluster/random.ts';
import { randomFrom } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  sumOfLastApplied,
  appliedWithinMs,
  TrackedCommand,
  findOrWaitForLeader,
  waitForLeader,
  findAgreedLeader,
  expectReplicated,
  waitFor,
} from '../drivers/expectations.ts';
import { jitteryTiming } from '../nemesis/fault-mixes.ts';
import type { Trial } from '../trial.ts';
import {
  expectGoal,
  isolate,
  logAt,
  missGoal,
  firstNodeIds,
  nodesExcept,
  restartAll,
} from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/**
 * Isolates `laggard` while the others commit commands, which cycle through `keyCount` keys.
 * Then heals the network, and returns the leader.
 */
function commitWithout(
  run: Run,
  laggard: NodeId,
  { commandCount, keyCount }: { commandCount: number; keyCount: number },
): NodeId {
  const connected = nodesExcept(run, laggard);
  isolate(run, laggard);
  const leader = findOrWaitForLeader(run, connected).id;
  for (let number = 1; number < commandCount; number++) {
    run.request(leader, `k${number % keyCount}=${run.steps}`);
    run.runFor(5);
  }
  expectReplicated(run, `k0=${run.steps}`, connected);
  run.heal();
  return findOrWaitForLeader(run, connected).id;
}

/**
 * Exposes a leader that sends no snapshot when a follower needs compacted entries, or doesn't
 * retransmit a lost chunk.
 */
export const catchUpBySnapshot: Trial = {
  name: 'left-behind',
  title: 'A node that was away for a long time catches up',
  paper: '§7, Fig. 13',
  says:
    'A node is cut off until the other nodes have discarded entries that it needs. After it comes back, the network loses some messages, ' +
    'and clients keep sending commands. The node must still end up in the same state as the others.',
  runs: 2,
  nodes: () => firstNodeIds(3),
  play(run, seed) {
    const [laggard = 'A', other = 'B'] = nodesExcept(run, waitForLeader(run).id);
    commitWithout(run, laggard, { commandCount: 24, keyCount: 3 });

    // In odd seeds, the other follower crashes, so the quorum needs the lagging one.
    if (seed % 2 === 1) run.crash(other);
    run.runFor(200, { requestEveryMs: 20, drop: 0.2, duplicate: 0.2 });
    expectReplicated(run, 'x=1');
    if (seed % 2 === 0) lagByOneEntry(run);
  },
};

/**
 * Exposes an off-by-one at a snapshot's boundary. In each round, a follower lags by one entry,
 * which may be the last of a snapshot.
 */
function lagByOneEntry(run: Run): void {
  for (let round = 1; round <= 6; round++) {
    expectGoal(run, symptoms.neverApplied, (run) => {
      const leader = findOrWaitForLeader(run);
      const command = new TrackedCommand(run, `y=${round}`);
      isolate(run, nodesExcept(run, leader.id)[0] ?? leader.id);
      command.sendTo(leader);
      run.runFor(60);
      run.heal();
      command.untilApplied();
    });
  }
}

/**
 * The nodes of a snapshot transfer: the leader, the follower that needs the snapshot, and the other
 * follower.
 */
interface TransferNodes {
  readonly leader: NodeId;
  readonly laggard: NodeId;
  readonly other: NodeId;
}

/**
 * How long to wait for a snapshot transfer. The script then goes on, because a node that compacts
 * rarely may send no snapshot at all.
 */
const snapshotWithinMs = 600;

/**
 * Waits until the leader has the reply to its first chunk. Meanwhile, the other follower gets no
 * messages from the leader, so its commitIndex may lag.
 */
function beginSnapshot(run: Run, { leader, other }: TransferNodes): void {
  let hasBegun = false;
  run.listen(({ event, node }) => {
    if (event?.type === 'InstallSnapshotReply' && node === leader) hasBegun = true;
  });
  run.cut(leader, other);
  waitFor(run, snapshotWithinMs, () => hasBegun);
}

/** The ways to disturb a transfer. Their order matters: the first run plays them all in turn. */
const interruptions = {
  lastReplyIsLost(run: Run, { laggard }: TransferNodes) {
    const snapshotIndex = () => run.stateOf(laggard).snapshot?.lastIncludedIndex;
    const indexBefore = snapshotIndex();
    waitFor(run, snapshotWithinMs, () => snapshotIndex() !== indexBefore);
    run.dropAll();
  },
  receiverRestarts(run: Run, nodes: TransferNodes) {
    beginSnapshot(run, nodes);
    run.crash(nodes.laggard);
    // A late copy of the first chunk would give the receiver back what it has just lost.
    run.dropAll();
    run.restart(nodes.laggard);
  },
  leaderCrashes(run: Run, nodes: TransferNodes) {
    beginSnapshot(run, nodes);
    run.crash(nodes.leader);
  },
  leaderIsCutOff(run: Run, nodes: TransferNodes) {
    beginSnapshot(run, nodes);
    isolate(run, nodes.leader);
    waitForLeader(run, [nodes.laggard, nodes.other]);
  },
  otherCrashes(run: Run, { other }: TransferNodes) {
    // After this crash, the quorum needs the follower that is catching up.
    run.crash(other);
  },
};

const fewKeys = 3;
/** With this many keys, sending a snapshot takes longer than an election timeout. */
const manyKeys = 24;

/**
 * Returns a round in which a follower falls so far behind that it needs a snapshot, and `interrupt`
 * disturbs the transfer.
 */
const buildTransferRound =
  (keys: number, interrupt: (run: Run, nodes: TransferNodes) => void) => (run: Run) => {
    const [laggard = 'B'] = nodesExcept(run, findOrWaitForLeader(run).id);
    // Write every key, and enough commands for a leader to compact its log.
    const commandCount = Math.max(12, keys);
    const leader = commitWithout(run, laggard, { commandCount, keyCount: keys });
    const [other = 'C'] = nodesExcept(run, leader, laggard);

    interrupt(run, { leader, laggard, other });
    run.heal();
    expectReplicated(run, `x=${run.steps}`);
    restartAll(run);
  };

/**
 * Exposes a leader that restarts the transfer at each new snapshot. Clients write so fast that it
 * would never finish one.
 */
function catchUpUnderWrites(run: Run): void {
  const [laggard = 'B'] = nodesExcept(run, findOrWaitForLeader(run).id);
  const keyCount = 12;
  commitWithout(run, laggard, { commandCount: 20, keyCount });

  expectGoal(run, symptoms.neverCatchesUp, (run) => {
    const targetIndex = Math.max(
      ...run.cluster.nodes.map((id) => run.stateOf(id).lastApplied ?? 0),
    );
    const applied = () => run.stateOf(laggard).lastApplied ?? 0;
    // Allow five seconds, because the follower may need two snapshots, each in many small chunks.
    for (let count = 0; count < 250 && applied() < targetIndex; count++) {
      const leader = findAgreedLeader(run, nodesExcept(run, laggard));
      if (leader) run.request(leader.id, `k${count % keyCount}=${count}`);
      run.runFor(20);
    }

    if (applied() < targetIndex) {
      missGoal(
        `${laggard} has to catch up to index ${targetIndex}, but its lastApplied is stuck at ${applied()}`,
      );
    }
  });
}

/**
 * Crashes the leader when each follower's whole log is compacted, so that the election depends on
 * lastIncludedTerm (§7).
 */
function electFromSnapshot(run: Run): void {
  const followers = () => nodesExcept(run, findOrWaitForLeader(run).id);
  const isCompacted = (id: NodeId) => {
    const { lastIncludedIndex, lastIndex } = logAt(run, id);
    return lastIncludedIndex > 0 && lastIncludedIndex === lastIndex;
  };

  // Write until the followers have compacted their whole logs. The loop is bounded, because that
  // may never happen.
  for (let count = 0; count < 20 && !followers().every(isCompacted); count++) {
    expectReplicated(run, `x=${count}`);
  }

  const leader = findOrWaitForLeader(run).id;
  const rest = followers();
  run.crash(leader);
  waitForLeader(run, rest);
  run.restart(leader);
}

/** A part of a run, which leaves all nodes up and connected. */
type Round = (run: Run) => void;

/** Some runs have several rounds, because state left over from one transfer may break the next. */
const roundsByRun: readonly (readonly Round[])[] = [
  Object.values(interruptions).map((interrupt) => buildTransferRound(fewKeys, interrupt)),
  [buildTransferRound(manyKeys, interruptions.otherCrashes)],
  [buildTransferRound(manyKeys, interruptions.leaderIsCutOff)],
  [catchUpUnderWrites],
  // The first run has `receiverRestarts`, too, but only after another transfer. By then, a leader
  // may be keeping its log, and send no second snapshot. Here, it is the leader's first transfer.
  [electFromSnapshot, buildTransferRound(fewKeys, interruptions.receiverRestarts)],
];

/** Exposes a snapshot transfer that never resumes or never ends after an interruption. */
export const interruptedSnapshots: Trial = {
  name: 'interrupted-snapshots',
  title: 'A snapshot arrives, whatever interrupts it',
  paper: '§7, Fig. 13, thesis §6.2',
  says:
    'A node needs a snapshot, and must catch up even if its delivery is disrupted: one of the three nodes crashes, the leader is cut off, ' +
    'a reply is lost, or clients keep writing. Nodes must also be able to elect a leader when snapshots have replaced all their log entries.',
  runs: roundsByRun.length,
  nodes: () => firstNodeIds(3),
  timing: jitteryTiming,
  play(run, seed) {
    for (const round of roundsByRun[seed % roundsByRun.length] ?? []) round(run);
  },
};

/**
 * Exposes a follower that never acknowledges a request or snapshot that it already has, so that its
 * matchIndex stays stale.
 */
export const lostAcknowledgments: Trial = {
  name: 'unheard',
  title: 'A follower whose replies were lost is counted again',
  paper: '§5.3, §7',
  says:
    "One follower's replies are lost for a while. Then the other follower crashes. The leader must still commit new entries, " +
    'which now requires acknowledgments from the first follower.',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play(run, seed) {
    const random = randomFrom(seed);
    // After some rounds, the nodes have compacted their logs at different indexes.
    for (let round = 1; round <= 8; round++) loseReplies(run, random, round);
  },
};

/**
 * Both followers acknowledge two commands. For two more, the replies of one are lost. Then the
 * other follower crashes.
 */
function loseReplies(run: Run, random: Random, round: number): void {
  const leader = findOrWaitForLeader(run).id;
  const followers = nodesExcept(run, leader);
  const [laggard = 'B', other = 'C'] = round % 2 === 0 ? followers : followers.toReversed();
  const writeTwice = (key: string) => {
    for (const value of [1, 2]) {
      run.request(leader, `${key}=${round}.${value}`);
      // Vary the pause, so that nodes get entries in different batches, and compact their logs at
      // different indexes.
      run.runFor(random.pick([1, 5, 10]));
    }
    run.runFor(70);
  };

  writeTwice('x');
  run.cut(laggard, leader);
  writeTwice('y');

  run.crash(other);
  run.heal();
  expectReplicated(run, `z=${round}`);
  run.restart(other);
  run.runFor(100);
}

const maxCommands = 120;

/**
 * The message delays per command: one round trip for the entry, and a second for the new
 * commitIndex.
 */
const hopsPerCommand = 4;

/** Exposes a node that never compacts its log, or does so only as leader. */
export const logCompaction: Trial = {
  name: 'short-logs',
  title: 'Logs do not grow forever',
  paper: '§7, Fig. 12',
  says: `Clients send ${maxCommands} commands. By then, each node must have replaced some of its log entries with a snapshot.`,
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectGoal(run, symptoms.logGrowsForever, (run) => {
      const findUncompacted = () =>
        run.cluster.nodes.find((id) => logAt(run, id).lastIncludedIndex === 0);
      for (let value = 1; value <= maxCommands && findUncompacted(); value++) {
        run.request(findOrWaitForLeader(run).id, `x=${value}`);
        // Deliver everything at once. A follower that fell behind could get the leader's snapshot,
        // which would hide that it takes none of its own.
        for (let hops = 0; hops < hopsPerCommand; hops++) run.deliverAll();
        run.runFor(1);
      }

      const lastIndex = Math.max(...run.cluster.nodes.map((id) => logAt(run, id).lastIndex));
      // Raft sets no minimum speed, so nodes that are still applying these commands get more time.
      // Each wait is repeated if the sum has grown during it. The initial -1 forces the first wait.
      let appliedBeforeWait = -1;
      while (appliedBeforeWait < sumOfLastApplied(run, lastIndex)) {
        appliedBeforeWait = sumOfLastApplied(run, lastIndex);
        waitFor(run, appliedWithinMs, () => !findUncompacted());
      }

      const id = findUncompacted();
      if (id) {
        missGoal(
          `${id} has applied entries up to index ${run.stateOf(id).lastApplied}, but has not compacted its log`,
        );
      }
    }),
};
