// Some of the grader's runs are drawn from a seed, which differs from one grading to the next.
// Our own solution of every chapter must pass, whichever runs are drawn.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { Precheck } from '../../../../lib/grader/judge/precheck.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';

/** The positions of the runs that are the same for every seed. */
const listUndrawnPositions = (assignment) =>
  planRuns(assignment, 1).flatMap(({ kind }, position) => (kind === 'drawn' ? [] : [position]));

for (const { name, node } of gradedChapters) {
  test(`the rules of ${name} get full credit with five seeds`, (t) => {
    const assignment = assignmentNamed(name);
    const undrawnRuns = { places: listUndrawnPositions(assignment), shareUsed: 0 };

    for (let seed = 1; seed <= 5; seed++) {
      // Only the first grading plays all runs. The others are told that the undrawn runs pass.
      const precheck = new Precheck({ passed: seed === 1 ? [] : [undrawnRuns] });

      const results = assessNode(assignment, node, seed, { precheck }).unexplained();

      const failures = results.filter((result) => !isPassed(result));
      t.deepEqual(failures, [], `seed ${seed}`);
    }
    t.end();
  });
}
