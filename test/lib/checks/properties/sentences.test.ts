// When a check (a graded property) fails, it explains the violation to the student. Each test shows
// a check a few handwritten steps in which a careless explanation would be false or misleading.
// `step(node, fields, event, ...effects)` is a node's state after an event, by default that of a
// follower in term 2. `entries(1, 2)` is a log with one entry of term 1 and one of term 2.

import test from 'tape';
import {
  candidatesDoNotGiveUpEarly,
  voteIsKept,
} from '../../../../lib/checks/properties/election.ts';
import { followersNeverCommitAhead } from '../../../../lib/checks/properties/follower.ts';
import {
  acknowledgmentsAdvanceNextIndex,
  matchIndexIsReplicated,
  staleRepliesAreIgnored,
} from '../../../../lib/checks/properties/leader.ts';
import { stateMachineSafety } from '../../../../lib/checks/properties/log.ts';
import {
  electionRestriction,
  newLeaderSendsHeartbeats,
} from '../../../../lib/checks/properties/rpc-handling.ts';
import { describeViolationFacts } from '../../../../lib/checks/property.ts';
import {
  repliesDoNotMultiplyChunks,
  snapshotCoversLog,
} from '../../../../lib/checks/properties/snapshot.ts';
import { machinesAgree } from '../../../../lib/checks/properties/state-machine.ts';
import {
  parseAppendEntries,
  describeAppendRequest,
} from '../../../../lib/checks/requirements/requests.ts';
import { leadersAreElected } from '../../../../lib/checks/properties/vote-counting.ts';
import { entries, send, step, violationIn, withDisk } from '../written-steps.ts';

/** Shows a property these steps, and returns its explanation of the first violation. */
const explain = (property, ...steps) => describeViolationFacts(violationIn(property, ...steps));

/** The event for steps in which it doesn't matter what the node handles. */
const tick = { type: 'HeartbeatTimeout' };

const voteReply = { type: 'RequestVoteReply', to: 'A', term: 2 };
const voteFrom = (from) => ({ ...voteReply, from, voteGranted: true });
const refusalFrom = (from) => ({ ...voteReply, from, voteGranted: false });

const candidate = { role: 'candidate', peers: ['B', 'C'] };

test('a candidate that wins with the votes of non-voters is told that they have no vote', (t) => {
  const member = { ...candidate, peers: ['B', 'C', 'D', 'E'], configuration: [['A', 'D', 'E']] };

  const sentence = explain(
    leadersAreElected,
    step('A', member),
    step('A', member, voteFrom('B')),
    step('A', { ...member, role: 'leader' }, voteFrom('C')),
  );

  t.equal(
    sentence,
    'A needs a majority of A D E, and has received no vote for term 2 from D or E (replies from B and C do not count, because they have no vote in that configuration), but A leads term 2.',
  );
  t.end();
});

test('a vote that is still in flight is called not received, rather than not given', (t) => {
  const sentence = explain(
    leadersAreElected,
    step('A', candidate),
    step('B', {}, tick, send(voteFrom('B'))), // This vote never reaches A.
    step('A', { ...candidate, role: 'leader' }, refusalFrom('C')),
  );

  t.equal(
    sentence,
    'A needs a majority of A B C, and has received no vote for term 2 from B or C, but A leads term 2.',
  );
  t.end();
});

test('a candidate that gives up is told only of the refusal that it has received', (t) => {
  const sentence = explain(
    candidatesDoNotGiveUpEarly,
    step('A', candidate),
    step('B', {}, tick, send(refusalFrom('B'))), // This refusal never reaches A.
    step('A', { peers: ['B', 'C'] }, refusalFrom('C')), // A is a follower again.
  );

  t.equal(sentence, 'A receives a refusal from C, and can still win term 2, but A gives up.');
  t.end();
});

test("a late RequestVote is explained with the candidate's log as it was when it asked", (t) => {
  const request = { type: 'RequestVote', from: 'A', to: 'B' };
  const withOneEntry = { log: entries(2) };

  const sentence = explain(
    electionRestriction,
    step('A', { log: [] }, tick, send(request)),
    step('A', withOneEntry, tick), // A catches up while its request is in flight.
    step('B', withOneEntry),
    step('B', withOneEntry, request, send(voteFrom('B'))),
  );

  t.equal(
    sentence,
    'The log of A ended at index 0 with term 0 when A asked, and the log of B ends at index 1 with term 2, but B votes for A.',
  );
  t.end();
});

test('a late reply is explained with the term in which the leader sent its request', (t) => {
  const append = { type: 'AppendEntries', from: 'A', to: 'B' };
  const reply = { type: 'AppendEntriesReply', from: 'B', to: 'A' };

  const sentence = explain(
    staleRepliesAreIgnored,
    step('A', { role: 'leader', currentTerm: 1 }, tick, send(append)),
    step('B', { currentTerm: 1 }, append, send(reply)),
    step('A', { role: 'leader' }, tick), // A leads term 2 by now.
    step('A', { role: 'leader', matchIndex: { B: 1 } }, reply),
  );

  t.match(sentence, /^A receives B's reply to a message that A sent while it was in term 1, but/);
  t.end();
});

test("a false leaderCommit is explained with the sender's real commitIndex", (t) => {
  const append = { type: 'AppendEntries', from: 'A', to: 'B', leaderCommit: 1 };

  const sentence = explain(
    followersNeverCommitAhead,
    step('A', { role: 'leader', commitIndex: 0 }, tick, send(append)),
    step('B', {}),
    step('B', { commitIndex: 1 }, append),
  );

  t.match(sentence, /has received no message from a node with a commitIndex above 0/);
  t.end();
});

test('a node that forgets its vote is said to have it in the step before, not to cast it', (t) => {
  const hasVote = step('B', { votedFor: 'A' }, tick);
  const hasNoVote = step('B', { votedFor: null }, tick);

  // These are steps 0, 1, and 2.
  const sentence = explain(voteIsKept, hasVote, hasVote, hasNoVote);

  t.equal(
    sentence,
    'In step 1, B has votedFor A in term 2. But now B has votedFor none in term 2.',
  );
  t.end();
});

test('a matchIndex that covers a conflicting entry is explained with both terms', (t) => {
  const leader = { role: 'leader', peers: ['A'], log: entries(2) };

  const sentence = explain(
    matchIndexIsReplicated,
    step('A', { log: entries(1) }),
    step('B', { ...leader, matchIndex: { A: 0 } }),
    step('B', { ...leader, matchIndex: { A: 1 } }, tick),
  );

  t.match(sentence, /A stores an entry of term 1 at index 1, where B has one of term 2\./);
  t.end();
});

const snapshotUpTo4 = { lastIncludedIndex: 4, lastIncludedTerm: 2, machine: {} };

test('a node that installs a snapshot, or restarts with one, is not said to apply entries', (t) => {
  const earlierSteps = [
    step('A', { log: entries(2, 2), lastApplied: 2 }),
    step('B', { log: entries(2), lastApplied: 1 }),
  ];
  const appliedBeyondLog = step('B', { log: entries(2), lastApplied: 4, snapshot: snapshotUpTo4 });
  const installs = { ...appliedBeyondLog, event: { type: 'InstallSnapshot' } };
  const restarts = { ...appliedBeyondLog, restarted: true };

  const afterInstall = explain(stateMachineSafety, ...earlierSteps, installs);
  const afterRestart = explain(stateMachineSafety, ...earlierSteps, restarts);

  t.equal(afterInstall, 'B installs a snapshot up to index 4, but its log ends at index 1.');
  t.match(afterRestart, /^B restarts with a snapshot/);
  t.end();
});

test('a log that is cut before its snapshot is saved is called wrong between two writes', (t) => {
  const write = (fields) => ({ type: 'persist', fields });
  const cutLog = write({ log: { lastIncludedIndex: 4, lastIncludedTerm: 2 } });
  const saveSnapshot = write({ snapshot: snapshotUpTo4 });

  const sentence = explain(snapshotCoversLog, withDisk(step('B', {}, tick, cutLog, saveSnapshot)));

  t.equal(
    sentence,
    'On disk between two writes, when a crash could occur, the log of B begins after index 4, but B has no snapshot on disk.',
  );
  t.end();
});

test('a follower that installs an uncommitted snapshot is told who sent it', (t) => {
  const install = { type: 'InstallSnapshot', from: 'A', to: 'B' };
  const snapshot = { lastIncludedIndex: 4, lastIncludedTerm: 1, machine: {} };

  const sentence = explain(
    followersNeverCommitAhead,
    step('A', { role: 'leader', commitIndex: 1 }, tick, send(install)),
    step('B', {}),
    step('B', { commitIndex: 4, snapshot }, install),
  );

  t.match(
    sentence,
    /A had committed only up to index 1 when it sent InstallSnapshot, but B ends up with a snapshot up to index 4/,
  );
  t.end();
});

test("an AppendEntries is quoted, and fields that it lacks come from its sender's log", (t) => {
  const sender = step('A', { log: entries(1, 2) }).state;
  function describeRequestWith(fields) {
    const message = { type: 'AppendEntries', from: 'A', to: 'B', entries: entries(2), ...fields };
    return describeAppendRequest(parseAppendEntries(message, sender));
  }

  const withBoth = describeRequestWith({ prevLogIndex: 1, prevLogTerm: 1 });
  const withIndexOnly = describeRequestWith({ prevLogIndex: 2 });
  const withNeither = describeRequestWith({});

  t.equal(withBoth, 'prevLogIndex 1, prevLogTerm 1, and 1 entry');
  t.equal(withIndexOnly, 'prevLogIndex 2 (the log of A has term 2 there) and 1 entry');
  t.equal(withNeither, '1 entry that A stores after index 1 (the log of A has term 1 there)');
  t.end();
});

test('a leader that raises nextIndex too little "now has" that value, not "still has" it', (t) => {
  const leader = { role: 'leader', peers: ['B'] };

  const sentence = explain(
    acknowledgmentsAdvanceNextIndex,
    step('A', { ...leader, matchIndex: { B: 0 }, nextIndex: { B: 1 } }),
    step('A', { ...leader, matchIndex: { B: 2 }, nextIndex: { B: 2 } }), // It should be 3.
  );

  t.match(sentence, /now has nextIndex 2/);
  t.end();
});

test('two state machines are described by their differences, and by at most three', (t) => {
  const compare = (machineOfA, machineOfB) =>
    explain(
      machinesAgree,
      step('A', { lastApplied: 1, machine: machineOfA }),
      step('B', { lastApplied: 1, machine: machineOfB }),
    );

  const missingKey = compare({ x: 1, y: 2 }, { x: 1 });
  const differentItem = compare([1, 2], [1, 3]);
  const fourKeys = compare({}, { a: 1, b: 1, c: 1, d: 1 });

  // "… A has lastApplied 1 and holds y=2. But now B has lastApplied 1 and holds no y."
  t.match(missingKey, /holds y=2\. .* holds no y\.$/);
  // "… A has lastApplied 1 and holds [1]=2. But now B has lastApplied 1 and holds [1]=3."
  t.match(differentItem, /holds \[1\]=2\. .* holds \[1\]=3\.$/);
  t.match(fourKeys, /a=1, b=1, and c=1 \(4 keys differ\)\.$/);
  t.end();
});

test('a new leader is said to neglect one node only if it sends something to another', (t) => {
  const explainWinWith = (...effects) =>
    explain(
      newLeaderSendsHeartbeats,
      step('A', candidate),
      step('A', { ...candidate, role: 'leader' }, voteFrom('B'), ...effects),
    );

  const whenSilent = explainWinWith();
  const whenSendingToB = explainWinWith(send({ type: 'AppendEntries', to: 'B' }));

  t.match(whenSilent, /A sends nothing at all/);
  t.match(whenSendingToB, /A sends nothing to C/);
  t.end();
});

test('a leader may answer two replies with one chunk only if it started over in between', (t) => {
  const sendChunk = (offset) =>
    send({ type: 'InstallSnapshot', to: 'B', lastIncludedIndex: 4, offset });
  const answersReply = step('A', {}, { type: 'InstallSnapshotReply', from: 'B' }, sendChunk(2));
  const startsOver = step('A', {}, tick, sendChunk(0));
  const resendsChunk = step('A', {}, tick, sendChunk(2));

  t.notOk(violationIn(repliesDoNotMultiplyChunks, answersReply, startsOver, answersReply));
  t.ok(violationIn(repliesDoNotMultiplyChunks, answersReply, resendsChunk, answersReply));
  t.end();
});
