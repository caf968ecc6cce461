// A correct node may do several things in one step. Each test shows that a check (a property by
// which a node is graded) accepts that, and still catches the mistake that looks most like it.
// `step(node, state, event, ...effects)` is a handwritten step with the node's state after it, by
// default a follower in term 2. `entries(1, 2)` is a log with the terms 1 and 2: x=1, then x=2.

import test from 'tape';
import {
  answersFollowCommit,
  appliesInOrder,
  clientsAreSentToLeaders,
} from '../../../../lib/checks/properties/state-machine.ts';
import { machineFollowsLog } from '../../../../lib/checks/properties/client.ts';
import { onlyLeadersReplicate } from '../../../../lib/checks/properties/follower.ts';
import {
  commitNeedsMajority,
  matchIndexOnlyGrows,
} from '../../../../lib/checks/properties/leader.ts';
import { stateMachineSafety } from '../../../../lib/checks/properties/log.ts';
import {
  changesOverlap,
  commitNeedsJointQuorum,
} from '../../../../lib/checks/properties/membership.ts';
import {
  timeoutsStartElections,
  votesAreNotRefused,
} from '../../../../lib/checks/properties/rpc-handling.ts';
import { committedIsOnDisk } from '../../../../lib/checks/properties/persistence.ts';
import {
  snapshotKeepsLogSuffix,
  snapshotsReplaceConflicts,
} from '../../../../lib/checks/properties/snapshot.ts';
import { successorHasCaughtUp } from '../../../../lib/checks/properties/transfer.ts';
import { compactedLog, entries, isViolated, send, step, withDisk } from '../written-steps.ts';

// `compactedLog(end, base, rest)` is a state with a snapshot up to index `end`, and a log that has
// the entries `rest` after index `base`. Both indexes are in term 2.

const heartbeatTimeout = { type: 'HeartbeatTimeout' };
const install = { type: 'InstallSnapshot', from: 'A', to: 'B', term: 2 };
const apply = (index, command = 'x=2') => ({ type: 'apply', index, command });

/** A step after which A is the leader. */
const leaderStep = (fields, ...eventAndEffects) =>
  step('A', { role: 'leader', ...fields }, ...eventAndEffects);

/** `voters('ABC')` is a state with three voters; `voters('ABC', 'ABD')` a joint configuration. */
const voters = (...groups: string[]) => ({ configuration: groups.map((group) => group.split('')) });

/** A log entry that changes the configuration to these groups. */
const changeTo = (...groups: string[]) => ({ term: 2, command: 'voters', ...voters(...groups) });

/** The state of a node that has committed and applied index 1, and discarded that entry. */
const firstEntryCompacted = { ...compactedLog(1, 1, []), commitIndex: 1, lastApplied: 1 };

test('a change of voters is judged by the voters before it, even if a snapshot covers it at once', (t) => {
  // In one step, A appends a joint configuration at index 2, and takes a snapshot that includes it.
  // A joint configuration must begin with the old voters, which this one says are only A.
  const joint = voters('A', 'A');
  const afterChange = { ...compactedLog(2, 1, [changeTo('A', 'A')], joint), ...joint };
  const isAccused = ({ oldVoters }) =>
    isViolated(
      changesOverlap,
      leaderStep({ log: entries(2), ...voters(oldVoters) }),
      leaderStep(afterChange, heartbeatTimeout),
    );

  t.notOk(isAccused({ oldVoters: 'A' }));
  t.ok(isAccused({ oldVoters: 'ABC' }));
  t.end();
});

const commitChecks = [commitNeedsMajority, committedIsOnDisk, commitNeedsJointQuorum];

/**
 * Lists the commit checks that object if, in one step, A appends these changes of configuration,
 * and commits the first although nobody else has it.
 */
function listObjectingChecks(oldVoters: object, changes) {
  const { configuration } = changes.at(-1);
  const before = { ...oldVoters, matchIndex: {} };
  const after = { log: changes, configuration, commitIndex: 1, matchIndex: {} };
  return commitChecks.filter((property) =>
    isViolated(
      property,
      withDisk(leaderStep(before)),
      withDisk(leaderStep(after, heartbeatTimeout)),
    ),
  );
}

test('a leader may commit by a configuration that it enters and leaves in one step', (t) => {
  const asOnlyVoter = listObjectingChecks(voters('ABC', 'A'), [
    changeTo('A'),
    changeTo('A', 'BCD'),
  ]);
  const asOneOfThree = listObjectingChecks(voters('ABC', 'ABD'), [
    changeTo('ABD'),
    changeTo('ABD', 'BCD'),
  ]);

  t.deepEqual(asOnlyVoter, []);
  t.deepEqual(asOneOfThree, commitChecks);
  t.end();
});

// §6 asks for both majorities. But every quorum of the old and of the joint configuration includes
// A, so the entry can't be lost.
test('the only voter may commit a joint configuration alone', (t) => {
  const asOnlyVoter = listObjectingChecks(voters('A'), [changeTo('A', 'BCD')]);
  const asOneOfThree = listObjectingChecks(voters('ABC'), [changeTo('ABC', 'BCD')]);

  t.deepEqual(asOnlyVoter, []);
  t.deepEqual(asOneOfThree, commitChecks);
  t.end();
});

test("a leader may forget a follower's matchIndex in the step that removes the follower", (t) => {
  const isAccused = ({ newVoters }) =>
    isViolated(
      matchIndexOnlyGrows,
      leaderStep({ peers: ['B'], ...voters('AB'), matchIndex: { B: 1 } }),
      leaderStep({ peers: ['B'], ...voters(newVoters), matchIndex: {} }, heartbeatTimeout),
    );

  t.notOk(isAccused({ newVoters: 'A' }));
  t.ok(isAccused({ newVoters: 'AB' }), 'B is still a voter');
  t.end();
});

test('a follower may install a snapshot, keep an entry that it covers, and apply the next one', (t) => {
  // The snapshot ends at index 2, and the log has the indexes 2 to 4.
  const installed = { ...compactedLog(2, 1, entries(2, 2, 2)), commitIndex: 4 };
  const isAccusedIfApplies = (index: number) =>
    isViolated(
      appliesInOrder,
      step('B'),
      step('B', { ...installed, lastApplied: index }, install, apply(index)),
    );

  t.notOk(isAccusedIfApplies(3));
  t.ok(isAccusedIfApplies(4), 'it skips index 3');
  t.end();
});

test('a snapshot may come with the entries after it', (t) => {
  // A's snapshot ends at index 2 of term 2, and A's index 3 is from term 3. B installs the
  // snapshot, and then has `atIndex3` as its only entry.
  const isAccused = (property, { oldLog, atIndex3 }) =>
    isViolated(
      property,
      leaderStep(compactedLog(2, 2, entries(3)), heartbeatTimeout, send(install)),
      step('B', { log: oldLog }),
      step('B', compactedLog(2, 2, atIndex3), install),
    );
  const entryOfA = entries(3);

  // A log that conflicts with the snapshot must go entirely.
  const conflicting = entries(1, 1, 1);
  t.notOk(isAccused(snapshotsReplaceConflicts, { oldLog: conflicting, atIndex3: entryOfA }));
  t.ok(
    isAccused(snapshotsReplaceConflicts, { oldLog: conflicting, atIndex3: entries(1) }),
    'an old entry stays',
  );
  t.ok(
    isAccused(snapshotsReplaceConflicts, { oldLog: entries(1), atIndex3: entries(1) }),
    'an old entry moves from index 1 to index 3',
  );

  // A log that matches the snapshot may lose its index 4 only to a conflict at index 3.
  const matching = entries(2, 2, 2, 2);
  t.notOk(isAccused(snapshotKeepsLogSuffix, { oldLog: matching, atIndex3: entryOfA }));
  t.ok(isAccused(snapshotKeepsLogSuffix, { oldLog: matching, atIndex3: entries(2) }));
  t.end();
});

test('an empty command may be applied as "no-op" in the step that discards its entry', (t) => {
  // B has applied this command at index 1. Of A's entry, only the effect "apply no-op" is left.
  const isAccusedIfBApplied = (command: string) =>
    isViolated(
      stateMachineSafety,
      step('B', { log: [{ term: 2, command }], lastApplied: 1 }),
      leaderStep(firstEntryCompacted, heartbeatTimeout, apply(1, 'no-op')),
    );

  t.notOk(isAccusedIfBApplied(''));
  t.ok(isAccusedIfBApplied('x=1'));
  t.end();
});

test('a node may answer from a snapshot whose entry no step has shown', (t) => {
  const answer = { type: 'answer', command: 'x=7', applied: true };
  const isAccused = ({ logBeforeCompaction }) =>
    isViolated(
      answersFollowCommit,
      leaderStep({ log: logBeforeCompaction }),
      step('B'),
      leaderStep(firstEntryCompacted, heartbeatTimeout),
      step('B', firstEntryCompacted, heartbeatTimeout, answer),
    );

  t.notOk(isAccused({ logBeforeCompaction: [] }), 'the entry may have been x=7');
  t.ok(isAccused({ logBeforeCompaction: entries(2) }), 'the entry was x=2');
  t.end();
});

test("a node may answer a reused sequence number from its session, whatever the request's command", (t) => {
  const log = [{ term: 1, command: 'y=1', client: 'ben', sequence: 1 }];
  const isAccusedOfAnswering = (request) =>
    isViolated(
      answersFollowCommit,
      step('A', { log }),
      step('A', { log, commitIndex: 1 }, heartbeatTimeout, {
        type: 'answer',
        command: 'y=2',
        applied: true,
        ...request,
      }),
    );

  t.notOk(isAccusedOfAnswering({ client: 'ben', sequence: 1 }), 'the same number');
  t.ok(isAccusedOfAnswering({ client: 'ben', sequence: 2 }), 'another number');
  t.ok(isAccusedOfAnswering({ client: 'ann', sequence: 1 }), 'another client');
  t.ok(isAccusedOfAnswering({}), 'no session');
  t.end();
});

test('an entry is not committed if the only voter crashes before it writes it', (t) => {
  // `lost` is what a node had in memory when it crashed during a step. Here, A had committed x=1.
  const lost = leaderStep({ log: entries(1), commitIndex: 1 }).state;
  const isAccusedIfMachineIs = (machine) =>
    isViolated(
      machineFollowsLog,
      leaderStep({}),
      { ...leaderStep({}), lost },
      // After the crash, A puts x=2 at the same index, and applies that.
      leaderStep({ log: entries(2) }, heartbeatTimeout),
      leaderStep({ ...firstEntryCompacted, machine }, heartbeatTimeout),
    );

  t.notOk(isAccusedIfMachineIs({ x: '2' }));
  t.ok(isAccusedIfMachineIs({ x: '1' }));
  t.end();
});

test('a removed node may win, send heartbeats, and resign in one step', (t) => {
  const sendHeartbeat = send({ type: 'AppendEntries', to: 'B' });
  const redirectToA = { type: 'answer', applied: false, leaderId: 'A' };

  for (const property of [onlyLeadersReplicate, clientsAreSentToLeaders]) {
    // No step shows A as the leader, yet it sends a heartbeat, and B sends a client to it.
    const isAccusedWithVoters = (group: string) =>
      isViolated(
        property,
        step('A', { role: 'candidate' }),
        step('A', { votedFor: 'A', ...voters(group) }, heartbeatTimeout, sendHeartbeat),
        step('B', {}, heartbeatTimeout, redirectToA),
      );

    const ifRemoved = isAccusedWithVoters('B');
    const ifVoter = isAccusedWithVoters('AB');

    t.deepEqual([ifRemoved, ifVoter], [false, true], property.name);
  }
  t.end();
});

test('the only voter may win in the step in which its timer runs out', (t) => {
  const requestVote = { type: 'RequestVote', from: 'A', to: 'B' };

  for (const property of [timeoutsStartElections, votesAreNotRefused]) {
    // A does not restart its election timer, and B refuses its vote for no reason. The two checks
    // excuse that only if A has won already.
    const isAccusedIfABecomes = (role: string) =>
      isViolated(
        property,
        step('A'),
        step('B', { currentTerm: 0 }),
        step('A', { role, currentTerm: 3 }, { type: 'ElectionTimeout' }, send(requestVote)),
        step('B', {}, requestVote, send({ type: 'RequestVoteReply', voteGranted: false })),
      );

    const ifLeader = isAccusedIfABecomes('leader');
    const ifCandidate = isAccusedIfABecomes('candidate');

    t.deepEqual([ifLeader, ifCandidate], [false, true], property.name);
  }
  t.end();
});

test('a leader may append an entry in the step in which it sends TimeoutNow', (t) => {
  const isAccused = ({ logOfB }) =>
    isViolated(
      successorHasCaughtUp,
      step('B', { log: logOfB }),
      leaderStep({ log: entries(2) }),
      leaderStep({ log: entries(2, 2) }, heartbeatTimeout, send({ type: 'TimeoutNow', to: 'B' })),
    );

  t.notOk(isAccused({ logOfB: entries(2) }), 'B lacks only the new entry');
  t.ok(isAccused({ logOfB: [] }), 'B lacks the earlier entry, too');
  t.end();
});
