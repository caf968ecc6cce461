// A correct node may leave work to a later step. Each test shows that a check (a property by which
// a node is graded) accepts that, and still catches the mistake that looks most like it.
// `step(node, state, event, ...effects)` is a handwritten step with the node's state after it, by
// default a follower in term 2. `entries(1, 2)` is a log with the terms 1 and 2: x=1, then x=2.

import test from 'tape';
import { commitNeedsOwnTerm } from '../../../../lib/checks/properties/leader.ts';
import { appliesInOrder } from '../../../../lib/checks/properties/state-machine.ts';
import { refusalKeepsTimer } from '../../../../lib/checks/properties/election.ts';
import {
  newVotersHaveCaughtUp,
  removedLeaderLeaves,
} from '../../../../lib/checks/properties/membership.ts';
import {
  staleEntriesAreRejected,
  staleLeadersChangeNothing,
} from '../../../../lib/checks/properties/rpc-handling.ts';
import { persistedBeforePromised } from '../../../../lib/checks/properties/persistence.ts';
import {
  preVotesPredictVotes,
  preVotesChangeNothing,
} from '../../../../lib/checks/properties/pre-vote.ts';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import { staleRejectionsDoNotDepose } from '../../../../lib/checks/properties/append-replies.ts';
import { snapshotIsApplied } from '../../../../lib/checks/properties/snapshot.ts';
import { noLeaseAfterTransfer } from '../../../../lib/checks/properties/transfer.ts';
import { compactedLog, entries, isViolated, send, step, withDisk } from '../written-steps.ts';

// `compactedLog(end, base, rest)` is a state with a snapshot up to index `end`, and a log that has
// the entries `rest` after index `base`. Both indexes are in term 2.

const heartbeatTimeout = { type: 'HeartbeatTimeout' };
const append = { type: 'AppendEntries', from: 'A', to: 'B' };
const install = { type: 'InstallSnapshot', from: 'A', to: 'B' };
const appendFromC = { type: 'AppendEntries', from: 'C', to: 'B' };

/** C still leads term 1, which makes its AppendEntries stale for a node in term 2. */
const staleLeaderSends = step(
  'C',
  { role: 'leader', currentTerm: 1 },
  heartbeatTimeout,
  send(appendFromC),
);

test('a follower may load a snapshot later, or apply the entries that it has kept', (t) => {
  // B has applied index 1. It gets a snapshot up to index 3, but keeps entries 2 and 3 in its log.
  const state = { ...compactedLog(3, 1, entries(2, 2)), commitIndex: 3, lastApplied: 1 };
  const getsSnapshot = [step('B', { lastApplied: 1 }), step('B', state, install)];
  const isAccused = (property, ...laterSteps) =>
    isViolated(property, ...getsSnapshot, ...laterSteps);
  const applies = (index) =>
    step('B', { ...state, lastApplied: index }, append, { type: 'apply', index, command: 'x=2' });

  t.notOk(isAccused(appliesInOrder, applies(2), applies(3)));
  t.ok(isAccused(appliesInOrder, applies(2), applies(2)), 'it applies an entry twice');
  t.ok(isAccused(snapshotIsApplied, applies(1)), 'it has discarded that entry');

  // The check objects at the third heartbeat in a row at which B applies nothing.
  const waits = step('B', state, append);
  t.notOk(isAccused(snapshotIsApplied, waits, waits, applies(2), waits));
  t.ok(isAccused(snapshotIsApplied, waits, waits, waits));
  t.end();
});

test('a follower may acknowledge a snapshot on disk before it discards the log there', (t) => {
  const state = compactedLog(3, 3, []);
  const replies = step('B', state, install, send({ type: 'InstallSnapshotReply', to: 'A' }));
  const isAccusedWithDisk = (saved) =>
    isViolated(persistedBeforePromised, withDisk(replies, saved));
  const oldLog = entries(1);

  t.notOk(isAccusedWithDisk({ snapshot: state.snapshot, log: oldLog }));
  t.ok(isAccusedWithDisk({ log: oldLog }), 'the snapshot is not on disk');
  t.end();
});

test("a follower may do its current leader's work in the step in which it rejects a stale leader", (t) => {
  // A has committed one entry of term 2. B does nothing on A's message, but changes its state on
  // the message of the stale leader C.
  const isAccused = (property, changesOfB) =>
    isViolated(
      property,
      staleLeaderSends,
      step('B'),
      step(
        'A',
        { role: 'leader', log: entries(2), commitIndex: 1 },
        heartbeatTimeout,
        send(append),
      ),
      step('B', {}, append),
      step('B', changesOfB, appendFromC),
    );

  t.notOk(isAccused(staleLeadersChangeNothing, { commitIndex: 1 }), 'it commits as far as A');
  t.ok(isAccused(staleLeadersChangeNothing, { commitIndex: 2 }), 'it commits further than A');

  for (const property of [staleEntriesAreRejected, staleLeadersChangeNothing]) {
    t.notOk(isAccused(property, { log: entries(2) }), `${property.name}: A's entry`);
    t.ok(isAccused(property, { log: entries(1) }), `${property.name}: an entry of C's term`);
  }
  t.end();
});

test('a removed leader may resign on a message that must not affect a leader that is a voter', (t) => {
  const oldAppend = { type: 'AppendEntries', from: 'B', to: 'A' };
  const oldRejection = { type: 'AppendEntriesReply', from: 'A', to: 'B', success: false };
  const preVote = { type: 'PreVote', from: 'A', to: 'B' };
  const restartTimer = { type: 'restartTimer', timer: 'election' };
  const cases = [
    { property: staleLeadersChangeNothing, message: appendFromC },
    { property: staleRejectionsDoNotDepose, message: oldRejection },
    { property: preVotesChangeNothing, message: preVote },
    { property: refusalKeepsTimer, message: preVote },
  ];

  for (const { property, message } of cases) {
    const isAccusedWithVoters = (voters) =>
      isViolated(
        property,
        // These three steps send the stale messages: C's request, and A's reply to one of term 1.
        staleLeaderSends,
        step('B', { currentTerm: 1 }, heartbeatTimeout, send(oldAppend)),
        step('A', {}, oldAppend, send(oldRejection)),
        // B leads term 2, and becomes a follower while it handles the message.
        step('B', { role: 'leader', votedFor: 'B' }),
        step('B', { votedFor: 'B', configuration: [voters] }, message, restartTimer),
      );

    const ifRemoved = isAccusedWithVoters(['A']);
    const ifVoter = isAccusedWithVoters(['A', 'B']);

    t.deepEqual([ifRemoved, ifVoter], [false, true], property.name);
  }
  t.end();
});

test('a removed leader may go on until it has applied its removal', (t) => {
  // The entry at index 1 removes A, and is committed.
  const configuration = [['B']];
  const leader = {
    role: 'leader',
    configuration,
    log: [{ term: 2, configuration }],
    commitIndex: 1,
  };
  const isAccused = ({ lastApplied }) => {
    // Once A has applied the entry, the check objects at its 12th heartbeat, so 20 are plenty.
    const heartbeats = Array(20).fill(step('A', { ...leader, lastApplied }, heartbeatTimeout));
    return isViolated(removedLeaderLeaves, ...heartbeats);
  };

  t.notOk(isAccused({ lastApplied: 0 }));
  t.ok(isAccused({ lastApplied: 1 }));
  t.end();
});

test('a node without a lease may answer an earlier read in the step in which a lease read arrives', (t) => {
  const readBy = (client) => ({
    type: 'ClientRequest',
    command: 'x?',
    client,
    sequence: 1,
    read: 'lease',
  });
  const answerTo = (client) => ({ ...readBy(client), type: 'answer', applied: true });
  const state = { peers: ['B', 'C'] };

  // A has no lease, by either check: it has sent TimeoutNow, and it is a follower. Only a read that
  // is answered in the step in which it first arrives certainly relies on a lease.
  for (const property of [noLeaseAfterTransfer, readsAreConfirmed]) {
    const isAccused = ({ asks, isAnswered }) =>
      isViolated(
        property,
        step('A', state, readBy('Ann'), send({ type: 'TimeoutNow', to: 'B' })),
        step('A', state, readBy(asks), answerTo(isAnswered)),
      );

    const forEarlierRead = isAccused({ asks: 'Ben', isAnswered: 'Ann' });
    const forRetriedRead = isAccused({ asks: 'Ann', isAnswered: 'Ann' });
    const forNewRead = isAccused({ asks: 'Ben', isAnswered: 'Ben' });

    t.deepEqual([forEarlierRead, forRetriedRead, forNewRead], [false, false, true], property.name);
  }
  t.end();
});

test('a new leader may commit an entry of an older term if its former leader had committed it', (t) => {
  const follower = { log: entries(1), peers: ['A', 'C'] };
  const leader = { ...follower, role: 'leader', currentTerm: 3 };
  // B hears from A, becomes the leader of term 3, and only then commits the entry of term 1.
  const isAccused = ({ commitIndexOfA }) =>
    isViolated(
      commitNeedsOwnTerm,
      step('A', { log: entries(1), commitIndex: commitIndexOfA }),
      step('B', follower, append),
      step('B', leader, heartbeatTimeout),
      step('B', { ...leader, commitIndex: 1 }, heartbeatTimeout),
    );

  const ifCommittedByA = isAccused({ commitIndexOfA: 1 });
  const otherwise = isAccused({ commitIndexOfA: 0 });

  t.deepEqual([ifCommittedByA, otherwise], [false, true]);
  t.end();
});

test('a new voter counts as caught up, even if a later leader has since replaced its entries', (t) => {
  const leader = { role: 'leader', log: entries(2), configuration: [['A']] };
  const configuration = [['A', 'B']];
  const hasAddedB = { ...leader, configuration, log: [...entries(2), { term: 2, configuration }] };
  const isAccusedIfBStored = (log) =>
    isViolated(
      newVotersHaveCaughtUp,
      step('A', leader),
      step('A', leader, { type: 'ChangeConfiguration', voters: ['A', 'B'] }),
      step('B', { log }, append),
      // Before A makes B a voter, C replaces B's log with an entry of term 3.
      step('B', { log: entries(3) }, appendFromC),
      step('A', hasAddedB, heartbeatTimeout),
    );

  const ifOnceCaughtUp = isAccusedIfBStored(leader.log);
  const ifNeverCaughtUp = isAccusedIfBStored([]);

  t.deepEqual([ifOnceCaughtUp, ifNeverCaughtUp], [false, true]);
  t.end();
});

test('a follower that hears from its leader may grant a pre-vote once it has received TimeoutNow', (t) => {
  const preVote = { type: 'PreVote', from: 'C', to: 'B' };
  // B handles the event without starting an election yet, and then grants C's pre-vote.
  const isAccusedAfter = (event) =>
    isViolated(
      preVotesPredictVotes,
      step('B'),
      step('A', { role: 'leader' }, heartbeatTimeout, send(append)),
      step('B', {}, append),
      step('B', {}, event),
      step('C', {}, heartbeatTimeout, send(preVote)),
      step('B', {}, preVote, send({ type: 'PreVoteReply', to: 'C', voteGranted: true })),
    );

  const afterTimeoutNow = isAccusedAfter({ type: 'TimeoutNow', from: 'A', to: 'B', term: 2 });
  const afterOtherEvent = isAccusedAfter(heartbeatTimeout);

  t.deepEqual([afterTimeoutNow, afterOtherEvent], [false, true]);
  t.end();
});
