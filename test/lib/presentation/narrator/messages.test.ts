// How pictures label the messages between nodes, and which messages count as routine, so that a
// picture may give them less attention.

import test from 'tape';
import {
  formatShortLabel,
  isRoutine,
  formatMessageAsNoun,
} from '../../../../lib/presentation/narrator/messages.ts';

const message = (type: string, fields = {}) => ({ type, from: 'A', to: 'B', ...fields });
const appendEntriesWith = (command: string) =>
  message('AppendEntries', { entries: [{ term: 1, command }] });

test('heartbeats and successful replies are routine, but a rejection is not', (t) => {
  t.ok(isRoutine(message('Heartbeat')));
  t.ok(isRoutine(message('AppendEntries', { entries: [] })));
  t.ok(isRoutine(message('AppendEntriesReply', { success: true })));
  t.notOk(isRoutine(message('AppendEntriesReply', { success: false })));
  t.end();
});

test('a message with an entry is not routine, even if its command reads like a routine label', (t) => {
  for (const command of ['x=1', 'ok', 'heartbeat']) {
    t.notOk(isRoutine(appendEntriesWith(command)), command);
  }
  t.end();
});

test('the noun for a reply is "rejection" or "vote", but a command keeps its spelling', (t) => {
  t.equal(formatMessageAsNoun(message('AppendEntriesReply', { success: false })), 'rejection');
  t.equal(formatMessageAsNoun(message('RequestVoteReply', { voteGranted: true })), 'A’s vote');
  t.equal(formatMessageAsNoun(appendEntriesWith('x=rejected')), 'x=rejected');
  t.end();
});

test('the label of a reply to a snapshot chunk says what its offset asks for, if it has one', (t) => {
  const reply = { type: 'InstallSnapshotReply', from: 'B', to: 'A', term: 1 };
  const offsets = [0, 80, undefined];

  const labels = offsets.map((offset) => formatShortLabel({ ...reply, offset }));

  t.deepEqual(labels, ['start over', 'send more', 'reply']);
  t.end();
});
