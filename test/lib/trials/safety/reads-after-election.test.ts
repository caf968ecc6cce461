// In the grader's script `readsAfterElection`, a heartbeat is delayed until after an election, and
// then clients read. It must reliably catch a reelected leader that takes a reply about a round of
// heartbeats from its earlier term as the confirmation of a read.

import test from 'tape';
import { readsAreConfirmed } from '../../../../lib/checks/properties/read.ts';
import { readsAfterElection } from '../../../../lib/trials/safety/reads-after-election.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';

test('a leader that confirms a read by a round of an older term is caught with ten seeds', (t) => {
  const { node } = bugs.find(({ name }) => name === 'round-of-an-older-term');

  for (let count = 0; count < 10; count++) {
    // With a multiple of `runs` as its seed, the script always elects the same leader twice.
    const seed = count * readsAfterElection.runs;

    const { run } = playTrial(readsAfterElection, node, seed, [readsAreConfirmed], {});

    t.ok(run.violation, `seed ${seed}`);
  }
  t.end();
});
