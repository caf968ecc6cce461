// Tests the check that a node starts its election once a majority has granted it a pre-vote.
// A node that grants a rival's pre-vote may give up its own round, and is then excused.

import test from 'tape';
import { preVoteMajoritiesCampaign } from '../../../../lib/checks/requirements/majorities.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import raft from '../../../../traces/07-prevote/raft.ts';

/**
 * Chapter 7's node, except that it forgets the pre-votes that it has collected, including its own,
 * when a rival asks. It does so whatever it answers, and its role stays the same.
 */
const yielding = {
  init: raft.init,
  step(before, event) {
    const { state, effects } = raft.step(before, event);
    return { state: event.type === 'PreVote' ? { ...state, preVotesGranted: [] } : state, effects };
  },
};

/**
 * A asks for pre-votes, answers its rival C, and then gets B's yes. With A's own pre-vote, that
 * would be a majority. C's log is empty, so A says yes to C only if `logOfA` is empty, too.
 */
function runWithRival(logOfA) {
  const run = new Run(yielding, {
    nodes: ['A', 'B', 'C'],
    start: { A: { currentTerm: 1, log: logOfA }, B: { currentTerm: 1 }, C: { currentTerm: 1 } },
    properties: [preVoteMajoritiesCampaign],
  });

  run.timeout('A');
  run.timeout('C');
  run.deliver('PreVote', 'C', 'A');
  run.deliver('PreVote', 'A', 'B');
  run.deliver('PreVoteReply', 'B', 'A');
  return run;
}

test('a node that has said yes to a rival need not start an election with its own majority', (t) => {
  const run = runWithRival([]);

  t.equal(run.stateOf('A').currentTerm, 1, 'A starts no election');
  t.equal(run.violation, undefined);
  t.end();
});

test('a node that has refused its rival must still start its election', (t) => {
  const run = runWithRival([{ term: 1, command: 'x=1' }]);

  t.equal(run.violation?.property, preVoteMajoritiesCampaign.name);
  t.end();
});
