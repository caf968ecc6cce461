// A proof about the last entry of a snapshot shows that snapshot.

import test from 'tape';
import { Script } from '../script.ts';

test('a snapshot is found although its service counts commands, and not entries', (t) => {
  const run = new Script();
  // Only a run that names lines gets a backstory.
  const code = [{ name: 'Snapshot', file: 'raft.go', line: 9, does: 'end' }] as const;
  run.see({ type: 'send', from: 'n3', to: 'n2', body: { type: 'hello' }, code });
  run.elect('n1', 1, 'n2').store('n1', 'n2', 1, [0, 0], [1, 1, 1]);
  run.elect('n1', 2, 'n2', [3, 1]).store('n1', 'n2', 2, [3, 1], [2]);
  run.see({ type: 'boot', node: 'n1', takenAt: 0, isStrict: true });
  run.see({ type: 'compact', node: 'n1', index: 1, code });
  const last = { last_included_index: 2, last_included_term: 2 };
  run.call('n1', 'n3', { type: 'install_snapshot', term: 2, ...last });
  run.append('n1', 'n3', 2, [2, 2], [1, 2]);
  t.match(
    run.judge.finding.says,
    /Entry 2 is the last entry in a snapshot on n1. That entry had term 1/,
  );
  t.ok(
    run.judge.finding.exhibits.some(([, shows]) => shows.includes('after this call to Snapshot()')),
  );
  t.end();
});
