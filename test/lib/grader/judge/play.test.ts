// A run must depend only on the values that a node returns, and not on whether it returns the same
// object twice. The sandbox caches answers, and so reuses objects, while a direct node, which runs
// outside the sandbox, does not. `grade` and `watch` must still play the same runs.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { DirectNode } from '../../../../lib/grader/in-process/direct-node.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { isNightly, longTest } from '../../../tiers.ts';

const chapterNames = isNightly
  ? ['05-conflict-backoff', '09-clients', '11-membership']
  : ['05-conflict-backoff'];

/** Plays a run, and returns everything that was done to the cluster, as JSON. */
function recordActs(plan, node, { rubric }) {
  const { acts } = playPlan(plan, node, rubric, { checks: [], maxThrows: 1 });
  return JSON.stringify(acts);
}

for (const name of chapterNames) {
  longTest(`our solution of ${name} plays the same runs in and outside the sandbox`, async (t) => {
    const assignment = assignmentNamed(name);
    const submitted = buildSubmittedFromText(assignment, solutionText(assignment));
    const program = await bundleSubmission(submitted);
    const sandboxed = await Sandbox.load(program);
    const direct = DirectNode.load(program, (call) => call());
    const plans = planRuns(assignment, 1).filter(({ seed }) => isNightly || seed === 0);

    const differingRuns = plans
      .filter(
        (plan) => recordActs(plan, sandboxed, assignment) !== recordActs(plan, direct, assignment),
      )
      .map(({ script, seed }) => `${script.name} with seed ${seed}`);

    t.ok(
      plans.some(({ kind }) => kind === 'heavy'),
      'runs with long logs are included',
    );
    t.deepEqual(differingRuns, []);
  });
}

test("if a node sends one object twice, a check sees the sender's state at each sending", (t) => {
  const sameEffects = [{ type: 'send', message: { type: 'Ping', from: 'A', to: 'B' } }];
  const pingsAtEachRequest = {
    init: (id, peers) => ({ id, peers, role: 'follower', pings: 0 }),
    step(state, event) {
      if (event.type !== 'ClientRequest') return { state, effects: [] };
      return { state: { ...state, pings: state.pings + 1 }, effects: sameEffects };
    },
  };
  // `received.sender` is the state in which the sender was when it sent the message.
  const pingsOfSender = [];
  const recordingCheck = {
    needsHistory: true,
    watch: () => (step) => {
      if (step.received) pingsOfSender.push(step.received.sender.pings);
    },
  };
  const run = new Run(pingsAtEachRequest, { nodes: ['A', 'B'], properties: [recordingCheck] });

  run.request('A', 'x=1');
  run.request('A', 'x=2');
  run.settle();

  t.deepEqual(pingsOfSender, [1, 2]);
  t.end();
});
