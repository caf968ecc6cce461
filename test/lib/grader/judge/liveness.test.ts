// Nobody earns points by stopping. test/lib/grader/judge/stopping.long.ts tries the other chapters.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { startElection, voting } from '../../../../chapters/03-voting/voting.ts';
import { checkLiveness } from '../../../../lib/grader/judge/liveness.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { replacing } from '../../../../lib/rules/node.ts';
import { rulesFor } from '../../../../lib/rules/rule.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { listRewardedStops } from './stopping.ts';
import { longTest } from '../../../tiers.ts';

longTest(
  'a node that stops after its first election, or knows runs by heart, gets at most a third',
  (t) => {
    t.deepEqual(listRewardedStops(assignmentNamed('01-roles')), []);
    t.end();
  },
);

longTest('a node that throws in every election after the first fails paper and safety', (t) => {
  const throwing = rulesFor().refine(startElection, {
    also(me) {
      if (me.currentTerm > 1) throw new Error('oops');
    },
  });
  const { failed, points, maxPoints } = graded({
    chapter: '03-voting',
    node: replacing(voting, throwing),
  });
  t.deepEqual(failed.slice(-2), ['paper', 'safety']);
  t.deepEqual([points, maxPoints], [13.11, 30], 'its other rules earn by their attacks');
  t.end();
});

test('an ordinary mistake that slows a cluster down is not taken for stopping', (t) => {
  for (const name of ['client-never-answered', 'heartbeats-too-rare']) {
    const { chapter, node } = bugs.find((each) => each.name === name);
    const assignment = assignmentNamed(chapter);
    t.equal(checkLiveness(node, assignment, 1, 1), undefined, name);
  }
  t.end();
});

longTest(
  'a first election saves the goals only of a node that also appends a drawn command',
  (t) => {
    const assignment = assignmentNamed('04-replication');
    const { init, step } = assignment.node;
    const isTotalIfItIgnores = (type) => {
      const stopping = (state, event) => {
        const result = step(state, event);
        return event.type === type || result.state.currentTerm > 1
          ? { state, effects: [] }
          : result;
      };
      return checkLiveness({ init, step: stopping }, assignment, 1, 1).isTotal;
    };
    t.equal(isTotalIfItIgnores('ClientRequest'), true);
    t.equal(isTotalIfItIgnores('nothing'), false);
    t.end();
  },
);

longTest('no fixed run lists its nodes in the order that the runs for progress have', (t) => {
  for (const chapter of gradedChapters) {
    const orders = planRuns(chapter, 1).map(({ script, seed }) => script.nodes(seed).join(''));
    t.notOk(orders.includes('EDCBA'), chapter.name);
    t.ok(
      orders.every(({ length }) => length <= 7),
      'and none has more than seven',
    );
  }
  t.end();
});
