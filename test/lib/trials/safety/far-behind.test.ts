// A follower that is far behind exposes a commitIndex beyond its log, whatever the batch size.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { commitIsInLog } from '../../../../lib/checks/properties/follower.ts';
import { farBehind } from '../../../../lib/trials/safety/far-behind.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';

const { rubric } = assignmentNamed('capstone-replicate');

const violationOf = (node) =>
  playTrial(farBehind, node, 0, [commitIsInLog], rubric.abilities).run.violation;

/** The same node, but it takes all of leaderCommit from a request that it accepts. */
const withoutMinimum = (node) => ({
  init: node.init,
  step(before, event) {
    const { state, effects } = node.step(before, event);
    const learns = event.type === 'AppendEntries' && state.commitIndex > before.commitIndex;
    const commitIndex = learns ? event.leaderCommit : state.commitIndex;
    return { state: { ...state, commitIndex }, effects };
  },
});

for (const entriesPerMessage of [1, 8, 64]) {
  test(`a follower must not commit beyond a batch of ${entriesPerMessage}`, (t) => {
    const node = nodeWith({ ...hosts['as-in-the-paper'], names: 'usual', entriesPerMessage });
    t.equal(violationOf(node), undefined);
    t.equal(violationOf(withoutMinimum(node))?.property, commitIsInLog.name);
    t.end();
  });
}
