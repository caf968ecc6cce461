// The run that went wrong, as a result shows it.

import test from 'tape';
import { writeRun } from '../../../apps/grader/write-run.ts';
import { record, scenarioOf } from '../../../lib/scenario/scenario.ts';
import { emptyFolder } from '../database/folders.ts';
import { chapterNamed } from '../../support.ts';

test('the diagram has the step that went wrong, even if it seems to change nothing', (t) => {
  const chapter = chapterNamed('03-voting');
  const { trace } = record(chapter, scenarioOf(chapter, 'split-vote'));
  const runs = { folder: emptyFolder(t) };
  // A candidate refuses another's request.
  const refusal = 4;
  const shows = (step?: number) =>
    writeRun(trace, runs, step).picture.includes(`data-step="${refusal}"`);
  t.deepEqual([shows(), shows(refusal)], [false, true]);
  t.end();
});
