// Checks (the properties by which a node is graded) must work for designs other than ours: they
// still catch a mistake if a node lacks one of our fields, and they accept a correct design.
// `step(node, state, event, ...effects)` is a handwritten step with the node's state after it, by
// default a follower in term 2. `entries(1, 2)` is a log with the terms 1 and 2: x=1, then x=2.

import test from 'tape';
import { heartbeatsGetConsistencyCheck } from '../../../../lib/checks/properties/heartbeat.ts';
import {
  commitNeedsJointQuorum,
  candidatesDoNotDisruptLeader,
  leaderStaysUntilRemoved,
} from '../../../../lib/checks/properties/membership.ts';
import { timeoutsStartElections } from '../../../../lib/checks/properties/rpc-handling.ts';
import {
  snapshotMatchesAppliedState,
  lastIncludedTermIsCorrect,
} from '../../../../lib/checks/properties/snapshot.ts';
import { compactedLog, entries, isViolated, send, step } from '../written-steps.ts';

const heartbeatTimeout = { type: 'HeartbeatTimeout' };

test('a leader whose removal is uncommitted may step down only if it may have lost its quorum', (t) => {
  // A has appended a configuration in which B is the only voter.
  const configuration = [['B']];
  const removing = { configuration, log: [{ term: 2, command: 'voters B', configuration }] };
  const isAccused = ({ hears, stepsDownOn }) =>
    isViolated(
      leaderStaysUntilRemoved,
      step('A', { ...removing, role: 'leader' }),
      step('A', { ...removing, role: 'leader' }, hears),
      step('A', removing, stepsDownOn),
    );
  const success = { type: 'AppendEntriesReply', from: 'B', to: 'A', term: 2, success: true };
  const vote = { type: 'RequestVoteReply', from: 'B', to: 'A', term: 2, voteGranted: true };

  t.ok(isAccused({ hears: success, stepsDownOn: heartbeatTimeout }), 'it has just heard from B');
  t.ok(isAccused({ hears: vote, stepsDownOn: success }), 'no timer has run out');

  // Designs differ on whether these messages count as contact with B.
  const staleSuccess = { ...success, term: 1 };
  const rejection = { ...success, success: false };
  t.notOk(isAccused({ hears: vote, stepsDownOn: heartbeatTimeout }), 'a vote');
  t.notOk(isAccused({ hears: staleSuccess, stepsDownOn: heartbeatTimeout }), 'a stale reply');
  t.notOk(isAccused({ hears: rejection, stepsDownOn: heartbeatTimeout }), 'a rejection');

  t.notOk(
    isAccused({ hears: success, stepsDownOn: { type: 'ContactTimeout' } }),
    'the contact timer measures a whole election timeout by itself',
  );
  t.end();
});

test('at an election timeout, a voter must ask all other voters, but a nonvoter need not', (t) => {
  // `voters` has one letter for each node. A space separates the groups of a joint configuration.
  const isAccused = ({ voters, asks }) => {
    const state = {
      peers: ['B', 'C', 'D'],
      configuration: voters.split(' ').map((group) => group.split('')),
    };
    const requests = asks.map((to) => send({ type: 'PreVote', from: 'A', to }));
    const restartTimer = { type: 'restartTimer', timer: 'election' };
    return isViolated(
      timeoutsStartElections,
      step('A', state),
      step('A', state, { type: 'ElectionTimeout' }, restartTimer, ...requests),
    );
  };

  t.ok(isAccused({ voters: 'ABC', asks: [] }), 'A asks nobody');
  t.ok(isAccused({ voters: 'ABC', asks: ['B', 'D'] }), 'A asks the nonvoter D instead of C');
  t.ok(isAccused({ voters: 'AB BC', asks: ['B'] }), 'A leaves out C, of the other group');
  t.notOk(isAccused({ voters: 'ABC', asks: ['B', 'C'] }), 'A asks both other voters');
  t.notOk(isAccused({ voters: 'BCD', asks: [] }), 'A is not a voter');
  t.end();
});

test("without a field hearsLeader, a follower's timers tell whether it may adopt a candidate's term", (t) => {
  const append = { type: 'AppendEntries', from: 'A', to: 'B', term: 2 };
  const requestVote = { type: 'RequestVote', from: 'C', to: 'B', term: 3 };
  // B hears from its leader A, and then adopts the term of the candidate C.
  const isAccused = (runningTimers: string[], ...stepsBetween) =>
    isViolated(
      candidatesDoNotDisruptLeader,
      step('B'),
      step('A', { role: 'leader' }, heartbeatTimeout, send(append)),
      step('B', {}, append),
      ...stepsBetween,
      step('C', { currentTerm: 3 }, { type: 'ElectionTimeout' }, send(requestVote)),
      {
        ...step('B', { currentTerm: 3 }, requestVote),
        isRunning: (timer) => runningTimers.includes(timer),
      },
    );
  const losesContact = step('B', {}, { type: 'ContactTimeout' });

  t.ok(isAccused(['election']), 'no timer has run out since B heard from A');
  t.notOk(isAccused(['election'], losesContact), 'its contact timer has run out');
  t.notOk(isAccused(['election', 'heartbeat']), 'it may count heartbeat timeouts');
  t.end();
});

test('without matchIndex, the logs tell whether a majority of the voters stores an entry', (t) => {
  const hasEntry = { log: entries(2), configuration: [['A', 'B', 'C', 'D']] };
  const isCommitAccused = ({ copiesOn }) =>
    isViolated(
      commitNeedsJointQuorum,
      step('A', { ...hasEntry, role: 'leader' }),
      ...copiesOn.map((id) => step(id, hasEntry)),
      step('A', { ...hasEntry, role: 'leader', commitIndex: 1 }, heartbeatTimeout),
    );

  t.ok(isCommitAccused({ copiesOn: ['B'] }), 'with A, two of four');
  t.notOk(isCommitAccused({ copiesOn: ['B', 'C'] }), 'with A, three of four');
  t.end();
});

test('a heartbeat may skip the consistency check only if an extra field sets it apart from entries', (t) => {
  const request = { type: 'AppendEntries', from: 'A', to: 'B', prevLogIndex: 1, prevLogTerm: 2 };
  // B gets a request with entries, and then a heartbeat, each with these extra fields. It accepts
  // the heartbeat, although it has no entry at prevLogIndex.
  const isAccused = ({ withEntries, withHeartbeat }) =>
    isViolated(
      heartbeatsGetConsistencyCheck,
      step('B'),
      step('B', {}, { ...request, entries: entries(2), ...withEntries }),
      step('B', {}, { ...request, entries: [], ...withHeartbeat }, send({ success: true })),
    );

  t.ok(isAccused({ withEntries: { leader: 'A' }, withHeartbeat: { leader: 'A' } }));
  t.notOk(isAccused({ withEntries: { kind: 1 }, withHeartbeat: { kind: 2 } }));
  t.notOk(isAccused({ withEntries: {}, withHeartbeat: { heartbeat: true } }));
  t.end();
});

// `compactedLog(end, base, rest)` is a state with a snapshot up to index `end`, and a log that has
// the entries `rest` after index `base`. Both indexes are in term 2.

test('a snapshot must match the state machine, even in a design without sessions', (t) => {
  const isSnapshotAccused = (machine) =>
    isViolated(
      snapshotMatchesAppliedState,
      step('A', { log: entries(2), lastApplied: 1, machine: { x: '2' } }),
      step('B', compactedLog(1, 1, [], { machine })),
    );

  t.ok(isSnapshotAccused({}), 'it lacks the x=2 that A has applied');
  t.notOk(isSnapshotAccused({ x: '2' }));
  t.end();
});

test('a snapshot must have the term of the committed entry, even if a third node sent it', (t) => {
  // A commits index 1. Then B gets a snapshot from C, which says that index 1 is from term 2.
  const isAccused = ({ committedTerm }) =>
    isViolated(
      lastIncludedTermIsCorrect,
      step('A', { role: 'leader', log: entries(committedTerm), commitIndex: 1 }),
      step('B', compactedLog(1, 1, []), { type: 'InstallSnapshot', from: 'C', to: 'B' }),
    );

  t.ok(isAccused({ committedTerm: 1 }));
  t.notOk(isAccused({ committedTerm: 2 }));
  t.end();
});
