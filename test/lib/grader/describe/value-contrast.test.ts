// Two values that differ never read the same.

import test from 'tape';
import { contrastValues } from '../../../../lib/grader/describe/value-contrast.ts';
import { describeDifferencesFromReference } from '../../../../lib/grader/describe/differences.ts';
import { Log } from '../../../../lib/node/log.ts';

const snapshot = (x: string) => ({ lastIncludedIndex: 12, lastIncludedTerm: 1, machine: { x } });
const logFrom = (from: string) => Log.of([{ term: 1, command: 'x=1', from }]);
const step = { step: 1, node: 'A', fields: [], missing: [], extra: [] };

test('two snapshots up to the same index are told apart by what they hold', (t) => {
  const fields = [{ name: 'snapshot', theirs: snapshot('1'), ours: snapshot('2') }];
  t.equal(
    describeDifferencesFromReference({ ...step, fields })[0],
    'afterward, snapshot.machine is {x 1}; with ours, it is {x 2}',
  );
  t.end();
});

test('so are entries, and a number and a text', (t) => {
  t.deepEqual(contrastValues('log', logFrom('A'), logFrom('B')), {
    name: 'log[1].from',
    first: 'A',
    second: 'B',
  });
  t.deepEqual(contrastValues('term', '1', 1), { name: 'term', first: '"1"', second: '1' });
  t.equal(contrastValues('log', logFrom('A'), logFrom('A')), undefined);
  t.end();
});

test('so are two effects', (t) => {
  const answer = (sequence: number) => [
    { type: 'answer', command: 'x=1', applied: true, client: 'Ann', sequence },
  ];
  t.deepEqual(describeDifferencesFromReference({ ...step, extra: answer(1), missing: answer(2) }), [
    'in yours, answer.sequence is 1; in ours, it is 2',
  ]);
  t.end();
});

test('of two logs, only the difference is said', (t) => {
  const logOfTerms = (terms: string) =>
    Log.of([...terms].map((term) => ({ term: +term, command: 'x=1' })));
  for (const [before, theirs, ours, says] of [
    ['11', '11', '1', 'you kept entry 2, of term 1; ours deletes it'],
    ['11', '112', '12', 'you kept entry 2, of term 1; ours replaces it with one of term 2'],
    ['111', '1', '111', 'you deleted entries 2 to 3; ours keeps entries 2 to 3'],
    ['1', '12', '1', 'you appended entry 2; our log ends at 1'],
    ['1', '1', '122', 'your log ends at 1; ours appends entries 2 to 3'],
    ['1', '13', '12', 'your entry 2 has term 3; ours has term 2'],
  ]) {
    const logs = { before: logOfTerms(before), theirs: logOfTerms(theirs), ours: logOfTerms(ours) };
    t.equal(
      describeDifferencesFromReference({ ...step, fields: [{ name: 'log', ...logs }] })[0],
      says,
    );
  }
  t.end();
});
