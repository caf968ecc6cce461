// A node may have a reason to give up its round of pre-votes, and then a majority for that round obliges it to nothing.

import test from 'tape';
import { preVoteMajoritiesCampaign } from '../../../../lib/checks/requirements/majorities.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import raft from '../../../../traces/07-prevote/raft.ts';

/** This node forgets its own pre-vote when a rival asks, whatever it answers. Its role stays, so the check can't tell from that. */
const yielding = {
  init: raft.init,
  step(before, event) {
    const { state, effects } = raft.step(before, event);
    return { state: event.type === 'PreVote' ? { ...state, preVotesGranted: [] } : state, effects };
  },
};

/** A asks for pre-votes, answers its rival C, and then gets B's yes. With A's own pre-vote, that would be a majority. */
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
