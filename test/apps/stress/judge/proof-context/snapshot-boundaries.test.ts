// A Raft must remember the term of the last entry in its snapshot. If a node gets that term wrong,
// the judge of `stress` adds the snapshot's history to its finding, and to the exhibits (the events
// that prove it). The run is hand-written; see ../script.ts for the arguments.

import test from 'tape';
import { Script } from '../script.ts';

test('a wrong term is traced to a snapshot, even if Snapshot() got another index than the log has', (t) => {
  const run = new Script();
  // The judge adds such history only if the program's events say which source lines caused them.
  const code = [{ name: 'Snapshot', file: 'raft.go', line: 9, does: 'end' }] as const;
  run.see({ type: 'send', from: 'n3', to: 'n2', body: { type: 'hello' }, code });

  // n1 creates entries 1 to 3 in term 1, and entry 4 in term 2.
  run.elect('n1', 1, 'n2').store('n1', 'n2', 1, [0, 0], [1, 1, 1]);
  run.elect('n1', 2, 'n2', [3, 1]).store('n1', 'n2', 2, [3, 1], [2]);

  // n1 takes a snapshot up to entry 2. Its service calls that index 1, as it would if Raft hid a
  // no-op entry from it.
  run.see({ type: 'boot', node: 'n1', takenAt: 0, isStrict: true });
  run.see({ type: 'compact', node: 'n1', index: 1, code });

  // The bug: in both requests, n1 says that entry 2 has term 2.
  const lastIncluded = { last_included_index: 2, last_included_term: 2 };
  run.call('n1', 'n3', { type: 'install_snapshot', term: 2, ...lastIncluded });
  run.append('n1', 'n3', 2, [2, 2], [1, 2]);

  const { says, exhibits } = run.judge.finding;
  t.match(says, /Entry 2 is the last entry in a snapshot on n1. That entry had term 1/);
  t.ok(
    exhibits.some(([, caption]) => caption.includes('after this call to Snapshot()')),
    'the call to Snapshot() is an exhibit',
  );
  t.end();
});
