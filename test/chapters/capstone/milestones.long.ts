// Each milestone asks for its own part of Figure 2, and for no later one.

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
import { corruptingDisk, forgettingTimer, loaded, nodeAfter } from './partial.ts';

for (const [place, { title }] of milestones.entries()) {
  test(`a node that is written up to "${title}" passes exactly the milestones up to there`, (t) => {
    const node = loaded(nodeAfter(place + 1));
    const results = milestones.map((each) => buildTestResults(each, computeVerdict(each, node, 1)));
    const expected = milestones.map((_, other) => other <= place);
    t.deepEqual(
      results.map((those) => those.every(isPassed)),
      expected,
    );
    t.deepEqual(
      milestones.map((each) => isReached(each, results.flat())),
      expected,
    );
    t.end();
  });
}

test('a node that forgets a timer ends above one that corrupts its log on disk', (t) => {
  const harmless = grade(loaded(forgettingTimer(nodeAfter(5))), 'capstone');
  const unsafe = grade(loaded(corruptingDisk(nodeAfter(5))), 'capstone');
  const failedIn = ({ tests }) => tests.filter((each) => !isPassed(each)).map(({ id }) => id);
  t.equal(failedIn(harmless)[0], 'capstone-elect/paper');
  t.deepEqual(failedIn(unsafe), ['capstone-restart/paper', 'capstone-restart/safety']);
  t.ok(harmless.points > unsafe.points, `${harmless.points} and ${unsafe.points}`);
  t.end();
});

test('the last milestone is figure-2, and no other asks for more', (t) => {
  const { rubric } = withFeatures([]);
  t.deepEqual(milestones.at(-1)?.rubric, rubric);
  for (const milestone of milestones) {
    const { goals, checks } = milestone.rubric;
    t.ok(goals.every((goal) => rubric.goals.includes(goal)));
    t.ok(checks.every((check) => rubric.checks.includes(check)));
    for (const [type, fields] of Object.entries(milestone.rubric.messages)) {
      t.ok(fields.every((field) => rubric.messages[type]?.includes(field)));
    }
    t.equal(assignmentNamed(milestone.name), milestone);
  }
  t.end();
});

test('every run of a milestone is a run of figure-2', (t) => {
  const whole = withFeatures([]);
  const plans = planRuns(whole, 7);
  const watching = { checks: [], maxThrows: 1 };
  for (const milestone of milestones) {
    const { rubric } = milestone;
    const lacking = planRuns(milestone, 7).filter((plan) => {
      const { abilities: _, ...rest } = plan;
      const alike = plans.filter((other) =>
        Object.entries(rest).every(([name, value]) => Reflect.get(other, name) === value),
      );
      if (
        alike.some(({ abilities = whole.rubric.abilities }) =>
          sameContent(abilities, rubric.abilities),
        )
      )
        return false;
      // It was left out because the other abilities should make no difference to it.
      const { acts } = playPlan(plan, figure2, rubric, watching);
      return !alike.some((other) =>
        sameContent(playPlan(other, figure2, whole.rubric, watching).acts, acts),
      );
    });
    t.deepEqual(
      lacking.map(({ script, seed }) => `${script.name} ${seed}`),
      [],
      milestone.name,
    );
  }
  t.end();
});
