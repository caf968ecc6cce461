// In a half-finished lab (a student's Go code for MIT 6.5840), elections work, but no command is
// ever replicated. The judge concludes that after 3 seconds of heartbeats without any command.

import test from 'tape';
import { StressJudge } from '../../../../apps/stress/judge/judge.ts';

const heartbeat = { type: 'AppendEntries', Term: 1, PrevLogIndex: 0, PrevLogTerm: 0, Entries: [] };

const heartbeatsFor3Seconds = [
  { ms: 500, body: heartbeat },
  { ms: 3500, body: heartbeat },
];

/** Shows the judge these messages from n1 to n2, and returns whether it sees only elections. */
function hasOnlyElections(messages, { isLab = true } = {}) {
  // Only the recording of a lab has `firstServer` in its header.
  const judge = new StressJudge({ nodes: ['n1', 'n2'], ...(isLab && { firstServer: 0 }) });
  for (const [position, { ms, body }] of messages.entries()) {
    const line = position + 2; // Line 1 of a recording is its header.
    judge.see({ type: 'send', ms, from: 'n1', to: 'n2', body }, line);
  }
  return judge.electionsOnly.isShown;
}

test('a lab has only elections after 3 seconds of heartbeats, and no sooner', (t) => {
  const oneMsShorter = [
    { ms: 500, body: heartbeat },
    { ms: 3499, body: heartbeat },
  ];

  t.ok(hasOnlyElections(heartbeatsFor3Seconds));
  t.notOk(hasOnlyElections(oneMsShorter));
  t.end();
});

test('a program that is not a lab is never said to have only elections', (t) => {
  t.notOk(hasOnlyElections(heartbeatsFor3Seconds, { isLab: false }));
  t.end();
});

test('a later entry or command shows that a lab has more than elections', (t) => {
  const entry = { ms: 3600, body: { ...heartbeat, Entries: [{ Term: 1 }] } };
  // The judge can't read this type of message, but it recognizes a command by its field `op`.
  const command = { ms: 3600, body: { type: 'Push', Load: { op: 'read' } } };

  t.notOk(hasOnlyElections([...heartbeatsFor3Seconds, entry]), 'an entry');
  t.notOk(hasOnlyElections([...heartbeatsFor3Seconds, command]), 'a command');
  t.end();
});
