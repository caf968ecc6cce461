// Correct nodes keep the points for safety, however they are designed, and get full marks unless they are slow. Members 0 to 299
// have only Figure 2, and those from 300 on have features, too. FAMILY_SEEDS=7,300-349 chooses the members.

import test from 'tape';
import { inThisPart, isNightly } from '../../tiers.ts';
import { designOf, slownessOf } from './design.ts';
import { assignmentFor, failuresOf } from './marks.ts';

const chosen = process.env.FAMILY_SEEDS ?? (isNightly ? '0-399' : '0-12,300-303');

const seeds = chosen.split(',').flatMap((range) => {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
  if (first === undefined) throw new Error(`expected FAMILY_SEEDS like 7,300-349, found ${range}`);
  return Array.from(
    { length: Number(last) - Number(first) + 1 },
    (_, place) => Number(first) + place,
  );
});

for (const seed of inThisPart(seeds)) {
  const design = designOf(seed);
  // Plain figure-2 has every run and every check of every milestone (milestones.long.ts), so none of them is played again.
  const assignment = assignmentFor(design);
  const earns = slownessOf(design) ? 'is slow, and keeps the points for safety' : 'gets full marks';
  test(`member ${seed} of the family ${earns} in ${assignment.name}`, (t) => {
    const failures = failuresOf(design, seed, assignment);
    t.deepEqual(failures, []);
    if (failures.length > 0) t.comment(JSON.stringify(design));
    t.end();
  });
}
