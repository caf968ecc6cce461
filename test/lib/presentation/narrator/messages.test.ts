// Which messages are routine, and what a picture calls one that is lost.

import test from 'tape';
import {
  formatShortLabel,
  isRoutine,
  formatMessageAsNoun,
} from '../../../../lib/presentation/narrator/messages.ts';

const message = (type: string, fields = {}) => ({ type, from: 'A', to: 'B', ...fields });
const carrying = (command: string) => message('AppendEntries', { entries: [{ term: 1, command }] });

test('heartbeats and successful replies are routine, but an entry never is', (t) => {
  t.ok(isRoutine(message('Heartbeat')));
  t.ok(isRoutine(message('AppendEntries', { entries: [] })));
  t.ok(isRoutine(message('AppendEntriesReply', { success: true })));
  t.notOk(isRoutine(message('AppendEntriesReply', { success: false })));
  for (const command of ['x=1', 'ok', 'heartbeat']) t.notOk(isRoutine(carrying(command)), command);
  t.end();
});

test('a lost reply is named by a noun, and a lost command keeps its spelling', (t) => {
  t.equal(formatMessageAsNoun(message('AppendEntriesReply', { success: false })), 'rejection');
  t.equal(formatMessageAsNoun(message('RequestVoteReply', { voteGranted: true })), 'A’s vote');
  t.equal(formatMessageAsNoun(carrying('x=rejected')), 'x=rejected');
  t.end();
});

test('a reply to a chunk says what the follower asks for only if it has an offset', (t) => {
  const reply = { type: 'InstallSnapshotReply', from: 'B', to: 'A', term: 1 };
  t.deepEqual(
    [0, 80, undefined].map((offset) => formatShortLabel({ ...reply, offset })),
    ['start over', 'send more', 'reply'],
  );
  t.end();
});
