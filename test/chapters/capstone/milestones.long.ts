// The capstone is Raft from a blank file, graded in five stages (milestones). Each must ask for its
// own part of the paper's Figure 2, and for no later one. "figure-2" is the assignment that grades
// all of it at once. A rubric lists what an assignment checks, and a plan is the script and the
// seed of one of its runs.

import test from 'tape';
import { grade } from '../../../apps/api/grade.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { withFeatures } from '../../../chapters/teaching/features.ts';
import { isReached } from '../../../chapters/capstone/teaching/reached.ts';
import { computeVerdict } from '../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../lib/grader/judge/play.ts';
import { buildTestResults } from '../../../lib/grader/report/results.ts';
import { sameContent } from '../../../lib/node/canonical.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import figure2 from '../../plain/figure-2.ts';
import { isNightly } from '../../tiers.ts';
import { corruptingDisk, forgettingTimer, loaded, nodeAfter } from './partial.ts';

for (const [index, { title }] of milestones.entries()) {
  test(`a node that is written up to "${title}" passes exactly the milestones up to there`, (t) => {
    const node = loaded(nodeAfter(index + 1));
    const seed = 1;
    // CI tries only the node's own milestone and the next one.
    const tried = isNightly ? milestones : milestones.slice(index, index + 2);

    for (const milestone of tried) {
      const verdict = computeVerdict(milestone, node, seed, { stopsAtFailure: !isNightly });

      const results = buildTestResults(milestone, verdict);
      const isWritten = milestones.indexOf(milestone) <= index;
      t.equal(results.every(isPassed), isWritten, `all tests of ${milestone.name}`);
      t.equal(isReached(milestone, results), isWritten, `the safety test of ${milestone.name}`);
    }
    t.end();
  });
}

const listFailedTests = ({ tests }) => tests.filter((each) => !isPassed(each)).map(({ id }) => id);

test('a harmless bug in the first milestone costs fewer points than an unsafe one in the last', (t) => {
  const completeNode = nodeAfter(milestones.length);

  const harmless = grade(loaded(forgettingTimer(completeNode)), 'capstone');
  const unsafe = grade(loaded(corruptingDisk(completeNode)), 'capstone');

  t.equal(listFailedTests(harmless)[0], 'capstone-elect/paper');
  t.deepEqual(listFailedTests(unsafe), ['capstone-restart/paper', 'capstone-restart/safety']);
  t.ok(harmless.points > unsafe.points, `${harmless.points} and ${unsafe.points}`);
  t.end();
});

/** The assignment figure-2, which is Raft without any further features. */
const wholeFigure = withFeatures([]);

test('the last milestone has the rubric of figure-2', (t) => {
  t.deepEqual(milestones.at(-1)?.rubric, wholeFigure.rubric);
  t.end();
});

test('no milestone asks for a goal, a check, or a field of a message that figure-2 does not', (t) => {
  const allowed = wholeFigure.rubric;
  for (const { name, rubric } of milestones) {
    const hasAllowedGoals = rubric.goals.every((goal) => allowed.goals.includes(goal));
    const hasAllowedChecks = rubric.checks.every((check) => allowed.checks.includes(check));
    t.ok(hasAllowedGoals, `the goals of ${name}`);
    t.ok(hasAllowedChecks, `the checks of ${name}`);

    for (const [type, fields] of Object.entries(rubric.messages)) {
      const hasAllowedFields = fields.every((field) => allowed.messages[type]?.includes(field));
      t.ok(hasAllowedFields, `the fields of ${type} in ${name}`);
    }
  }
  t.end();
});

test('each milestone can be looked up as an assignment by its name', (t) => {
  for (const milestone of milestones) {
    t.equal(assignmentNamed(milestone.name), milestone);
  }
  t.end();
});

/** Plays a plan with a correct node, and returns all that was done to the cluster. */
const playForActs = (plan, rubric) =>
  playPlan(plan, figure2, rubric, { checks: [], maxThrows: 1 }).acts;

/**
 * Whether one of the plans of figure-2 leads to the same run as this plan of a milestone. Abilities
 * are what a script may ask of the nodes, such as to restart.
 */
function isRunOfWholeFigure(plan, rubric, wholePlans) {
  const { abilities: _, ...otherFields } = plan;
  const similarPlans = wholePlans.filter((other) =>
    Object.entries(otherFields).every(([name, value]) => Reflect.get(other, name) === value),
  );

  const hasSamePlan = similarPlans.some(({ abilities = wholeFigure.rubric.abilities }) =>
    sameContent(abilities, rubric.abilities),
  );
  if (hasSamePlan) return true;

  // figure-2 leaves out a plan if the other abilities should make no difference to it. Check that.
  const acts = playForActs(plan, rubric);
  return similarPlans.some((other) => sameContent(playForActs(other, wholeFigure.rubric), acts));
}

test('every run of a milestone is a run of figure-2', (t) => {
  const gradingSeed = 7;
  const wholePlans = planRuns(wholeFigure, gradingSeed);

  for (const milestone of milestones) {
    const missingRuns = planRuns(milestone, gradingSeed)
      .filter((plan) => !isRunOfWholeFigure(plan, milestone.rubric, wholePlans))
      .map(({ script, seed }) => `${script.name} ${seed}`);

    t.deepEqual(missingRuns, [], milestone.name);
  }
  t.end();
});
