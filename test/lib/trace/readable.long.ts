// Whatever the grader accepts from a node, its run can be written, opened, and drawn.

import test from 'tape';
import { outcomeOf } from './own-forms.ts';

test('a run can be shown whatever value its node has in any field', (t) => {
  const outcomes = Array.from({ length: 400 }, (_, seed) => outcomeOf(seed));
  t.deepEqual(
    outcomes.filter((each) => each !== 'shown' && each !== 'refused'),
    [],
  );
  t.ok(outcomes.filter((each) => each === 'shown').length > 200, 'the grader accepts most of them');
  t.end();
});
