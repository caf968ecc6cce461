// A check that nothing fails may be checking nothing. Each one has a faulty node: in a run of test/bugs/harm, in the zoo, or here.

import test from 'tape';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../lib/grader/judge/play.ts';
import { harms } from '../../bugs/harm/harms.ts';
import { stored } from '../../bugs/results.ts';
import { failingNodes } from './failing-nodes.ts';
import { longTest } from '../../tiers.ts';

const checks = chapters.flatMap(({ rubric }) => rubric.checks);
const hasHarmRun = (name: string) => harms.some(({ property }) => property.name === name);
const nameOf = ({ script, seed }) => `${script.name} ${seed}`;

test('every check of every rubric has a node that fails it', (t) => {
  // harm.test.ts plays the runs, and zoo.long.ts plays the witnesses of each mistake.
  const inZoo = stored.mistakes.map(({ brokenCheck }) => brokenCheck);
  const leftOut = checks
    .map(({ property }) => property.name)
    .filter((name) => !hasHarmRun(name) && !inZoo.includes(name) && !(name in failingNodes));
  t.deepEqual([...new Set(leftOut)], []);
  t.end();
});

longTest('each listed node fails its check in a run of the grader, and our node does not', (t) => {
  for (const [name, [run, { chapter, node }]] of Object.entries(failingNodes)) {
    const assignment = assignmentNamed(chapter)!;
    const { rubric } = assignment;
    const plans = planRuns(assignment, 1);
    const watching = {
      checks: rubric.checks.filter(({ property }) => property.name === name),
      maxThrows: 1,
    };
    const firstFailing = (each, among) =>
      among.find((plan) => playPlan(plan, each, rubric, watching).broken.size > 0);
    const listed = plans.filter((plan) => nameOf(plan) === run);
    // If the listed run is wrong, the failure names a right one.
    const failing = firstFailing(node, listed) ?? firstFailing(node, plans);
    t.equal(failing && nameOf(failing), run, `the run in which a node fails "${name}"`);
    t.notOk(firstFailing(assignment.node, listed), name);
  }
  t.end();
});

test('a check that is our own addition costs points only if a stored run shows its harm', (t) => {
  const own = checks.filter(({ property }) => property.paper.includes('our own addition'));
  t.ok(own.length > 0);
  for (const { stake, property } of new Set(own))
    t.ok(stake === 'difference' || hasHarmRun(property.name), property.name);
  t.end();
});
