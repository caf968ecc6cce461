// The script `readsAtFollowers` must accept any correct way for a follower to handle a read.
// test/bugs/follower-reads.ts has the stale answers that it catches.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planSafetyRuns } from '../../../../lib/grader/judge/safety-runs.ts';
import { readsAtFollowers } from '../../../../lib/trials/safety/stale-reads.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { followerAnswers, followerRelays } from '../../../bugs/follower-reads.ts';

const clients = assignmentNamed('09-clients');

const findUnsafeRun = (node) =>
  computeVerdict(clients, node, 1, { plans: planSafetyRuns(clients) }).unsafe;

test("a follower may refuse a read, wait for its index, or pass on the leader's result", (t) => {
  t.equal(planSafetyRuns(clients).length, readsAtFollowers.runs);
  t.notOk(findUnsafeRun(clients.node), 'refuses');
  t.notOk(findUnsafeRun(followerAnswers), 'waits');
  t.notOk(findUnsafeRun(followerRelays), 'passes on');
  t.end();
});

test('a follower that misses its entries still gets the answer that it passes on', (t) => {
  const appliedAtAnswers = [];
  const step = (state, event) => {
    const result = followerRelays.step(state, event);
    if (event.type === 'GrantRead' && event.result === '2')
      appliedAtAnswers.push(state.lastApplied);
    return result;
  };

  playTrial(readsAtFollowers, { ...followerRelays, step }, 0, [], {});

  // Entry 1 is the no-op, entry 2 is x=1, and entry 3 is x=2. Two clients read.
  t.deepEqual(appliedAtAnswers, [2, 2]);
  t.end();
});
