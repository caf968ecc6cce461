// A node that stops working breaks no safety check, but must not earn points that way. So
// `checkLiveness` plays random runs, which a node can't have memorized, and demands some progress.
// stopping.long.ts tests the points of such nodes.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { startElection, voting } from '../../../../chapters/03-voting/voting.ts';
import { checkLiveness } from '../../../../lib/grader/judge/liveness.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { replacing } from '../../../../lib/rules/node.ts';
import { rulesFor } from '../../../../lib/rules/rule.ts';
import { graded } from '../../../../tools/zoo.ts';
import { longTest } from '../../../tiers.ts';
import { bugNamed } from '../witness.ts';

longTest('a node that throws in every election after the first fails paper and safety', (t) => {
  const throwsAfterTerm1 = rulesFor().refine(startElection, {
    also(me) {
      if (me.currentTerm > 1) throw new Error('oops');
    },
  });
  const node = replacing(voting, throwsAfterTerm1);

  const { failed, points, maxPoints } = graded({ chapter: '03-voting', node });

  t.deepEqual(failed.slice(-2), ['paper', 'safety']);
  // Its other rules survive all 7 attacks. That earns 12 points, and the first goal, which needs
  // only one election, earns 3.
  t.deepEqual([points, maxPoints], [15, 30]);
  t.end();
});

/** Returns undefined if the node makes progress. */
function findLivenessFailure(node, assignment) {
  const seed = 1;
  const maxThrows = 1;
  return checkLiveness(node, assignment, seed, maxThrows);
}

test('an ordinary mistake that slows a cluster down is not taken for stopping', (t) => {
  for (const name of ['client-never-answered', 'heartbeats-too-rare']) {
    const { chapter, node } = bugNamed(name);

    t.equal(findLivenessFailure(node, assignmentNamed(chapter)), undefined, name);
  }
  t.end();
});

longTest(
  'stopping after term 1 is a total failure only if the node takes no commands, either',
  (t) => {
    const assignment = assignmentNamed('04-replication');
    const { init, step } = assignment.node;
    const stopsAfterTerm1 = ({ ignoresCommands }) => ({
      init,
      step(state, event) {
        const result = step(state, event);
        const isIgnored = ignoresCommands && event.type === 'ClientRequest';
        return isIgnored || result.state.currentTerm > 1 ? { state, effects: [] } : result;
      },
    });

    const ignoring = findLivenessFailure(stopsAfterTerm1({ ignoresCommands: true }), assignment);
    const appending = findLivenessFailure(stopsAfterTerm1({ ignoresCommands: false }), assignment);

    // A total failure costs more. One election could be memorized, but a random command could not.
    t.equal(ignoring.isTotal, true);
    t.equal(appending.isTotal, false);
    t.end();
  },
);

longTest('no other run has the order of nodes of the liveness runs, or over seven nodes', (t) => {
  // Because of this order, a node that has memorized the other runs knows none of the states.
  const livenessOrder = 'EDCBA';

  for (const chapter of gradedChapters) {
    const orders = planRuns(chapter, 1).map(({ script, seed }) => script.nodes(seed).join(''));

    t.notOk(orders.includes(livenessOrder), chapter.name);
    t.ok(
      orders.every(({ length }) => length <= 7),
      'no run has more than seven nodes, as docs/grader.md says',
    );
  }
  t.end();
});
