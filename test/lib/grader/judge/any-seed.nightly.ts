// The grader accepts the rules of every chapter, whichever runs it draws.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { Precheck } from '../../../../lib/grader/judge/precheck.ts';
import { isPassed } from '../../../../lib/grader/report/report.ts';

for (const { name, node } of gradedChapters) {
  test(`the rules of ${name} get full credit with five seeds`, (t) => {
    const assignment = assignmentNamed(name);
    // The first grading plays the runs that are the same for every seed.
    const places = planRuns(assignment, 1).flatMap(({ kind }, at) => (kind === 'drawn' ? [] : at));
    for (let seed = 1; seed <= 5; seed++) {
      const precheck = new Precheck({ passed: seed === 1 ? [] : [{ places, shareUsed: 0 }] });
      const results = assessNode(assignment, node, seed, { precheck }).unexplained();
      t.deepEqual(
        results.filter((each) => !isPassed(each)),
        [],
        `seed ${seed}`,
      );
    }
    t.end();
  });
}
