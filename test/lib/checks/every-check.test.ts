// A check (a property that is graded) that nothing fails may be checking nothing. So each
// needs a faulty node that fails it, in one of three places: a harm run (a run in test/bugs/harm
// that shows what a violation leads to), the zoo (the mistakes in test/bugs, with their stored
// results), or failing-nodes.ts. A rubric is the checks and runs that grade an assignment.

import test from 'tape';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { nameOfRun, playPlan } from '../../../lib/grader/judge/play.ts';
import { harms } from '../../bugs/harm/harms.ts';
import { stored } from '../../bugs/results.ts';
import { failingNodes } from './failing-nodes.ts';
import { longTest } from '../../tiers.ts';

const checks = chapters.flatMap(({ rubric }) => rubric.checks);
const hasHarmRun = (name: string) => harms.some(({ property }) => property.name === name);

test('every check of every rubric has a node that fails it', (t) => {
  // This test only compares names. harm.test.ts and zoo.long.ts play the runs.
  const failedInZoo = stored.mistakes.map(({ brokenCheck }) => brokenCheck);
  const hasFailingNode = (name) =>
    hasHarmRun(name) || failedInZoo.includes(name) || name in failingNodes;
  const checkNames = new Set(checks.map(({ property }) => property.name));

  const neverFailed = [...checkNames].filter((name) => !hasFailingNode(name));

  t.deepEqual(neverFailed, []);
  t.end();
});

/** Plays the plans with this node, and returns the first in which it fails the named check. */
function findFailingPlan(plans, node, rubric, checkName) {
  const options = {
    checks: rubric.checks.filter(({ property }) => property.name === checkName),
    maxThrows: 1,
  };
  return plans.find((plan) => playPlan(plan, node, rubric, options).broken.size > 0);
}

longTest(
  'each node in failing-nodes.ts fails its check in the listed run, and our node does not',
  (t) => {
    for (const [checkName, [listedRun, { chapter, node }]] of Object.entries(failingNodes)) {
      const assignment = assignmentNamed(chapter)!;
      const { rubric } = assignment;
      const allPlans = planRuns(assignment, 1);
      const listedPlans = allPlans.filter((plan) => nameOfRun(plan) === listedRun);

      // If the listed run is wrong, search all runs, so that the failure names a right one.
      const failingPlan =
        findFailingPlan(listedPlans, node, rubric, checkName) ??
        findFailingPlan(allPlans, node, rubric, checkName);
      const failingForOurNode = findFailingPlan(listedPlans, assignment.node, rubric, checkName);

      t.equal(
        failingPlan && nameOfRun(failingPlan),
        listedRun,
        `the run in which a node fails "${checkName}"`,
      );
      t.notOk(failingForOurNode, `our node passes "${checkName}"`);
    }
    t.end();
  },
);

test('a check that goes beyond the paper costs points only if a harm run justifies it', (t) => {
  const ownAdditions = checks.filter(({ property }) => property.paper.includes('our own addition'));

  t.ok(ownAdditions.length > 0, 'there are such checks');
  for (const { stake, property } of new Set(ownAdditions)) {
    // With the stake `difference`, a violation only gets the student a note.
    const costsNothing = stake === 'difference';
    t.ok(costsNothing || hasHarmRun(property.name), property.name);
  }
  t.end();
});
