// To explain a failure, the grader shortens the failing run and replays it many times. That work
// has a budget of steps. These tests check that it stays bounded, and that the explanation is true
// however early the work is cut off.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { StepBudget } from '../../../../lib/grader/shrink/step-budget.ts';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { byRule } from '../../../../lib/rules/by-rule.ts';
import { LimitError } from '../../../../lib/student-code/errors.ts';
import { runActs, shortenViolatingRun } from '../../../../lib/search/shorten.ts';
import { longTest } from '../../../tiers.ts';
import { bugNamed, planNamedRuns } from '../witness.ts';

const voting = assignmentNamed('03-voting');
const countsRefusalsAsVotes = voting.node.without('count-vote', 'the vote was granted');
const unsafeVerdict = computeVerdict(voting, countsRefusalsAsVotes, 1, { stopsAtFailure: true });

longTest('explaining a run that waits for thousands of steps takes under 150,000 steps', (t) => {
  // This leader starts sending its snapshot over whenever it compacts its log.
  const { chapter, node: faulty, witnesses } = bugNamed('new-snapshot-restarts-the-transfer');
  const assignment = assignmentNamed(chapter);
  const plans = planNamedRuns(assignment, ...witnesses);
  const verdict = computeVerdict(assignment, faulty, 1, { plans });

  // Count both ways in which the diagnosis runs the node: as a whole, and one rule at a time.
  let steps = 0;
  const countedNode = {
    init: faulty.init,
    step(...args) {
      steps++;
      return faulty.step(...args);
    },
  };
  const rules = byRule(faulty);
  const countedRules = {
    ...rules,
    stepBy(...args) {
      steps++;
      return rules.stepBy(...args);
    },
  };

  const { error } = diagnoseWorstFailure(assignment, countedNode, verdict, () => countedRules);

  t.equal(error, undefined);
  // The bound is not exact. It is there to catch a replay of the whole wait for every rule.
  t.ok(steps < 150_000, `${steps} steps`);
  t.end();
});

/** Wraps a node so that it answers only this many steps, as if it then ran out of time. */
function limitSteps(node, maxSteps: number) {
  let steps = 0;
  return {
    init: node.init,
    step(state, event) {
      steps++;
      if (steps > maxSteps) throw new LimitError('its steps take too long', { isFinal: true });
      return node.step(state, event);
    },
  };
}

longTest('a node that runs out of time in the diagnosis is shown a run that really fails', (t) => {
  for (const maxSteps of [0, 30, 100]) {
    const limited = limitSteps(countsRefusalsAsVotes, maxSteps);

    const { shortest, cause, error } = diagnoseWorstFailure(voting, limited, unsafeVerdict);

    const { nodes, acts, check, violation } = shortest;
    const setting = { node: countsRefusalsAsVotes, nodes, properties: [check.property] };
    const replay = runActs(setting, acts);
    t.deepEqual(
      [replay.violation, cause, error],
      [violation, undefined, undefined],
      `after ${maxSteps} steps, the run has the reported violation, and there is no cause or error`,
    );
  }
  t.end();
});

test('if the budget runs out while a run is being shortened, the progress so far is kept', (t) => {
  const { nodes, acts, check } = unsafeVerdict.unsafe;
  // Enough for one replay of the run, and a little more.
  const budget = new StepBudget();
  budget.grant(acts.length + 8);
  const node = budget.meterSubmittedNode(countsRefusalsAsVotes);
  const setting = { node, nodes, properties: [check.property], isSpent: budget.isSpent };

  const shortest = shortenViolatingRun(setting, acts, check.property.name);

  t.ok(budget.isSpent(), 'the budget has run out');
  t.ok(shortest.acts.length < acts.length, `${shortest.acts.length} of ${acts.length}`);
  t.equal(shortest.violation.property, check.property.name);
  t.end();
});
