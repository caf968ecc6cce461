// A student's program may use one struct for all messages, so that an AppendEntriesReply also has
// `voteGranted: false`, or it may leave out fields that are false. The grader's checks and its
// output must read a field only in the types of message where it belongs.

import test from 'tape';
import { persistedBeforePromised } from '../../../lib/checks/properties/persistence.ts';
import { refusedPreVoteTeachesTerm } from '../../../lib/checks/requirements/servers.ts';
import { diskOf } from '../../../lib/node/disk.ts';
import { formatMessage } from '../../../lib/trace/format-values.ts';

/** The state of node B before each step. Its disk agrees with it. */
const before = { id: 'B', peers: ['A'], role: 'follower', currentTerm: 1, log: [], commitIndex: 0 };

/** The flags of a struct for all messages, if nobody sets them. */
const unsetFlags = { voteGranted: false, success: false };

const newVote = { votedFor: 'A' };
const newTerm = { currentTerm: 2 };
const newEntry = { log: [{ term: 1, command: 'x=1' }] };

/**
 * B makes these changes in memory only, and sends A a message with these fields. Returns whether
 * that violates the check "Nothing is promised before it is written".
 */
function promisesUnsaved(changes, fields) {
  const state = { ...before, ...changes };
  const message = { from: 'B', to: 'A', term: state.currentTerm, ...fields };
  const step = {
    node: 'B',
    state,
    effects: [{ type: 'send', message }],
    diskBefore: diskOf(before),
  };

  const check = persistedBeforePromised.watch();
  return check(step, { state: before }) !== undefined;
}

test('a reply that accepts an unsaved vote or entry is caught, despite unrelated fields', async (t) => {
  const vote = { ...unsetFlags, type: 'RequestVoteReply', voteGranted: true };
  const acceptance = { ...unsetFlags, type: 'AppendEntriesReply', success: true };
  // A real pre-vote promises nothing, but the flag has no meaning in this type.
  const withPreVoteFlag = { type: 'AppendEntriesReply', success: true, preVote: true };

  t.ok(promisesUnsaved(newVote, vote), '`success: false` does not make a vote a refusal');
  t.ok(promisesUnsaved(newEntry, acceptance), '`voteGranted: false` does not reject entries');
  t.ok(promisesUnsaved(newEntry, withPreVoteFlag), '`preVote` does not excuse it');
});

test('a reply to a snapshot that is installed but unsaved is caught, despite `success: false`', async (t) => {
  // Figure 13 gives this reply no `success`, so a node has no reason to set it.
  const snapshot = { lastIncludedIndex: 3, lastIncludedTerm: 1 };
  const newSnapshot = { snapshot, log: { ...snapshot, entries: [] } };

  t.ok(promisesUnsaved(newSnapshot, { ...unsetFlags, type: 'InstallSnapshotReply' }));
});

test('in a type of message that the student invented, `success` tells if it is a promise', async (t) => {
  t.notOk(promisesUnsaved(newTerm, { type: 'HeartbeatReply', success: false }));
  t.ok(promisesUnsaved(newTerm, { type: 'HeartbeatReply', success: true }));
});

test('a reply without its flag is a refusal, unless the node has just stored entries', async (t) => {
  t.notOk(promisesUnsaved(newTerm, { type: 'RequestVoteReply' }));
  t.notOk(promisesUnsaved(newTerm, { type: 'AppendEntriesReply' }));
  t.ok(promisesUnsaved({ ...newTerm, ...newEntry }, { type: 'AppendEntriesReply', stored: 1 }));
});

test('a reply that refuses a snapshot promises nothing about unsaved entries', async (t) => {
  const withFlags = { ...unsetFlags, type: 'InstallSnapshotReply' };
  const withoutFlags = { type: 'InstallSnapshotReply' };
  const leaderWithNewEntry = { role: 'leader', ...newEntry };

  t.notOk(promisesUnsaved(newEntry, withFlags));
  // A node that still leads after the step has refused the snapshot, so its reply needs no flag.
  t.notOk(promisesUnsaved(leaderWithNewEntry, withFlags));
  t.notOk(promisesUnsaved(leaderWithNewEntry, withoutFlags));
});

test("a node must adopt the term in a refused pre-vote only if that is the voter's own", async (t) => {
  const refusal = {
    type: 'RequestVoteReply',
    from: 'A',
    term: 2,
    preVote: true,
    voteGranted: false,
  };
  /** B receives the refusal, and stays in term 1. Returns the violation, if that is one. */
  function findViolation({ voterTerm }) {
    const received = { sender: { currentTerm: voterTerm } };
    const check = refusedPreVoteTeachesTerm.watch();
    return check({ node: 'B', state: before, event: refusal, received }, { state: before });
  }

  t.ok(findViolation({ voterTerm: 2 }));
  t.notOk(findViolation({ voterTerm: 1 }), 'this voter only echoes the term that B asked about');
});

test('a message is shown without the empty fields that belong to other types', async (t) => {
  const struct = {
    term: 1,
    ...unsetFlags,
    lastLogIndex: 0,
    lastLogTerm: 0,
    entries: null,
    matchIndex: 0,
    command: '',
  };

  const request = formatMessage({ type: 'RequestVote', ...struct });
  const reply = formatMessage({ type: 'AppendEntriesReply', ...struct });
  const withStrayFlag = formatMessage({ type: 'RequestVoteReply', ...struct, success: true });

  t.equal(request, 'RequestVote (term 1, lastLogIndex 0, lastLogTerm 0)');
  // In a follower's reply, a field of the student's own stays, because its 0 may be the mistake.
  t.equal(reply, 'AppendEntriesReply (term 1, success false, matchIndex 0)');
  // `success` belongs to other types, but it is not empty.
  t.equal(withStrayFlag, 'RequestVoteReply (term 1, voteGranted false, success true)');
});

test('an empty string in a message is shown in quotes', async (t) => {
  t.equal(formatMessage({ type: 'Forward', command: '' }), 'Forward (command "")');
});
