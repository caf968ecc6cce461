// `chooseHints` orders the hints for a problem in a student's exercise. Hints come in threes: a
// question, the paper's rule, and the code. The problem's answer, which gives the fix away, is
// revealed with one of them.

import test from 'tape';
import { chooseHints } from '../../../lib/exercise/hints.ts';

/** The hints are named after their rule and their level: v2 is the second hint for `vote`. */
const chapter = {
  hints: { vote: ['v1', 'v2', 'v3'], count: ['c1', 'c2', 'c3'] },
};

/** An answer of two lines. */
const answer = ['rule', 'ours'];

/** Lists each hint's text, followed by the lines of the answer that it reveals. */
const listHints = (problem) =>
  chooseHints(problem, chapter).map((hint) => [hint.text, ...hint.answer].join(' '));

test("a problem's own hints replace those of its rule, and the second reveals the answer", (t) => {
  // A problem has its own hints if it comes from an attack.
  const problem = { rules: ['count'], hints: ['d1', 'd2', 'd3'], answer };

  t.deepEqual(listHints(problem), ['d1', 'd2 rule ours', 'd3']);
  t.end();
});

test('with two rules, both first hints come before the answer', (t) => {
  const problem = { rules: ['vote', 'count'], answer };

  t.deepEqual(listHints(problem), ['v1', 'c1', 'v2 rule ours', 'c2', 'v3', 'c3']);
  t.end();
});

test('for a rule without hints, the only hint is the answer, if there is one', (t) => {
  // Every object inherits a `constructor`, which must not be mistaken for a list of hints.
  const rules = ['constructor'];

  t.deepEqual(listHints({ rules, answer }), ['rule ours']);
  t.deepEqual(listHints({ rules }), []);
  t.end();
});
