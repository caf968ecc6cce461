// A run depends on what a node answers, and not on which objects it answers with. So `grade` and `watch` play the same runs.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { playPlan } from '../../../../lib/grader/judge/play.ts';
import { DirectNode } from '../../../../lib/grader/sandbox/direct-node.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { isNightly, longTest } from '../../../tiers.ts';

for (const name of isNightly
  ? ['05-conflict-backoff', '09-clients', '11-membership']
  : ['05-conflict-backoff']) {
  longTest(
    `the sandbox, which remembers answers, and the direct node play the same runs of ${name}`,
    async (t) => {
      const assignment = assignmentNamed(name);
      const program = await bundleSubmission(
        buildSubmittedFromText(assignment, solutionText(assignment)),
      );
      const nodes = [await Sandbox.load(program), DirectNode.load(program, (call) => call())];
      const plans = planRuns(assignment, 1).filter(({ seed }) => isNightly || seed === 0);
      const differing = plans.filter((plan) => {
        const [one, other] = nodes.map(
          (node) => playPlan(plan, node, assignment.rubric, { checks: [], maxThrows: 1 }).acts,
        );
        return JSON.stringify(one) !== JSON.stringify(other);
      });
      t.ok(plans.some(({ kind }) => kind === 'heavy'));
      t.deepEqual(
        differing.map(({ script, seed }) => `${script.name} with seed ${seed}`),
        [],
      );
    },
  );
}

test('if a node sends one object twice, a check learns when each of the two was sent', (t) => {
  const effects = [{ type: 'send', message: { type: 'Ping', from: 'A', to: 'B' } }];
  const node = {
    init: (id, peers) => ({ id, peers, role: 'follower', pings: 0 }),
    step: (state, { type }) =>
      type === 'ClientRequest'
        ? { state: { ...state, pings: state.pings + 1 }, effects }
        : { state, effects: [] },
  };
  const seen = [];
  const watch = () => (now) => void (now.received && seen.push(now.received.sender.pings));
  const run = new Run(node, { nodes: ['A', 'B'], properties: [{ needsHistory: true, watch }] });
  run.request('A', 'x=1');
  run.request('A', 'x=2');
  run.settle();
  t.deepEqual(seen, [1, 2]);
  t.end();
});
