// `stepsBack` puts a turning point (a step with a caption) on a step that is already over.

import test from 'tape';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { Run } from '../../../lib/cluster/run.ts';
import { chapterNamed } from '../../support.ts';

/** A times out in step 1, and its heartbeats arrive in steps 2 and 3. */
function playThreeSteps() {
  const run = new Run(chapterNamed('01-roles').node, { nodes: ['A', 'B', 'C'] });
  run.timeout('A');
  run.turningPoint('A leads', 'It timed out first.');
  run.deliverAll();
  return run;
}

test('one step back from step 3 names step 2', (t) => {
  const run = playThreeSteps();

  stepsBack(run, 1).mainPoint('B follows', 'It has heard from A.');

  const { step, title, main } = run.turningPoints[1];
  t.deepEqual({ step, title, main }, { step: 2, title: 'B follows', main: true });
  t.end();
});

test('in a run that is shorter than its script expects, the points stay in order', (t) => {
  const run = playThreeSteps();

  stepsBack(run, 7).turningPoint('B follows', 'It has heard from A.');

  t.deepEqual(
    run.turningPoints.map(({ step }) => step),
    [1, 2],
  );
  t.end();
});
