// Two values that differ never read the same.

import test from 'tape';
import { contrastOf } from '../../../lib/grader/contrast.ts';
import { sayStep } from '../../../lib/grader/words.ts';
import { Log } from '../../../lib/node/log.ts';

const snapshot = (x: string) => ({ lastIncludedIndex: 12, lastIncludedTerm: 1, machine: { x } });
const logFrom = (from: string) => Log.of([{ term: 1, command: 'x=1', from }]);
const step = { step: 1, node: 'A', fields: [], missing: [], extra: [] };

test('two snapshots up to the same index are told apart by what they hold', (t) => {
  const fields = [{ name: 'snapshot', theirs: snapshot('1'), ours: snapshot('2') }];
  t.equal(
    sayStep({ ...step, fields })[1],
    'afterward, snapshot.machine is {x 1}; with ours, {x 2}',
  );
  t.end();
});

test('so are entries, and a number and a text', (t) => {
  t.deepEqual(contrastOf('log', logFrom('A'), logFrom('B')), {
    name: 'log[1].from',
    theirs: 'A',
    ours: 'B',
  });
  t.deepEqual(contrastOf('term', '1', 1), { name: 'term', theirs: '"1"', ours: '1' });
  t.equal(contrastOf('log', logFrom('A'), logFrom('A')), undefined);
  t.end();
});

test('so are two effects', (t) => {
  const answer = (sequence: number) => [
    { type: 'answer', command: 'x=1', applied: true, client: 'Ann', sequence },
  ];
  t.deepEqual(sayStep({ ...step, extra: answer(1), missing: answer(2) }).slice(1), [
    'in yours, answer.sequence is 1; in ours, 2',
  ]);
  t.end();
});
