// What a node does just before the last index of its snapshot, at that index, and just after it. In
// every test, node A is in term 3, and its snapshot ends at index 6, with an entry of term 2.

import test from 'tape';
import { snapshots } from '../../../chapters/10-snapshots/snapshots.ts';
import type { SnapshotsState } from '../../../chapters/10-snapshots/state.ts';
import { piecesOf } from '../../../chapters/10-snapshots/state.ts';
import type { Entry } from '../../../lib/node/log.ts';
import { Log } from '../../../lib/node/log.ts';
import type { NodeEvent } from '../../../lib/node/contract.ts';

const entry = (term: number, command: string): Entry => ({ term, command });

const snapshot = {
  lastIncludedIndex: 6,
  lastIncludedTerm: 2,
  machine: { x: '1' },
  sessions: { Ann: { sequence: 3, result: 'a' } },
};

/** Entries for the indexes after the snapshot. */
const entry7 = entry(3, 'x=2');
const entry8 = entry(3, 'x=3');
const entry9 = entry(3, 'x=4');

/** A as a follower, with the snapshot and these entries after it. */
function followerWith(entries: readonly Entry[], fields: Partial<SnapshotsState> = {}) {
  const log = Log.of({ lastIncludedIndex: 6, lastIncludedTerm: 2, entries });
  const state = snapshots.init('A', ['B', 'C'], { currentTerm: 3, votedFor: null, log, snapshot });
  return { ...state, hearsLeader: false, ...fields };
}

/** A as the leader, with the snapshot and these entries after it. */
const leaderWith = (entries: readonly Entry[], { nextIndexOfB }) =>
  followerWith(entries, {
    role: 'leader',
    votedFor: 'A',
    nextIndex: { B: nextIndexOfB, C: 9 },
    matchIndex: { B: 0, C: 0 },
    round: 1,
  });

/** Lets a node handle an event. Returns its new state, and the messages that it sends. */
function step(before: SnapshotsState, event: NodeEvent) {
  const { state, effects } = snapshots.step(before, event);
  const sent = effects.filter(({ type }) => type === 'send').map(({ message }) => message);
  return { state, sent };
}

/** Each of these messages that goes to B, as a list of its type and then these fields. */
const summarizeToB = (messages, fields: readonly string[]) =>
  messages
    .filter(({ to }) => to === 'B')
    .map((message) => [message.type, ...fields.map((field) => message[field])]);

const fromB = { from: 'B', to: 'A', term: 3 };

const appendEntries = ({ prevLogIndex, prevLogTerm, entries = [] }) => ({
  type: 'AppendEntries',
  ...fromB,
  prevLogIndex,
  prevLogTerm,
  entries,
  leaderCommit: 0,
  round: 1,
});

test('a leader sends the snapshot if nextIndex is at most lastIncludedIndex, and entries otherwise', (t) => {
  const fields = ['lastIncludedIndex', 'prevLogIndex', 'prevLogTerm', 'entries'];
  const installSnapshot = ['InstallSnapshot', 6, undefined, undefined, undefined];
  const cases = [
    { nextIndexOfB: 1, expected: installSnapshot },
    { nextIndexOfB: 5, expected: installSnapshot },
    { nextIndexOfB: 6, expected: installSnapshot },
    // The previous entry is gone, so prevLogTerm comes from the snapshot.
    { nextIndexOfB: 7, expected: ['AppendEntries', undefined, 6, 2, [entry7, entry8]] },
    { nextIndexOfB: 8, expected: ['AppendEntries', undefined, 7, 3, [entry8]] },
    { nextIndexOfB: 9, expected: ['AppendEntries', undefined, 8, 3, []] },
  ];

  for (const { nextIndexOfB, expected } of cases) {
    const leader = leaderWith([entry7, entry8], { nextIndexOfB });

    const { sent } = step(leader, { type: 'HeartbeatTimeout' });

    t.deepEqual(summarizeToB(sent, fields), [expected], `nextIndex ${nextIndexOfB}`);
  }
  t.end();
});

test('a follower accepts an AppendEntries that begins inside its snapshot, and checks a later one', (t) => {
  const cases = [
    // If the message begins inside the snapshot, the follower acknowledges just the snapshot.
    {
      request: { prevLogIndex: 0, prevLogTerm: 0, entries: [entry(1, 'x=0')] },
      reply: { success: true, lastIndex: 6, conflictIndex: 0 },
    },
    {
      request: { prevLogIndex: 5, prevLogTerm: 2, entries: [entry(2, 'y=1'), entry7] },
      reply: { success: true, lastIndex: 6, conflictIndex: 0 },
    },
    // The previous entry is the last one of the snapshot.
    {
      request: { prevLogIndex: 6, prevLogTerm: 2, entries: [entry7] },
      reply: { success: true, lastIndex: 7, conflictIndex: 0 },
    },
    // The previous entry is in the log, and matches.
    {
      request: { prevLogIndex: 7, prevLogTerm: 3 },
      reply: { success: true, lastIndex: 7, conflictIndex: 0 },
    },
    // The follower's entry 7 is from another term.
    {
      request: { prevLogIndex: 7, prevLogTerm: 2 },
      reply: { success: false, lastIndex: 7, conflictIndex: 7 },
    },
    // The follower has no entry 8.
    {
      request: { prevLogIndex: 8, prevLogTerm: 3 },
      reply: { success: false, lastIndex: 8, conflictIndex: 8 },
    },
  ];

  for (const { request, reply } of cases) {
    const { sent } = step(followerWith([entry7]), appendEntries(request));

    t.deepEqual(
      summarizeToB(sent, Object.keys(reply)),
      [['AppendEntriesReply', ...Object.values(reply)]],
      `after index ${request.prevLogIndex} of term ${request.prevLogTerm}`,
    );
  }
  t.end();
});

test('if a conflicting term reaches into the snapshot, a follower names the index right after it', (t) => {
  // Entries 7 and 8 are from term 2, like the end of the snapshot.
  const follower = followerWith([entry(2, 'x=2'), entry(2, 'x=3')]);

  const { sent } = step(follower, appendEntries({ prevLogIndex: 8, prevLogTerm: 3 }));

  t.deepEqual(summarizeToB(sent, ['conflictTerm', 'conflictIndex']), [
    ['AppendEntriesReply', 2, 7],
  ]);
  t.end();
});

test('a leader sends its snapshot if the conflictIndex of a rejection is inside it', (t) => {
  const cases = [
    { conflictIndex: 7, type: 'AppendEntries', prevLogIndex: 6 },
    { conflictIndex: 6, type: 'InstallSnapshot', prevLogIndex: undefined },
    { conflictIndex: 1, type: 'InstallSnapshot', prevLogIndex: undefined },
  ];

  for (const { conflictIndex, type, prevLogIndex } of cases) {
    const leader = leaderWith([entry7, entry8, entry9], { nextIndexOfB: 9 });
    const rejection = {
      type: 'AppendEntriesReply',
      ...fromB,
      success: false,
      prevLogIndex: 8,
      lastIndex: 8,
      conflictTerm: 0,
      conflictIndex,
      round: 1,
    };

    const { sent } = step(leader, rejection);

    t.deepEqual(
      summarizeToB(sent, ['prevLogIndex']),
      [[type, prevLogIndex]],
      `conflictIndex ${conflictIndex}`,
    );
  }
  t.end();
});

/**
 * Sends a whole snapshot, which ends at this index and term, to a follower whose log ends at
 * index 9. In that snapshot, x is 9, and in the follower's own, x is 1. Returns the follower's
 * [lastIncludedIndex, lastIndex, commitIndex, lastApplied, x].
 */
function receiveSnapshot({ index, term, commitIndex = 6 }) {
  const follower = followerWith([entry7, entry8, entry9], {
    commitIndex,
    lastApplied: commitIndex,
  });

  const { state } = step(follower, {
    type: 'InstallSnapshot',
    ...fromB,
    lastIncludedIndex: index,
    lastIncludedTerm: term,
    offset: 0,
    data: [{ key: 'x', value: '9' }],
    done: true,
  });

  const { log, machine } = state;
  return [log.lastIncludedIndex, log.lastIndex, state.commitIndex, state.lastApplied, machine.x];
}

test('a follower ignores a snapshot of entries that it has already applied', (t) => {
  t.deepEqual(receiveSnapshot({ index: 5, term: 2 }), [6, 9, 6, 6, '1'], 'older than its own');
  t.deepEqual(receiveSnapshot({ index: 6, term: 2 }), [6, 9, 6, 6, '1'], 'as old as its own');
  t.deepEqual(
    receiveSnapshot({ index: 8, term: 3, commitIndex: 8 }),
    [6, 9, 8, 8, '1'],
    'newer than its own, but all applied',
  );
  t.end();
});

test("a follower that has a new snapshot's last entry keeps the entries after it", (t) => {
  t.deepEqual(receiveSnapshot({ index: 7, term: 3 }), [7, 9, 7, 7, '9'], 'entries 8 and 9 stay');
  t.deepEqual(receiveSnapshot({ index: 9, term: 3 }), [9, 9, 9, 9, '9'], 'there are none to keep');
  t.end();
});

test("a follower that lacks a new snapshot's last entry discards its whole log", (t) => {
  t.deepEqual(receiveSnapshot({ index: 10, term: 3 }), [10, 10, 10, 10, '9'], 'a short log');
  t.deepEqual(receiveSnapshot({ index: 8, term: 4 }), [8, 8, 8, 8, '9'], 'another term at index 8');
  t.end();
});

/** Passes chunks and replies between A and a new follower B, until A sends no further chunk. */
function transferToNewFollower(leaderSnapshot) {
  let leader = { ...leaderWith([], { nextIndexOfB: 1 }), snapshot: leaderSnapshot };
  let follower = snapshots.init('B', ['A', 'C']);
  let chunkCount = 0;

  let leaderEvent = { type: 'HeartbeatTimeout' };
  while (leaderEvent) {
    const leaderStep = step(leader, leaderEvent);
    leader = leaderStep.state;
    const chunk = leaderStep.sent.find(({ to, type }) => to === 'B' && type === 'InstallSnapshot');
    if (!chunk) break;

    chunkCount += 1;
    const followerStep = step(follower, chunk);
    follower = followerStep.state;
    leaderEvent = followerStep.sent[0];
  }
  return { leader, follower, chunkCount };
}

test('the chunks of a snapshot add up to the whole snapshot', (t) => {
  // A piece is a key or a session. These sizes end with a full chunk, or with half of one.
  const piecesPerChunk = 2;

  for (const keyCount of [0, 1, 2, 3, 4, 7]) {
    const machine = Object.fromEntries(
      Array.from({ length: keyCount }, (_, key) => [`k${key}`, `${key}`]),
    );
    const leaderSnapshot = { ...snapshot, machine };

    const { leader, follower, chunkCount } = transferToNewFollower(leaderSnapshot);

    t.deepEqual(
      [follower.machine, follower.sessions],
      [machine, snapshot.sessions],
      `B has all ${keyCount} keys, and the session`,
    );
    t.equal(chunkCount, Math.ceil(piecesOf(leaderSnapshot).length / piecesPerChunk));
    t.deepEqual(
      [leader.matchIndex.B, leader.sending],
      [snapshot.lastIncludedIndex, {}],
      'A knows that B has the snapshot, and has no transfer under way',
    );
  }
  t.end();
});
