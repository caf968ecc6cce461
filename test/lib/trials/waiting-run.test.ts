// WaitingRun is the simulated cluster that the public API offers to a user's tests. It points out
// arguments that would otherwise silently do nothing.

import test from 'tape';
import { WaitingRun } from '../../../lib/trials/drivers/waiting-run.ts';
import figure2 from '../../plain/figure-2.ts';

const startRun = () => new WaitingRun(figure2, { nodes: ['A', 'B', 'C'], seed: 1 });

test('settle refuses an array of nodes, and shows how to pass them', (t) => {
  t.throws(() => startRun().settle(['A', 'B']), /as in `settle\('A', 'B'\)`/);
  t.end();
});

test('an unknown option is an error that lists the options', (t) => {
  const run = startRun();

  t.throws(() => run.runFor(1000, { loss: 1 }), /no option 'loss'\. Its options are drop, /);
  t.throws(() => run.request('A', { command: 'x=1', clinet: 'c' }), /no option 'clinet'/);
  t.throws(() => new WaitingRun(figure2, { nodes: ['A'], sead: 1 }), /no option 'sead'/);
  t.equal(run.steps, 0);
  t.end();
});
