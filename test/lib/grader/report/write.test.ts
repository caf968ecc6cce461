// `writeAtomically` replaces a file by way of a temporary one, so that a results file is complete
// at every moment, even while the grader is still at work.

import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatGradescopeReport } from '../../../../lib/grader/report/gradescope.ts';
import { writeAtomically } from '../../../../lib/trace/files.ts';
import type { UnscoredResult } from '../../../../lib/grader/report/report.ts';
import { validatePointsManifest, assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

const passingResult = (id: string): UnscoredResult => ({
  id,
  name: id,
  chapter: '03-voting',
  status: 'passed',
  verdict: 'as recorded',
  details: '',
  milliseconds: 1,
});

test('a results file that is rewritten after each test always has the score so far', (t) => {
  const manifest = validatePointsManifest({ '03-voting': { a: 1, b: 2, c: 3 } }, 'points.json');
  const results = ['03-voting/a', '03-voting/b', '03-voting/c'].map(passingResult);
  const folder = createFolderWith({});
  const file = join(folder, 'results.json');

  const scores = [];
  for (let finished = 0; finished <= results.length; finished++) {
    const tests = assignPoints(manifest, ['03-voting'], results.slice(0, finished));
    writeAtomically(file, formatGradescopeReport({ submission: 'ada', tests }));
    scores.push(JSON.parse(readFileSync(file, 'utf8')).score);
  }

  t.deepEqual(scores, [0, 1, 1 + 2, 1 + 2 + 3]);
  t.deepEqual(readdirSync(folder), ['results.json'], 'no temporary file is left behind');
  t.end();
});

test('a write onto a folder, or into a missing folder, throws and leaves nothing behind', (t) => {
  const folder = createFolderWith({});
  mkdirSync(join(folder, 'taken'));

  t.throws(() => writeAtomically(join(folder, 'taken'), 'text'));
  t.throws(() => writeAtomically(join(folder, 'no-such-folder', 'file'), 'text'), /ENOENT/);

  t.deepEqual(readdirSync(folder), ['taken']);
  t.end();
});
