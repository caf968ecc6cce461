// A results file is whole at every moment, also while a grader is still at work.

import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatGradescopeReport } from '../../../../lib/grader/report/gradescope.ts';
import { writeAtomically } from '../../../../lib/trace/files.ts';
import type { UnscoredResult } from '../../../../lib/grader/report/manifest.ts';
import { validatePointsManifest, assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

test('results written after each test are whole each time, and what has not run is missing', (t) => {
  const manifest = validatePointsManifest({ '03-voting': { a: 1, b: 2, c: 3 } }, 'points.json');
  const result = (id: string): UnscoredResult => ({
    id,
    name: id,
    chapter: '03-voting',
    status: 'passed',
    verdict: 'as recorded',
    details: '',
    milliseconds: 1,
  });
  const folder = createFolderWith({});
  const file = join(folder, 'results.json');
  const results: UnscoredResult[] = [];
  const scores = ['', '03-voting/a', '03-voting/b', '03-voting/c'].map((id) => {
    if (id !== '') results.push(result(id));
    const tests = assignPoints(manifest, ['03-voting'], results);
    writeAtomically(file, formatGradescopeReport({ submission: 'ada', tests }));
    const read: unknown = JSON.parse(readFileSync(file, 'utf8'));
    return typeof read === 'object' && read !== null && 'score' in read ? read.score : undefined;
  });
  t.deepEqual(scores, [0, 1, 3, 6]);
  t.deepEqual(readdirSync(folder), ['results.json'], 'nothing else is left behind');
  t.end();
});

test('a file that cannot be written is left as it was, and nothing is left beside it', (t) => {
  const folder = createFolderWith({});
  mkdirSync(join(folder, 'taken'));
  t.throws(() => writeAtomically(join(folder, 'taken'), 'text'));
  t.throws(() => writeAtomically(join(folder, 'no-such-folder', 'file'), 'text'), /ENOENT/);
  t.deepEqual(readdirSync(folder), ['taken']);
  t.end();
});
