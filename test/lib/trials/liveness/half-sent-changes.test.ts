// If only the follower that an entry removes has received that entry, it may be the only node that
// can win. The runs `half-sent-changes` must expose a follower that doesn't try.

import test from 'tape';
import { halfSentChanges } from '../../../../lib/trials/liveness/half-sent-changes.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { retiringEarly } from '../../../bugs/members.ts';
import { textbookNode } from '../../../plain/family/textbook.ts';

const seeds = [...Array(halfSentChanges.runs).keys()];

const listProblems = (node) =>
  seeds.flatMap((seed) => playTrial(halfSentChanges, node, seed, [], {}).problem ?? []);

const designs = {
  'single-server changes': textbookNode(['membership'], {
    changes: 'single',
    informsRemoved: true,
  }),
  'joint consensus': textbookNode(['prevote', 'membership'], { informsRemoved: true }),
};

for (const [name, node] of Object.entries(designs)) {
  test(`with ${name}, only a follower that retires too early leaves the cluster without a leader`, (t) => {
    t.deepEqual(listProblems(node), []);
    t.deepEqual(listProblems(retiringEarly(node)), [
      'A crashes when only D has received the entry with the voters A B C. B, C, and D are up, but elect no leader in 6000 ms. ' +
        'A removed node must campaign until it knows that its removal is committed (thesis §4.2.2)',
    ]);
    t.end();
  });
}

test('a new voter must vote even before it has received the entry that adds it', (t) => {
  const node = designs['single-server changes'];
  const abstaining = {
    ...node,
    step(state, event) {
      const isVoter = state.configuration.flat().includes(state.id);
      const abstains = event.type === 'RequestVote' && !isVoter;
      return abstains ? { state, effects: [] } : node.step(state, event);
    },
  };

  t.deepEqual(listProblems(abstaining), [
    'A crashes when only B has received the entry with the voters A B C D. B, C, and D are up, but elect no leader in 6000 ms',
  ]);
  t.end();
});
