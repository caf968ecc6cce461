// The no-ops of another node are compared under our name.

import test from 'tape';
import { appliesInOrder } from '../../../../lib/checks/apply-properties.ts';
import { withOurNoOps } from '../../../../lib/grader/blame/no-ops.ts';

const log = [
  { term: 1, command: '' },
  { term: 1, command: 'x=1' },
];

test('a no-op gets our name, and what holds none stays the same object', (t) => {
  const write = { type: 'ClientRequest', command: 'x=1' };
  const apply = { type: 'apply', index: 1, command: 'nothing' };
  const renamed = withOurNoOps({ log, write, apply });
  t.deepEqual(renamed.log, [{ term: 1, command: 'no-op' }, log[1]]);
  t.equal(renamed.write, write);
  t.equal(renamed.apply.command, 'no-op');
  t.equal(withOurNoOps(renamed.log), renamed.log);
  t.end();
});

test('a node may skip a no-op of any name when it applies its log, but no command', (t) => {
  const applyingLast = (entries: typeof log) => {
    const watch = appliesInOrder.watch();
    const state = { id: 'A', peers: [], role: 'leader', log: entries, commitIndex: 2 } as const;
    watch({ step: 0, node: 'A', state, restarted: true }, undefined);
    const effects = [{ type: 'apply', index: 2, command: entries[1]?.command ?? '' }] as const;
    return watch({ step: 1, node: 'A', state, effects }, undefined);
  };
  t.equal(applyingLast(log), undefined);
  t.ok(applyingLast(log.toReversed()), 'x=1 is skipped');
  t.end();
});
