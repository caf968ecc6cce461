// `failsInOriginalPlan` plays the script and seed of a failing run again, and tells whether a node
// fails in the same way. For a missed goal (something that the cluster must get done in time), that
// takes the same symptom: the object that describes what went wrong.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { failsInOriginalPlan } from '../../../../lib/grader/shrink/shrink.ts';
import { missGoal, firstNodeIds } from '../../../../lib/trials/trial.ts';

test('a replay is the same failure only with the same symptom, not one that is worded alike', (t) => {
  const voting = assignmentNamed('03-voting');
  let symptom = { harm: 'Nothing happens.' };
  const alwaysMissed = {
    name: 'stuck',
    nodes: () => firstNodeIds(3),
    play: () => missGoal('stuck', symptom),
  };
  const plans = [{ kind: 'fixed', script: alwaysMissed, goal: alwaysMissed, seed: 0 }];
  const failure = computeVerdict(voting, voting.node, 1, { plans }).missed.get(alwaysMissed);

  const withSameSymptom = failsInOriginalPlan(voting, voting.node, failure);
  symptom = { ...symptom };
  const withCopiedSymptom = failsInOriginalPlan(voting, voting.node, failure);

  t.ok(withSameSymptom);
  t.notOk(withCopiedSymptom);
  t.end();
});
