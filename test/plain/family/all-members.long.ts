// The "family" is a Raft node whose design choices, all of them correct, are drawn from a seed.
// Each seed is one "member". The grader must give each member full marks, or at least the points
// for safety if its design is known to be slow. Members 0 to 299 have only Figure 2 of the paper,
// and later ones have more features. FAMILY_SEEDS=7,300-349 chooses the members. Otherwise, CI
// takes eight, each of which plays a quarter of the runs.

import test from 'tape';
import { inThisPart, isNightly } from '../../tiers.ts';
import { designOf, slownessOf } from './design.ts';
import { assignmentFor, failuresOf } from './marks.ts';

/** Turns `7` into [7], and `300-302` into [300, 301, 302]. */
function expandRange(range: string): number[] {
  const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
  if (first === undefined) throw new Error(`expected FAMILY_SEEDS like 7,300-349, found ${range}`);

  const length = Number(last) - Number(first) + 1;
  return Array.from({ length }, (_, offset) => Number(first) + offset);
}

const ranges = process.env.FAMILY_SEEDS ?? (isNightly ? '0-399' : '0-5,300-301');
const playsAllRuns = isNightly || process.env.FAMILY_SEEDS !== undefined;
const seeds = ranges.split(',').flatMap(expandRange);

for (const seed of inThisPart(seeds)) {
  const design = designOf(seed);
  // A member is graded only against the assignment that asks for all of its features. The
  // capstone's milestones would add no run and no check to figure-2 (see milestones.long.ts).
  const assignment = assignmentFor(design);
  const earns = slownessOf(design) ? 'is slow, and keeps the points for safety' : 'gets full marks';

  test(`member ${seed} of the family ${earns} in ${assignment.name}`, (t) => {
    const shard = playsAllRuns ? undefined : { number: 1 + (seed % 4), count: 4 };

    // For a slow design, this lists only a failure of safety.
    const failures = failuresOf(design, seed, shard);

    t.deepEqual(failures, []);
    if (failures.length > 0) t.comment(JSON.stringify(design));
    t.end();
  });
}
