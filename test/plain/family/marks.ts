// Grades a member of the family.

import { judge } from '../../../lib/grader/judge.ts';
import { resultsOf } from '../../../lib/grader/results.ts';
import { counts } from '../../../lib/report/report.ts';
import type { Assignment } from '../../../lib/scenario/assignment.ts';
import { designOf } from './design.ts';
import { nodeWith } from './node.ts';

/** The tests that the member of this seed fails, each with its verdict. It is graded with the same seed. */
export const failuresOf = (seed: number, assignment: Assignment): string[] =>
  resultsOf(assignment, judge(assignment, nodeWith(designOf(seed)), seed))
    .filter((result) => !counts(result))
    .map(({ id, verdict, details }) => `${id}: ${verdict} ${details}`);
