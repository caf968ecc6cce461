// The check of the election restriction (§5.4.1) forbids a vote for a candidate whose log is behind
// the voter's. It must still allow a voter to repeat a vote that it granted before its log grew.

import test from 'tape';
import { electionRestriction } from '../../../../lib/checks/properties/rpc-handling.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { figure2With, repeatsVote } from '../../../bugs/plain.ts';

/**
 * A and C are candidates in term 1, and two copies of A's request are on their way to B. The nodes
 * say yes to the candidate in their votedFor without comparing logs again (`repeatsVote`).
 */
function startRivalry() {
  const run = new Run(figure2With(repeatsVote), {
    nodes: ['A', 'B', 'C', 'D', 'E'],
    properties: [electionRestriction],
  });
  run.timeout('A');
  run.timeout('C');
  run.duplicate('RequestVote', 'A', 'B');
  return run;
}

/** C wins term 1 and gives B an entry that A lacks. Returns B's second reply to A. */
function askAgainAfterLogGrows(run) {
  run.settle('C', 'D', 'E');
  run.request('C', 'x=1');
  run.settle('B', 'C');
  return run.deliver('RequestVote', 'A', 'B').sent[0].message;
}

test('a voter may repeat its vote after its log has grown', (t) => {
  const run = startRivalry();
  run.deliver('RequestVote', 'A', 'B');

  const reply = askAgainAfterLogGrows(run);

  t.equal(run.stateOf('B').log.length, 1, 'B is ahead of A');
  t.equal(reply.voteGranted, true);
  t.equal(run.violation, undefined);
  t.end();
});

test('a voter may repeat a vote whose first reply was lost in a crash', (t) => {
  const run = startRivalry();
  // B writes the new term, and then its vote.
  run.crashAfter(2);
  const { sent } = run.deliver('RequestVote', 'A', 'B');
  run.restart('B');

  const reply = askAgainAfterLogGrows(run);

  t.deepEqual(sent, [], 'the first reply is never sent');
  t.equal(run.stateOf('B').log.length, 1, 'B is ahead of A');
  t.equal(reply.voteGranted, true);
  t.equal(run.violation, undefined);
  t.end();
});
