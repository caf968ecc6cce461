// Which hints a problem gets, and which of them tells its answer.

import test from 'tape';
import { chooseHints } from '../../../lib/exercise/hints.ts';

const chapter = {
  hints: { vote: ['v1', 'v2', 'v3'], count: ['c1', 'c2', 'c3'] },
};
const answer = ['rule', 'ours'];
const told = (problem) =>
  chooseHints(problem, chapter).map((hint) => [hint.text, ...hint.answer].join(' '));

test('the hints of an attack replace those of its rule, and the second has the answer', (t) => {
  const problem = { rules: ['count'], hints: ['d1', 'd2', 'd3'], answer };
  t.deepEqual(told(problem), ['d1', 'd2 rule ours', 'd3']);
  t.end();
});

test('with two rules, both questions come before the answer', (t) => {
  const problem = { rules: ['vote', 'count'], answer };
  t.deepEqual(told(problem), ['v1', 'c1', 'v2 rule ours', 'c2', 'v3', 'c3']);
  t.end();
});

test('where there are no hints, the answer is the hint', (t) => {
  t.deepEqual(told({ rules: ['constructor'], answer }), ['rule ours']);
  t.deepEqual(told({ rules: ['constructor'] }), []);
  t.end();
});
