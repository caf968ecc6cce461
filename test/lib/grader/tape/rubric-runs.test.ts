// A chapter's rubric has runs, checks (which must hold in every run), and goals (which the cluster
// must reach in time). `RubricRuns` plays the runs when a tape suite asks about a check or a goal.
// A run that passes is played only once, and serves both.

import test from 'tape';
import { RubricRuns } from '../../../../lib/grader/tape/rubric-runs.ts';
import { chapterNamed } from '../../../support.ts';

test('after the checks have passed, asking about the goals takes no further step', (t) => {
  const roles = chapterNamed('01-roles');
  let steps = 0;
  const countingNode = {
    init: roles.node.init,
    step(...args) {
      steps++;
      return roles.node.step(...args);
    },
  };
  const runs = new RubricRuns(roles, { node: countingNode, seed: 1 });

  // Reading `breaches` plays the runs.
  const brokenChecks = runs.breaches.found;
  const stepsForChecks = steps;
  const missedGoals = roles.rubric.goals.filter((goal) => runs.findMiss(goal));

  t.deepEqual(brokenChecks, []);
  t.deepEqual(missedGoals, []);
  t.ok(steps > 0 && steps === stepsForChecks, `${stepsForChecks} of ${steps} steps for the checks`);
  t.end();
});
