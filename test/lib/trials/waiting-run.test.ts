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

test('runFor warns once of a fault that does not exist, and runs anyway', (t) => {
  const takeWarnings = t.capture(console, 'warn');
  const run = startRun();

  run.runFor(1000, { loss: 1 });
  run.runFor(1000, { loss: 1 });

  const warnings = takeWarnings().map(({ args }) => args[0]);
  t.equal(warnings.length, 1);
  t.match(
    warnings[0],
    /^runFor\(\) ignores the unknown option 'loss'\. The valid options are drop, /,
  );
  t.equal(run.leaders().length, 1, 'the run went on, and elected a leader');
  t.end();
});
