// A replay counts only if it fails in the same way as the original run.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { failsInOriginalPlan } from '../../../../lib/grader/shrink/shrink.ts';
import { missGoal, firstNodeIds } from '../../../../lib/trials/trial.ts';

test('two symptoms are different failures, even if they are worded alike', (t) => {
  const voting = assignmentNamed('03-voting');
  let symptom = { harm: 'Nothing happens.' };
  const goal = {
    name: 'stuck',
    nodes: () => firstNodeIds(3),
    play: () => missGoal('stuck', symptom),
  };
  const plans = [{ kind: 'fixed', script: goal, goal, seed: 0 }];
  const failure = computeVerdict(voting, voting.node, 1, { plans }).missed.get(goal);
  t.ok(failsInOriginalPlan(voting, voting.node, failure));
  symptom = { ...symptom };
  t.notOk(failsInOriginalPlan(voting, voting.node, failure));
  t.end();
});
