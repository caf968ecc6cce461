// A smoke test gives a student a quick first answer by playing only a few of the grader's runs. It
// must say nothing that the full grading would take back, so it reports a failure, but no points.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { buildSmokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { toSmokeTestResult } from '../../../../lib/grader/report/smoke-test-result.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { bugs } from '../../../bugs/bugs.ts';

const voting = assignmentNamed('03-voting');

const runSmokeTest = (node, options = {}) =>
  assessNode(voting, node, 1, { ...buildSmokeTestOptions(voting), ...options });

const isSameRun = (a, b) =>
  a.script.name === b.script.name && a.seed === b.seed && a.goal === b.goal;

test('a smoke test plays some, but not all, of the runs that every grading has', (t) => {
  // Any seed would do, because only the runs of the kind 'drawn' depend on it.
  const commonPlans = planRuns(voting, 7).filter(({ kind }) => kind !== 'drawn');

  const { plans } = buildSmokeTestOptions(voting);

  const areAllCommon = plans.every((plan) => commonPlans.some((common) => isSameRun(plan, common)));
  t.ok(
    plans.length > 0 && plans.length < commonPlans.length && areAllCommon,
    `${plans.length} of ${commonPlans.length} runs`,
  );
  t.end();
});

test('a correct node passes the smoke test', (t) => {
  const { results } = runSmokeTest(voting.node).explained();

  t.deepEqual(toSmokeTestResult(results), { failure: undefined });
  t.end();
});

test('a smoke test stops at the first unsafe run, and reports its cause, but no points', (t) => {
  // Any known mistake in the rule grant-vote that the smoke test finds unsafe will do.
  const bug = bugs
    .filter(({ chapter, damages }) => chapter === voting.name && damages.includes('grant-vote'))
    .find(({ node }) => runSmokeTest(node).verdict.unsafe);
  let playedRuns = 0;

  const { results } = runSmokeTest(bug.node, { beforeRun: () => playedRuns++ }).explained();
  const { failure, ...otherFields } = toSmokeTestResult(results);

  t.ok(playedRuns < buildSmokeTestOptions(voting).plans.length, 'it stops early');
  t.ok(failure.says && failure.facts.length > 0, 'the failure is explained');
  t.deepEqual(
    [otherFields, failure.points, failure.status],
    [{}, undefined, undefined],
    'nothing looks like a grade',
  );
  t.ok(bug.damages.includes(failure.rules[0]), 'the faulty rule is blamed');
  t.end();
});
