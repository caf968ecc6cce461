// A leader that copies of a rejection send back has to come forward again.

import test from 'tape';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { repairsLogs } from '../../../../lib/trials/liveness/replication.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { longTest } from '../../../tiers.ts';

const design = {
  ...hosts['as-in-the-paper'],
  rejections: 'blind',
  staysAboveMatchIndex: false,
};

/** The same node, but an acknowledgment of nothing new sets nextIndex to what `next` makes of it. */
const afterOldAcknowledgment = (node, next) => ({
  ...node,
  step(state, event) {
    const { success, from } = event;
    const result = node.step(state, event);
    if (!success || result.state.matchIndex[from] > state.matchIndex[from]) return result;
    const index = Math.min(next(state.nextIndex[from]), result.state.nextIndex[from]);
    return { state: { ...state, nextIndex: { ...state.nextIndex, [from]: index } }, effects: [] };
  },
});

const problemsOf = (node) =>
  planRuns(assignmentFor(design), 1)
    .filter(({ goal }) => goal === repairsLogs)
    .flatMap(({ script, seed }) => playTrial(script, node, seed, [], {}).problem ?? []);

for (const entriesPerMessage of [1, 8, 64, 100]) {
  (entriesPerMessage === 8 ? test : longTest)(
    `with batches of ${entriesPerMessage}, nextIndex may recover slowly, but must not stay low`,
    (t) => {
      const node = nodeWith({ ...design, entriesPerMessage });
      t.deepEqual(problemsOf(node), []);
      t.deepEqual(problemsOf(afterOldAcknowledgment(node, (index) => index + 1)), []);
      const stuck = afterOldAcknowledgment(node, (index) => index);
      t.match(problemsOf(stuck).join(), /A has not applied new=1/);
      t.end();
    },
  );
}
