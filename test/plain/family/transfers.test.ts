// The trial (a graded run with a deadline) transferUnderLoad asks a leader to hand over while
// a client keeps writing. It must allow a leader to give up on a lagging target, without letting
// faulty leaders pass. The nodes are correct designs that `designOf` draws from a seed.

import test from 'tape';
import { transferUnderLoad } from '../../../lib/trials/liveness/transfers.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { designOf } from './design.ts';
import { nodeWith } from './node.ts';
import { longTest } from '../../tiers.ts';

/** Plays the trial. Returns the sentence that says what went wrong, or undefined if it passes. */
function findHarm(node) {
  const runSeed = 0; // Only even seeds play the transfer during writes.
  return playTrial(transferUnderLoad, node, runSeed, [], { transfers: true }).harm;
}

const transferFails = 'A busy leader cannot transfer leadership.';

longTest(
  'a leader may give up on a target that cannot catch up within an election timeout',
  (t) => {
    const seedsOfDesignsThatGiveUp = [518, 530, 556];

    for (const seed of seedsOfDesignsThatGiveUp) {
      t.equal(findHarm(nodeWith(designOf(seed))), undefined, `design ${seed}`);
    }
    t.end();
  },
);

test('a design that may give up still fails if its target never takes over', (t) => {
  // TimeoutNow is the message with which the leader tells the target to start an election.
  const { init, step } = nodeWith(designOf(530));
  const stepIgnoringTimeoutNow = (state, event) =>
    event.type === 'TimeoutNow' ? { state, effects: [] } : step(state, event);

  t.equal(findHarm({ init, step: stepIgnoringTimeoutNow }), transferFails);
  t.end();
});

test('a design that may give up still fails if it appends commands during the transfer', (t) => {
  const node = nodeWith({ ...designOf(530), duringTransfer: 'appended' });

  t.equal(findHarm(node), transferFails);
  t.end();
});
