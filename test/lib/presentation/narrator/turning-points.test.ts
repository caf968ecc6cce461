// A turning point is a step at which the story of a run stops, with a title and a text (`says`).
// A violation of a property becomes one, and so does a finding (a grader's remark on a step).

import test from 'tape';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { listTurningPoints } from '../../../../lib/presentation/narrator/turning-points.ts';
import { traceOf } from '../../../support.ts';

test('if a finding quotes the violation of its step, the turning point says it only once', (t) => {
  const { header, steps } = traceOf('03-voting', (run) => run.timeout('A'));
  const fact = { step: 1, says: 'A skips a term' };
  const violation = { property: 'Terms', paper: '§5.1', earlier: fact, later: fact };
  const finding = {
    step: 1,
    title: 'Found',
    says: 'In step 1, A skips a term. The cause is in start-election.',
  };
  const trace = { steps, header: { ...header, violation, findings: [finding] } };

  const turningPoint = listTurningPoints(trace, listTraceMoments(trace)).at(-1);

  t.equal(turningPoint.says, finding.says);
  t.end();
});
