// Correct nodes get full marks, however they are designed. FAMILY_SEEDS=100-149 tries other members than 0 to 299.

import test from 'tape';
import { withFeatures } from '../../chapters/features.ts';
import { designOf } from '../plain/family/design.ts';
import { failuresOf } from '../plain/family/marks.ts';

const seeds = process.env.FAMILY_SEEDS ?? '0-299';
const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(seeds) ?? [];
if (first === undefined) throw new Error(`expected FAMILY_SEEDS like 0-299, found ${seeds}`);

// It has every run and every check of every milestone (milestones.long.ts), so none of them is played again.
const figure2 = withFeatures([]);

for (let seed = Number(first); seed <= Number(last); seed++) {
  test(`member ${seed} of the family gets full marks with figure-2 and in every milestone`, (t) => {
    const failures = failuresOf(seed, figure2);
    t.deepEqual(failures, []);
    if (failures.length > 0) t.comment(JSON.stringify(designOf(seed)));
    t.end();
  });
}
