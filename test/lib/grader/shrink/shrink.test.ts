// A replay counts only if it fails in the same way as the original run.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { judge } from '../../../../lib/grader/judge/judge.ts';
import { failsInPlan } from '../../../../lib/grader/shrink/shrink.ts';
import { miss, nodesNamed } from '../../../../lib/trials/trial.ts';

test('two symptoms are different failures, even if they are worded alike', (t) => {
  const voting = assignmentNamed('03-voting');
  let symptom = { harm: 'Nothing happens.' };
  const goal = { name: 'stuck', nodes: () => nodesNamed(3), play: () => miss('stuck', symptom) };
  const plans = [{ kind: 'fixed', script: goal, goal, seed: 0 }];
  const failure = judge(voting, voting.node, 1, { plans }).missed.get(goal);
  t.ok(failsInPlan(voting, voting.node, failure));
  symptom = { ...symptom };
  t.notOk(failsInPlan(voting, voting.node, failure));
  t.end();
});
