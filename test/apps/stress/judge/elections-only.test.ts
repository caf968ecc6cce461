// Only a lab that has led for a while without sending a command is said to have only elections.

import test from 'tape';
import { StressJudge } from '../../../../apps/stress/judge/judge.ts';

const heartbeat = { type: 'AppendEntries', Term: 1, PrevLogIndex: 0, PrevLogTerm: 0, Entries: [] };

function isShown(header, ...bodiesByMs) {
  const judge = new StressJudge({ nodes: ['n1', 'n2'], ...header });
  for (const [place, [ms, body]] of bodiesByMs.entries())
    judge.see({ type: 'send', ms, from: 'n1', to: 'n2', body }, place + 2);
  return judge.electionsOnly.isShown;
}

test('three seconds of heartbeats without a command show a lab with only elections', (t) => {
  const lab = { firstServer: 0 };
  const idle = [
    [500, heartbeat],
    [3500, heartbeat],
  ];
  t.ok(isShown(lab, ...idle));
  t.notOk(isShown(lab, idle[0], [3499, heartbeat]), 'too early');
  t.notOk(isShown({}, ...idle), 'no lab');
  t.notOk(isShown(lab, ...idle, [3600, { ...heartbeat, Entries: [{ Term: 1 }] }]), 'an entry');
  t.notOk(
    isShown(lab, ...idle, [3600, { type: 'Push', Load: { op: 'read' } }]),
    'a command in a message that is not understood',
  );
  t.end();
});
