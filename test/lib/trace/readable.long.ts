// Whatever the grader accepts from a node, its run can be written, opened, and drawn. For each
// seed, `outcomeOf` tries that with a node that puts an odd value into one random field. It returns
// 'shown', 'refused' (the grader doesn't accept that node), or a description of the error.

import test from 'tape';
import { isNightly } from '../../tiers.ts';
import { outcomeOf } from './own-forms.ts';

test('a run can be shown whatever value its node has in any field', (t) => {
  const runCount = isNightly ? 400 : 120;

  const outcomes = Array.from({ length: runCount }, (_, seed) => outcomeOf(seed));

  const errors = outcomes.filter((outcome) => outcome !== 'shown' && outcome !== 'refused');
  const shownCount = outcomes.filter((outcome) => outcome === 'shown').length;
  t.deepEqual(errors, []);
  t.ok(shownCount > runCount / 2, 'the grader accepts most of the nodes');
  t.end();
});
