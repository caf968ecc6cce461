// What the trial of handing over under load asks of members of the family.

import test from 'tape';
import { transferUnderLoad } from '../../../lib/trials/liveness/transfers.ts';
import { playTrial } from '../../../lib/trials/trial.ts';
import { designOf } from './design.ts';
import { nodeWith } from './node.ts';
import { longTest } from '../../tiers.ts';

const harmOf = (node) => playTrial(transferUnderLoad, node, 0, [], { transfers: true }).harm;

longTest(
  'a leader may give up on a target that cannot catch up within an election timeout',
  (t) => {
    for (const seed of [518, 530, 556])
      t.equal(harmOf(nodeWith(designOf(seed))), undefined, `${seed}`);
    t.end();
  },
);

test('such a leader still has to stop taking commands, and to hand over when it is asked again', (t) => {
  const { init, step } = nodeWith(designOf(530));
  const silent = (state, event) =>
    event.type === 'TimeoutNow' ? { state, effects: [] } : step(state, event);
  const busy = nodeWith({ ...designOf(530), duringTransfer: 'appended' });
  for (const node of [{ init, step: silent }, busy])
    t.equal(harmOf(node), 'A busy leader cannot transfer leadership.');
  t.end();
});
