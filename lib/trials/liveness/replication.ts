// Trials (graded tests of a simulated cluster) of log replication: commands must reach every node,
// even if leaders change and logs diverge.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  appliedWithinMs,
  TrackedCommand,
  findOrWaitForLeader,
  waitForLeader,
  leaderWithinMs,
  expectReplicated,
  waitFor,
} from '../drivers/expectations.ts';
import { repairUpToRejection, repeatRejections } from './repeated-rejections.ts';
import type { Trial } from '../trial.ts';
import {
  expectGoal,
  isolate,
  logAt,
  missGoal,
  firstNodeIds,
  oneRunOfEach,
  nodesExcept,
} from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/**
 * Exposes replication that fails even without faults, such as a follower that never stores an
 * entry.
 */
export const replicates: Trial = {
  name: 'replicates',
  title: 'Every node applies a command',
  paper: '§5.3',
  says: 'There are no faults. Clients send commands, one after the other, and every node must apply them.',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  play(run) {
    for (const value of [1, 2, 3]) expectReplicated(run, `x=${value}`);
  },
};

/**
 * Exposes a voter that compares logs by length before their last terms, or that refuses a pre-vote
 * without telling its newer term.
 */
export const longerButOlder: Trial = {
  name: 'longer-but-older',
  title: 'A newer log wins over a longer one',
  paper: '§5.4.1',
  says:
    "One node has a longer log, but another node's last entry has a newer term, so the shorter log is more up to date. " +
    'The node with the more up-to-date log must be elected, even if its rival has a higher currentTerm.',
  ...oneRunOfEach(
    // The first script is played with two seeds.
    { size: 3, play: electNewerLog },
    { size: 3, play: electNewerLog },
    { size: 3, play: electDespiteNewerTerm },
  ),
};

/** Gives the first leader a long, old log and the second a newer log. The newer log must win. */
function electNewerLog(run: Run): void {
  const first = waitForLeader(run).id;
  isolate(run, first);
  for (let value = 1; value <= 6; value++) run.request(first, `lost=${value}`);
  expectReplicated(run, 'kept=1', nodesExcept(run, first));
  const second = findOrWaitForLeader(run, nodesExcept(run, first)).id;

  // Isolate every node for several election timeouts, so that their terms may drift apart.
  const [third = second] = nodesExcept(run, first, second);
  run.partition([first], [second], [third]);
  run.runFor(1000);

  // Only the third node's messages arrive, so the other two learn its term if that is newer.
  run.heal();
  for (const id of [first, second]) run.cut(id, third);
  run.cut(first, second);
  run.cut(second, first);
  run.runFor(400);

  // The third node crashes, so the other two have to elect one of themselves.
  run.crash(third);
  run.heal();
  expectGoal(run, symptoms.staleLogWins, (run) => {
    const lastTermOf = (id: NodeId) => logAt(run, id).lastTerm;
    // Compare the logs before the election, after which the winner repairs the other log.
    const isFirstLogOlder = lastTermOf(first) < lastTermOf(second);
    const { id } = waitForLeader(run, undefined, 2 * leaderWithinMs);
    if (isFirstLogOlder && id === first) {
      missGoal(`${first} was elected, although ${second}'s log was more up to date`);
    }
  });
}

/**
 * Only the old leader has the log to win, and it must first learn the newer term of a candidate
 * that was partitioned from it.
 */
function electDespiteNewerTerm(run: Run): void {
  const first = waitForLeader(run);
  isolate(run, first.id);
  run.request(first.id, 'kept=1');

  const findCandidate = () =>
    nodesExcept(run, first.id).find((id) => (run.stateOf(id).currentTerm ?? 0) > first.term);
  for (let waitedMs = 0; waitedMs < leaderWithinMs && !findCandidate(); waitedMs++) run.runFor(1);
  const second = findCandidate();
  if (second === undefined) return;

  for (const id of nodesExcept(run, first.id, second)) run.crash(id);
  // With CheckQuorum, the old leader steps down, so no reply to a heartbeat tells it the term.
  run.runFor(1000);
  run.heal();
  waitForLeader(run, undefined, 2 * leaderWithinMs);
}

/** The leader crashes after all others have stored an entry, but before they can tell it. */
export function crashBeforeCommit(run: Run, command: TrackedCommand): void {
  // Let the replies to earlier entries arrive first.
  run.runFor(60);
  const leader = findOrWaitForLeader(run);
  const followers = nodesExcept(run, leader.id).filter((id) => run.cluster.isUp(id));

  for (const id of followers) run.cut(id, leader.id);
  command.sendTo(leader);
  // The command has no index until the leader appends it, and until then no follower has it.
  const hasEntry = (id: NodeId) => logAt(run, id).lastIndex >= (command.index ?? Infinity);
  waitFor(run, 100, () => followers.every(hasEntry));

  run.crash(leader.id);
  run.heal();
}

/**
 * Exposes bugs around a change of leader, such as a follower that commits unverified entries of its
 * log after a heartbeat.
 */
export const successorCommits: Trial = {
  name: 'successor',
  title: 'A new leader goes on where the old one stopped',
  paper: '§5.3, §5.4.2',
  says: 'The leader crashes after all its followers have stored an entry, but before their replies reach it. The next leader must commit that entry together with a new entry.',
  runs: 2,
  ignoresAbilities: true,
  nodes: () => firstNodeIds(3),
  play(run) {
    expectGoal(run, symptoms.neverApplied, (run) => {
      const leader = waitForLeader(run);
      const lastCommand = new TrackedCommand(run, 'x=6');

      // Cut off one follower, so that it lags by more entries than our own nodes send in one batch.
      run.cut(leader.id, nodesExcept(run, leader.id)[0] ?? leader.id);
      for (let value = 1; value < 6; value++) run.request(leader.id, `x=${value}`);
      lastCommand.sendTo(leader);

      // Heal the link before the follower's election timeout.
      run.runFor(30);
      run.heal();
      lastCommand.untilApplied();
    });

    crashBeforeCommit(run, new TrackedCommand(run, 'old=1'));
    expectReplicated(run, 'new=1');
  },
};

/**
 * Exposes a leader whose backoff never finds the matching index, or a follower that never truncates
 * its conflicting entries.
 */
export const repairsLogs: Trial = {
  name: 'repairs-logs',
  title: 'A log with wrong and missing entries is repaired',
  paper: '§5.3, Fig. 7',
  says: 'A leader is cut off and appends entries that no other node gets. It comes back after two more leaders have been elected, and must end up with the same log as the other nodes.',
  ...oneRunOfEach(
    { size: 5, play: returnTwoLeadersLater },
    { size: 3, play: repeatRejections },
    { size: 3, play: (run) => repeatRejections(run, repairUpToRejection) },
  ),
};

function returnTwoLeadersLater(run: Run): void {
  expectReplicated(run, 'x=1');
  const first = findOrWaitForLeader(run).id;
  const rest = nodesExcept(run, first);

  isolate(run, first);
  for (const value of [1, 2, 3]) run.request(first, `lost=${value}`);
  for (const value of [2, 3, 4, 5]) expectReplicated(run, `x=${value}`, rest);

  run.crash(findOrWaitForLeader(run, rest).id);
  waitForLeader(run, rest);
  run.heal();
  expectReplicated(run, 'x=6');
}

/** Exposes a new leader that appends no no-op, and so can't commit the entries of earlier terms. */
export const inheritedEntries: Trial = {
  name: 'inherited-entries',
  title: 'A new leader commits the entries that it finds',
  paper: '§5.4.2, §8',
  says: 'The leader crashes after all its followers have stored an entry. The next leader must commit that entry, even though no client sends another command.',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play(run) {
    crashBeforeCommit(run, new TrackedCommand(run, 'x=1'));
    expectGoal(run, symptoms.commitNeedsCommand, (run) => {
      const { id } = waitForLeader(run);
      const { lastIndex } = logAt(run, id);
      const commitIndex = () => run.stateOf(id).commitIndex ?? 0;
      if (waitFor(run, appliedWithinMs, () => commitIndex() >= lastIndex)) return;
      missGoal(
        `the leader ${id} has a log that ends at index ${lastIndex}, but its commitIndex stays at ${commitIndex()}`,
      );
    });
  },
};
