// In the grader's run `farBehind`, a follower lacks more committed entries than fit in a batch (one
// AppendEntries). Whatever the batch size, the run must catch a follower whose commitIndex then
// goes beyond its log.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { commitIsInLog } from '../../../../lib/checks/properties/follower.ts';
import { farBehind } from '../../../../lib/trials/safety/far-behind.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';

const { rubric } = assignmentNamed('capstone-replicate');

const findViolation = (node) =>
  playTrial(farBehind, node, 0, [commitIsInLog], rubric.abilities).run.violation;

/** Plants the mistake: a follower adopts leaderCommit without limiting it to the last new entry. */
const adoptingLeaderCommit = (node) => ({
  init: node.init,
  step(before, event) {
    const { state, effects } = node.step(before, event);
    const learnsCommit = event.type === 'AppendEntries' && state.commitIndex > before.commitIndex;
    const commitIndex = learnsCommit ? event.leaderCommit : state.commitIndex;
    return { state: { ...state, commitIndex }, effects };
  },
});

for (const entriesPerMessage of [1, 8, 64]) {
  test(`a follower that commits beyond a batch of ${entriesPerMessage} is caught`, (t) => {
    const correct = nodeWith({ ...hosts['as-in-the-paper'], names: 'usual', entriesPerMessage });
    const faulty = adoptingLeaderCommit(correct);

    t.equal(findViolation(correct), undefined);
    t.equal(findViolation(faulty)?.property, commitIsInLog.name);
    t.end();
  });
}
