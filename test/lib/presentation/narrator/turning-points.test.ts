// What a test has found becomes a turning point of its run.

import test from 'tape';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { listTurningPoints } from '../../../../lib/presentation/narrator/turning-points.ts';
import { traceOf } from '../../../support.ts';

test('a violation that the verdict quotes is told once', (t) => {
  const { header, steps } = traceOf('03-voting', (run) => run.timeout('A'));
  const fact = { step: 1, says: 'A skips a term' };
  const violation = { property: 'Terms', paper: '§5.1', earlier: fact, later: fact };
  const says = 'In step 1, A skips a term. The cause is in start-election.';
  const findings = [{ step: 1, title: 'Found', says }];
  const trace = { steps, header: { ...header, violation, findings } };
  t.equal(listTurningPoints(trace, listTraceMoments(trace)).at(-1).says, says);
  t.end();
});
