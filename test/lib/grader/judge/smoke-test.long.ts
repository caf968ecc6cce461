// A smoke test plays few runs, and says nothing that the whole grading would take back.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { buildSmokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { toSmokeTestResult } from '../../../../lib/grader/report/smoke-test-result.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { bugs } from '../../../bugs/bugs.ts';

const voting = assignmentNamed('03-voting');
const runSmokeTest = (node) => assessNode(voting, node, 1, buildSmokeTestOptions(voting));

test('a smoke test plays some of the runs that are the same for everybody', (t) => {
  const { plans } = buildSmokeTestOptions(voting);
  const all = planRuns(voting, 7).filter(({ kind }) => kind !== 'drawn');
  const isGraded = ({ script, seed, goal }) =>
    all.some(
      (each) => each.script.name === script.name && each.seed === seed && each.goal === goal,
    );
  t.ok(plans.length > 0 && plans.length < all.length && plans.every(isGraded));
  t.deepEqual(toSmokeTestResult(runSmokeTest(voting.node).explained().results), {
    failure: undefined,
  });
  t.end();
});

test('it stops at the first unsafe run, and tells its cause but no points', (t) => {
  const bug = bugs.find(
    ({ chapter, damages, node }) =>
      chapter === voting.name &&
      damages.includes('grant-vote') &&
      runSmokeTest(node).verdict.unsafe,
  );
  let runs = 0;
  const options = { ...buildSmokeTestOptions(voting), beforeRun: () => runs++ };
  const { results } = assessNode(voting, bug.node, 1, options).explained();
  const { failure, ...rest } = toSmokeTestResult(results);
  t.ok(runs < options.plans.length);
  t.ok(failure.says && failure.facts.length > 0);
  t.deepEqual([rest, failure.points, failure.status], [{}, undefined, undefined]);
  t.ok(bug.damages.includes(failure.rules[0]));
  t.end();
});
