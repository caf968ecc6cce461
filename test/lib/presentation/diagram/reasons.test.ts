// A diagram's caption explains a step that leaves a node's role, term, and log unchanged. A vote
// in the node's current term is such a step.

import test from 'tape';
import { describeIdleStep } from '../../../../lib/presentation/diagram/reasons.ts';

/** Explains a step in which C grants A's request, after having voted for `earlierVote`. */
function describeVoteForA(earlierVote) {
  const before = { id: 'C', role: 'follower', currentTerm: 1, votedFor: earlierVote };
  const reply = { type: 'RequestVoteReply', from: 'C', to: 'A', term: 1, voteGranted: true };
  const step = {
    act: { type: 'deliver' },
    event: { type: 'RequestVote', from: 'A', to: 'C', term: 1 },
    effects: [{ type: 'send', message: reply }],
  };
  return describeIdleStep(step, before, { ...before, votedFor: 'A' });
}

test('a node votes "again" only if it has already voted for the same candidate', (t) => {
  t.equal(describeVoteForA('A'), 'C votes for A again.');

  // With an empty explanation, the diagram uses the general narration of the step.
  t.equal(describeVoteForA('B'), '', 'a second vote, for another candidate');
  t.equal(describeVoteForA(null), '', 'a first vote, or one by a node that forgets its votes');
  t.end();
});
