// A suite doesn't play a run for its goal, and then again for the checks.

import test from 'tape';
import { RubricRuns } from '../../../../lib/grader/tape/rubric-runs.ts';
import { chapterNamed } from '../../../support.ts';

test('once the checks have passed, the goals take no further step', (t) => {
  const roles = chapterNamed('01-roles');
  let steps = 0;
  const node = { init: roles.node.init, step: (...given) => (steps++, roles.node.step(...given)) };
  const runs = new RubricRuns(roles, { node, seed: 1 });
  t.deepEqual(runs.breaches.found, []);
  const forChecks = steps;
  t.deepEqual(
    roles.rubric.goals.filter((goal) => runs.findMiss(goal)),
    [],
  );
  t.ok(steps > 0 && steps === forChecks, `${forChecks} and ${steps} steps`);
  t.end();
});
