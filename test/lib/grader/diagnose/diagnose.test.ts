// Explaining a failure has a budget, and what it says is true however early that runs out.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { StepBudget } from '../../../../lib/grader/shrink/step-budget.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { byRule } from '../../../../lib/rules/by-rule.ts';
import { LimitError } from '../../../../lib/grader/sandbox/errors.ts';
import { runActs, shortenViolatingRun } from '../../../../lib/search/shorten.ts';
import { together } from '../../../bugs/together.ts';
import { longTest } from '../../../tiers.ts';

longTest('a wait of thousands of steps is not replayed rule by rule', (t) => {
  const assignment = assignmentNamed('10-snapshots');
  const faulty = together.find(({ name }) => name === 'new-snapshot-restarts-the-transfer').node;
  const rules = byRule(faulty);
  let steps = 0;
  const node = { init: faulty.init, step: (...given) => (steps++, faulty.step(...given)) };
  const stepBy = (...given) => (steps++, rules.stepBy(...given));
  const plans = planRuns(assignment, 1).filter(({ goal }) => goal);
  const verdict = computeVerdict(assignment, faulty, 1, { plans });
  const { error } = diagnoseWorstFailure(assignment, node, verdict, () => ({ ...rules, stepBy }));
  t.equal(error, undefined);
  t.ok(steps < 150_000, `${steps} steps`);
  t.end();
});

longTest(
  'a node that reaches its limit while its failure is explained is shown a run that really fails',
  (t) => {
    const assignment = assignmentNamed('03-voting');
    const faulty = assignment.node.without('count-vote', 'the vote was granted');
    const verdict = computeVerdict(assignment, faulty, 1);
    for (const limit of [0, 30, 100]) {
      let steps = 0;
      const step = (state, event) => {
        if (steps++ >= limit) throw new LimitError('its steps take too long', { isFinal: true });
        return faulty.step(state, event);
      };
      const { shortest, cause, error } = diagnoseWorstFailure(
        assignment,
        { init: faulty.init, step },
        verdict,
      );
      const { nodes, acts, check, violation } = shortest;
      const again = runActs({ node: faulty, nodes, properties: [check.property] }, acts);
      t.deepEqual([again.violation, cause, error], [violation, undefined, undefined], `${limit}`);
    }
    t.end();
  },
);

test('a run stays as short as it has become when the budget runs out', (t) => {
  const assignment = assignmentNamed('03-voting');
  const faulty = assignment.node.without('count-vote', 'the vote was granted');
  const { nodes, acts, check } = computeVerdict(assignment, faulty, 1).unsafe;
  const budget = new StepBudget();
  budget.grant(acts.length + 8);
  const setting = { nodes, properties: [check.property], isSpent: budget.isSpent };
  const node = budget.meterSubmittedNode(faulty);
  const shortest = shortenViolatingRun({ ...setting, node }, acts, check.property.name);
  t.ok(budget.isSpent());
  t.ok(shortest.acts.length < acts.length, `${shortest.acts.length} of ${acts.length}`);
  t.equal(shortest.violation.property, check.property.name);
  t.end();
});
