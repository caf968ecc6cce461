// Plays every small case of committing, resending, voting, and log repair (bounded exhaustive
// testing). The scripts control only the network, the timers, and the clients, and read no field
// that is specific to one design, so they fit any Raft. A run that can't reach its case ends with
// `missGoal`. Messages whose IDs are in `lateIds` are held back.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverInOrder,
  delayAllInFlight,
  maxElectionAttempts,
  startElection,
  winElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { SmallCases } from '../trial.ts';
import {
  describeTooManySteps,
  leads,
  logAt,
  missGoal,
  oneRunOfEach,
  nodesExcept,
} from '../trial.ts';

/** The most entries that a log has when a case is set up. */
const maxEntries = 3;

/**
 * The most heartbeats that a repair may take: a leader may back off by one entry per heartbeat, and
 * then resend at the same pace.
 */
const maxHeartbeats = 2 * (maxEntries + 2);

/**
 * The step limit of one case. Without it, nodes that never stop sending would use up their grading
 * limits on these many cases.
 */
const maxSteps = 200;

const zeroTo = (last: number) => Array.from({ length: last + 1 }, (_, number) => number);

/** Defines one run for each case, in a cluster of `size` nodes. */
function defineSmallCases<Case>(
  description: Pick<SmallCases, 'name' | 'covers'>,
  cases: readonly (Case & { readonly size: number })[],
  play: (run: Run, smallCase: Case) => void,
): SmallCases {
  const scripts = cases.map((smallCase) => ({
    size: smallCase.size,
    play(run: Run) {
      run.listen(() => {
        if (run.steps > maxSteps) missGoal(describeTooManySteps(maxSteps));
      });
      play(run, smallCase);
    },
  }));
  return { ...description, ...oneRunOfEach(...scripts) };
}

/**
 * Elects a candidate, whose requests reach the voters in the given order. Its first AppendEntries
 * stay in flight.
 */
function elect(run: Run, candidate: NodeId, voters: readonly NodeId[], lateIds: Set<number>): void {
  const hasWon = () => leads(run, candidate);
  if (hasWon()) return;

  winElection(run, candidate, voters, () => {
    // Go through the voters twice: with PreVote, the real requests follow the pre-votes.
    for (const voter of [...voters, ...voters]) {
      deliverInOrder(run, [candidate, voter], { lateIds, until: hasWon });
    }
  });
}

/** Sends writes until a leader's log has `length` entries, counting any no-op. */
function fillLog(run: Run, node: NodeId, length: number): void {
  const missingCount = length - logAt(run, node).lastIndex;
  for (let count = 0; count < missingCount && !run.violation; count++) sendUniqueWrite(run, node);

  // Fire a heartbeat if entries are missing, because some leaders buffer commands until then.
  if (logAt(run, node).lastIndex < length) fireHeartbeat(run, node);
  if (logAt(run, node).lastIndex !== length) missGoal(`${node} does not have ${length} entries`);
}

/**
 * Delivers messages between a leader and one follower until their logs end with the same index and
 * term. With `delaysLastAck`, the leader doesn't learn that they do.
 */
function replicateTo(
  run: Run,
  leader: NodeId,
  follower: NodeId,
  lateIds: Set<number>,
  { delaysLastAck = false } = {},
): void {
  const isCaughtUp = () => {
    const leaderLog = logAt(run, leader);
    const followerLog = logAt(run, follower);
    return (
      leaderLog.lastIndex === followerLog.lastIndex && leaderLog.lastTerm === followerLog.lastTerm
    );
  };

  for (let heartbeats = 0; heartbeats <= maxHeartbeats && !run.violation; heartbeats++) {
    if (heartbeats > 0) fireHeartbeat(run, leader);
    deliverInOrder(run, [leader, follower], {
      lateIds,
      until: () => delaysLastAck && isCaughtUp(),
    });
    if (isCaughtUp()) {
      if (delaysLastAck) delayAllInFlight(run, lateIds);
      return;
    }
  }
  missGoal(`${follower} does not get the log of ${leader}`);
}

/**
 * The cases of committing: `withFirstEntry` followers get entry 1, and `withAllEntries` of those
 * also get entries 2 and 3. No case is needed in which fewer followers have entry 3 than entry 2:
 * followers get entry 3 one at a time, so a run passes through those states anyway. Clusters of
 * three come first, because a failure with two nodes tells a reader less.
 */
const commitCases = [3, 2, 4, 5].flatMap((size) =>
  zeroTo(size - 1).flatMap((withFirstEntry) =>
    zeroTo(withFirstEntry).map((withAllEntries) => ({ size, withFirstEntry, withAllEntries })),
  ),
);

/**
 * Exposes a wrong quorum for committing, such as a leader of five nodes that commits once one
 * follower has the entry.
 */
export const smallCommits = defineSmallCases(
  {
    name: 'small-commits',
    covers: 'committing (2 to 5 nodes, each follower with 0 to 3 entries of the current term)',
  },
  commitCases,
  (run, { withFirstEntry, withAllEntries }) => {
    const followers = nodesExcept(run, 'A');
    const lateIds = new Set<number>();
    // Some leaders advance commitIndex only at a heartbeat. Its messages are held back, so that no
    // follower gets more entries than the case says.
    const letLeaderCommit = () => {
      const heartbeats = fireHeartbeat(run, 'A')?.sent ?? [];
      for (const { id } of heartbeats) lateIds.add(id);
    };

    elect(run, 'A', followers, lateIds);
    for (let length = 1; length <= maxEntries; length++) {
      fillLog(run, 'A', length);
      const receiverCount = length === 1 ? withFirstEntry : withAllEntries;
      for (const follower of followers.slice(0, receiverCount)) {
        // Each follower that gets the last entry makes a new case, so test the case before it.
        if (length === maxEntries) letLeaderCommit();
        replicateTo(run, 'A', follower, lateIds);
      }
    }
    letLeaderCommit();
  },
);

/**
 * Exposes a follower that skips a request because it begins with committed entries. A commits them
 * with C. B's acknowledgment is late, so A may send them to B again, along with a new one.
 */
export const smallResends = defineSmallCases(
  { name: 'small-resends', covers: 'resending (1 or 2 committed entries)' },
  [1, 2].map((committed) => ({ size: 3, committed })),
  (run, { committed }) => {
    const lateIds = new Set<number>();
    elect(run, 'A', ['B', 'C'], lateIds);
    fillLog(run, 'A', committed);
    replicateTo(run, 'A', 'C', lateIds);

    // B misses the requests from before the commit, so that it gets the entries along with the new
    // commitIndex.
    delayAllInFlight(run, lateIds);
    replicateTo(run, 'A', 'B', lateIds, { delaysLastAck: true });

    fillLog(run, 'A', committed + 1);
    replicateTo(run, 'A', 'B', lateIds);
  },
);

/**
 * The logs of A and B. Both begin with `shared` entries. A has `older` more of the same term, and B
 * has `newer` of a later term. For example, shared 1, older 2, and newer 1 give A the terms 1 1 1,
 * and B the terms 1 2.
 */
interface LogPair {
  readonly shared: number;
  readonly older: number;
  readonly newer: number;
  /** Which of A and B asks the other for its vote. */
  readonly candidate: NodeId;
  /** Set if A never learns that B has the shared entries, and so does not commit them. */
  readonly isUncommitted?: boolean;
}

const entryCountOf = ({ shared, older, newer }: LogPair) => 2 * shared + older + newer;

/** Lists every pair in which neither log has more than `maxEntries` entries, the smallest first. */
function listLogPairs(): LogPair[] {
  const pairs: LogPair[] = [];
  for (const shared of zeroTo(maxEntries)) {
    for (const older of zeroTo(maxEntries - shared)) {
      for (const newer of zeroTo(maxEntries - shared)) {
        // Between equal logs, it does not matter who asks.
        const candidates = older + newer > 0 ? ['B', 'A'] : ['B'];
        pairs.push(...candidates.map((candidate) => ({ shared, older, newer, candidate })));
      }
    }
  }
  return pairs.sort((one, other) => entryCountOf(one) - entryCountOf(other));
}

const logPairs = listLogPairs().map((pair) => ({ size: 3, ...pair }));

/**
 * The smallest conflict after an uncommitted entry. It exposes a follower that treats all the
 * entries that it keeps as committed.
 */
const uncommittedPairs = logPairs
  .filter(({ shared, older, newer }) => shared === 1 && older === 1 && newer === 1)
  .map((pair) => ({ ...pair, isUncommitted: true }));

/**
 * Makes a leader step down without changing a log: its rival starts a later term, but does not win
 * it.
 */
function depose(run: Run, leader: NodeId, rival: NodeId, lateIds: Set<number>): void {
  const hasLaterTerm = () =>
    (run.stateOf(rival).currentTerm ?? 0) > (run.stateOf(leader).currentTerm ?? 0);
  if (!leads(run, leader)) return;

  for (let tries = 0; tries < maxElectionAttempts && !hasLaterTerm() && !run.violation; tries++) {
    startElection(run, [rival, 'C'], rival);
    deliverInOrder(run, [rival, 'C'], { lateIds, until: hasLaterTerm });
    delayAllInFlight(run, lateIds);
  }
  if (!hasLaterTerm()) missGoal(`${rival} begins no later term`);

  // The rival's delayed RequestVote tells the leader of the later term.
  const request = run.cluster.inFlight.findLast(
    ({ message: { type, from, to } }) => type === 'RequestVote' && from === rival && to === leader,
  );
  if (request) run.act({ type: 'deliver', message: run.cluster.addressOf(request) });
  delayAllInFlight(run, lateIds);

  // A leader may ignore candidates (thesis §4.2.3), but not the reply to its heartbeat.
  if (leads(run, leader)) fireHeartbeat(run, leader);
  deliverInOrder(run, [leader, rival], { lateIds });
  delayAllInFlight(run, lateIds);
  if (leads(run, leader)) missGoal(`${leader} does not step down`);
}

/**
 * Gives A and B their logs. Then the candidate asks the other node for a vote. It wins in any case,
 * because C has no entries and votes for it. Returns the node that was asked.
 */
function buildLogsAndVote(
  run: Run,
  { shared, older, newer, candidate, isUncommitted = false }: LogPair,
  lateIds: Set<number>,
): NodeId {
  const voter = candidate === 'A' ? 'B' : 'A';

  if (shared + older > 0) {
    elect(run, 'A', ['C'], lateIds);
    if (shared > 0) {
      fillLog(run, 'A', shared);
      replicateTo(run, 'A', 'B', lateIds, { delaysLastAck: isUncommitted });
    }
    fillLog(run, 'A', shared + older);
    delayAllInFlight(run, lateIds);
  }

  if (newer > 0) {
    elect(run, 'B', ['C'], lateIds);
    fillLog(run, 'B', shared + newer);
    delayAllInFlight(run, lateIds);
  }

  // Nobody may lead when the election begins. `depose` skips a node that doesn't lead.
  depose(run, 'A', 'B', lateIds);
  depose(run, 'B', 'A', lateIds);

  const voterTerm = run.stateOf(voter).currentTerm;
  elect(run, candidate, [voter, 'C'], lateIds);
  // The case tests the comparison of logs only if the term is new to the voter. Otherwise, it may
  // have refused because it had voted for itself.
  if (run.stateOf(candidate).currentTerm === voterTerm) missGoal(`${voter} may have voted already`);
  return voter;
}

const twoLogs = 'two logs of 0 to 3 entries from two terms';

/** Exposes a voter that compares logs wrongly, or not at all (§5.4.1). */
export const smallVotes = defineSmallCases(
  { name: 'small-votes', covers: `voting (${twoLogs})` },
  logPairs,
  (run, pair) => buildLogsAndVote(run, pair, new Set()),
);

/** Lets a candidate ask one voter for its vote. Unlike in `elect`, the candidate need not win. */
function askForVote(run: Run, candidate: NodeId, voter: NodeId, lateIds: Set<number>): void {
  const ask = () => {
    delayAllInFlight(run, lateIds);
    startElection(run, [candidate], candidate);
    deliverInOrder(run, [candidate, voter], { lateIds });
  };
  if (run.violation) return;

  const voterTerm = run.stateOf(voter).currentTerm;
  const hasLostContact = run.attempt({ type: 'timeout', node: voter, timer: 'contact' });
  ask();
  if (run.violation || hasLostContact || run.stateOf(voter).currentTerm !== voterTerm) return;

  // Without a contact timer, a voter may ignore candidates until its own election timer runs out.
  run.attempt({ type: 'timeout', node: voter, timer: 'election' });
  ask();
}

/** A pair of logs, and what the voter does once the winner has repaired its log. */
interface Repair extends LogPair {
  /** Set if it votes in the next election. Otherwise, it is the candidate. */
  readonly votesNext?: boolean;
  /** Set if it restarts before that election. */
  readonly restarts?: boolean;
}

/**
 * Lets the winner of a vote repair the voter's log. If that truncates the log, an election between
 * the repaired node and C follows, in which the candidate lacks just the last committed entry. So
 * the candidate wins if the repaired node overstates the end of its log as a candidate, or
 * understates it as a voter. The repaired node gets no entry in between, because appending one
 * might refresh a cached last index or last term.
 */
function repairAndVote(run: Run, repair: Repair): void {
  const { candidate: leader, shared, older, newer, votesNext, restarts } = repair;
  const [leaderTail, truncatedTail] = leader === 'A' ? [older, newer] : [newer, older];
  const lateIds = new Set<number>();
  const repaired = buildLogsAndVote(run, repair, lateIds);

  let length = shared + leaderTail;
  const commitEntryWith = (follower: NodeId) => {
    length += 1;
    fillLog(run, leader, length);
    replicateTo(run, leader, follower, lateIds);
    delayAllInFlight(run, lateIds);
  };

  if (votesNext) commitEntryWith('C');
  // The repair needs an entry of the new term, because a follower truncates its extra entries only
  // at a conflict.
  commitEntryWith(repaired);
  if (truncatedTail === 0) return;
  if (!votesNext) commitEntryWith('C');

  if (restarts) {
    run.crash(repaired);
    run.restart(repaired);
  }

  if (votesNext) askForVote(run, 'C', repaired, lateIds);
  else askForVote(run, repaired, 'C', lateIds);
}

/** The repairs that replace one entry after a shared one, with the repaired node as a voter. */
const votesAfterRepair = [
  { older: 1, newer: 0, candidate: 'B' },
  { older: 0, newer: 1, candidate: 'A' },
  { older: 1, newer: 1, candidate: 'B' },
  { older: 1, newer: 1, candidate: 'A' },
].map((tails) => ({ size: 3, shared: 1, ...tails, votesNext: true }));

/**
 * Exposes a wrong consistency check or truncation, such as a follower that ignores prevLogTerm
 * (§5.3), or that has the wrong idea of its last entry afterward (§5.4.1).
 */
export const smallRepairs = defineSmallCases<Repair>(
  { name: 'small-repairs', covers: `voting and repair (${twoLogs})` },
  [...logPairs, ...uncommittedPairs, ...votesAfterRepair],
  repairAndVote,
);

/**
 * Exposes a node that saves a wrong last index or last term when it truncates its log. There are
 * few cases, because each restart launches a new process for a node in another language.
 */
export const smallRestarts = defineSmallCases<Repair>(
  {
    name: 'small-restarts',
    covers: 'restarting after a repair (two cases: as a candidate, and as a voter)',
  },
  [
    // The repair makes A's log shorter in the first case, and longer in the second.
    { size: 3, shared: 1, older: 2, newer: 0, candidate: 'B', restarts: true },
    { size: 3, shared: 1, older: 1, newer: 0, candidate: 'B', restarts: true, votesNext: true },
  ],
  repairAndVote,
);
