// A leader that becomes the only voter gets no more replies. The run `requests-before-changes` must
// expose one that still waits for a reply before it answers a client.

import test from 'tape';
import { requestsBeforeChanges } from '../../../../lib/trials/liveness/requests-before-changes.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';

const problemOf = (node, abilities = { clients: true }) =>
  playTrial(requestsBeforeChanges, node, 0, [], abilities).problem;

/** Makes a leader look at its waiting reads only when it has another voter. */
const needingAFollower = (node) => ({
  ...node,
  step(before, event) {
    const result = node.step(before, event);
    if (result.state.configuration.flat().length > 1) return result;

    const { state, effects } = node.step({ ...before, reads: [] }, event);
    return { state: { ...state, reads: [...before.reads, ...state.reads] }, effects };
  },
});

for (const changes of ['single', 'joint']) {
  test(`with ${changes} changes, a read that is forgotten by the last voter is noticed`, (t) => {
    const node = textbookNode(['sessions', 'membership'], { changes, reads: 'index' });

    t.equal(problemOf(node), undefined);
    // "… the voters change to B. No message is lost, but after 2200 ms, the leader B has not
    // answered the client Ann, who sent x?"
    t.match(problemOf(needingAFollower(node)), /voters change to .\. .* who sent x\?$/);
    t.end();
  });
}

test('a node without sessions gets only writes, and answers them', (t) => {
  t.equal(problemOf(textbookNode(['membership']), {}), undefined);
  t.end();
});
