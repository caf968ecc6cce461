// A field counts only in the messages where it belongs: in what they promise about the disk, and in how they are shown.

import test from 'tape';
import { persistedBeforePromised } from '../../../lib/checks/properties/persistence.ts';
import { refusedPreVoteTeachesTerm } from '../../../lib/checks/requirements/servers.ts';
import { diskOf } from '../../../lib/node/disk.ts';
import { formatMessage } from '../../../lib/trace/format-values.ts';

const old = { id: 'B', peers: ['A'], role: 'follower', currentTerm: 1, log: [], commitIndex: 0 };
const zeros = { voteGranted: false, success: false };
const log = [{ term: 1, command: 'x=1' }];

/** Whether B is accused if it changes only its memory, and sends the message. */
function isAccused(changes, fields) {
  const state = { ...old, ...changes };
  const message = { from: 'B', to: 'A', term: state.currentTerm, ...fields };
  const now = { node: 'B', state, effects: [{ type: 'send', message }], diskBefore: diskOf(old) };
  return persistedBeforePromised.watch()(now, { state: old }) !== undefined;
}

test('one struct for all messages hides no unsaved vote, entry, or snapshot', async (t) => {
  const snapshot = { lastIncludedIndex: 3, lastIncludedTerm: 1 };
  t.ok(isAccused({ votedFor: 'A' }, { ...zeros, type: 'RequestVoteReply', voteGranted: true }));
  t.ok(isAccused({ log }, { ...zeros, type: 'AppendEntriesReply', success: true }));
  t.ok(isAccused({ log }, { type: 'AppendEntriesReply', success: true, preVote: true }));
  t.ok(
    isAccused(
      { snapshot, log: { ...snapshot, entries: [] } },
      { ...zeros, type: 'InstallSnapshotReply' },
    ),
  );
});

test('a refusal promises nothing, also in a type of the node or for a snapshot', async (t) => {
  t.notOk(isAccused({ currentTerm: 2 }, { type: 'HeartbeatReply', success: false }));
  t.ok(isAccused({ currentTerm: 2 }, { type: 'HeartbeatReply', success: true }));
  t.notOk(isAccused({ currentTerm: 2 }, { type: 'RequestVoteReply' }));
  t.notOk(isAccused({ log }, { ...zeros, type: 'InstallSnapshotReply' }));
  t.notOk(isAccused({ currentTerm: 2 }, { type: 'AppendEntriesReply' }));
  t.ok(isAccused({ currentTerm: 2, log }, { type: 'AppendEntriesReply', stored: 1 }));
  for (const fields of [zeros, {}])
    t.notOk(isAccused({ role: 'leader', log }, { ...fields, type: 'InstallSnapshotReply' }));
});

test('a refused pre-vote with a flag teaches its term only if that is the term of the voter', async (t) => {
  const event = { type: 'RequestVoteReply', from: 'A', term: 2, preVote: true, voteGranted: false };
  const isIgnored = (currentTerm) =>
    refusedPreVoteTeachesTerm.watch()(
      { node: 'B', state: old, event, received: { sender: { currentTerm } } },
      { state: old },
    );
  t.ok(isIgnored(2));
  t.notOk(isIgnored(1));
});

test('a message is shown without the empty fields of other kinds, and an empty string in quotes', async (t) => {
  const struct = {
    term: 1,
    ...zeros,
    lastLogIndex: 0,
    lastLogTerm: 0,
    entries: null,
    matchIndex: 0,
    command: '',
  };
  const shown = (type, fields) => formatMessage({ type, ...struct, ...fields });
  t.equal(shown('RequestVote'), 'RequestVote (term 1, lastLogIndex 0, lastLogTerm 0)');
  t.equal(shown('AppendEntriesReply'), 'AppendEntriesReply (term 1, success false, matchIndex 0)');
  t.equal(
    shown('RequestVoteReply', { success: true }),
    'RequestVoteReply (term 1, voteGranted false, success true)',
  );
  t.equal(formatMessage({ type: 'Forward', command: '' }), 'Forward (command "")');
});
