// In the grader's runs for log repair, a leader gets many copies of one old rejection. It may lower
// nextIndex for each, by more than a batch (the most entries that it sends in one message). But it
// must then raise nextIndex again, and commit the next command, new=1.

import test from 'tape';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { repairsLogs } from '../../../../lib/trials/liveness/replication.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { assignmentFor } from '../../../plain/family/marks.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { longTest } from '../../../tiers.ts';

/** A correct design, in which every rejection lowers nextIndex, even below matchIndex. */
const design = {
  ...hosts['as-in-the-paper'],
  rejections: 'blind',
  staysAboveMatchIndex: false,
};

/**
 * Changes what a leader does with an acknowledgment that doesn't raise matchIndex: it sends
 * nothing, and nextIndex rises to at most `limitOf(nextIndex)`.
 */
const limitRecovery = (node, limitOf) => ({
  ...node,
  step(state, event) {
    const { success, from } = event;
    const result = node.step(state, event);
    if (!success || result.state.matchIndex[from] > state.matchIndex[from]) return result;

    const index = Math.min(limitOf(state.nextIndex[from]), result.state.nextIndex[from]);
    return { state: { ...state, nextIndex: { ...state.nextIndex, [from]: index } }, effects: [] };
  },
});

/** Plays the runs for log repair, and returns the messages of those that fail. */
const findProblems = (node) =>
  planRuns(assignmentFor(design), 1)
    .filter(({ goal }) => goal === repairsLogs)
    .flatMap(({ script, seed }) => playTrial(script, node, seed, [], {}).problem ?? []);

for (const entriesPerMessage of [1, 8, 64, 100]) {
  // One size is enough for the quick tests.
  const testInTier = entriesPerMessage === 8 ? test : longTest;

  testInTier(
    `with batches of ${entriesPerMessage}, nextIndex may recover slowly, but must not stay low`,
    (t) => {
      const recoversAtOnce = nodeWith({ ...design, entriesPerMessage });
      const recoversSlowly = limitRecovery(recoversAtOnce, (nextIndex) => nextIndex + 1);
      const neverRecovers = limitRecovery(recoversAtOnce, (nextIndex) => nextIndex);

      t.deepEqual(findProblems(recoversAtOnce), []);
      t.deepEqual(findProblems(recoversSlowly), []);
      t.match(findProblems(neverRecovers).join(), /A has not applied new=1/);
      t.end();
    },
  );
}
