// A caption may sum up several steps: a turning point (a step with a title) those before it, and
// the note on a prologue (a stretch of setup) those after it.

import test from 'tape';
import {
  describeCaptionSteps,
  findCaptionSteps,
} from '../../../../lib/presentation/narrator/caption-steps.ts';
import { runNamed } from '../../../support.ts';

test('in a split vote, the captions that cover several steps say how many', (t) => {
  const { trace } = runNamed('03-voting', 'split-vote');

  // The turning points are at steps 1 and 27, and a prologue with a note runs from 10 to 27.
  const remarks = [1, 2, 10, 11, 27].map((step) => {
    const steps = findCaptionSteps(trace, trace.header.turningPoints, step);
    return steps && describeCaptionSteps(steps, step);
  });

  t.deepEqual(remarks, [
    undefined,
    undefined,
    '(Sums up this step and the next 17.)',
    undefined,
    '(Sums up the last 26 steps.)',
  ]);
  t.end();
});
