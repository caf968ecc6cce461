// Who gets a row in a platform's gradebook. Nothing is graded here.

import { join } from 'node:path';
import test from 'tape';
import { preparePlatformExports } from '../../../../apps/grader/gradebook/platform-exports.ts';
import { createFolderWith } from '../handed-in.ts';

const line = (name, id, points) => [
  { student: { name, id, platform: 'canvas' } },
  { name, points, maxPoints: 20 },
];

test('only a student with exactly one submission, which has points, gets a row', async (t) => {
  const out = createFolderWith({});
  const { files, advice } = await preparePlatformExports(
    [line('doe', '1', 20), line('doe', '1', 5), line('poe', '2', null), line('roe', '3', 0)],
    out,
    'Week 1',
  );
  const rows = files.get(join(out, 'canvas.csv')).split('\r\n');
  t.deepEqual(rows.slice(2), ['"roe",3,"",0', '']);
  t.match(
    advice,
    /not included in the files to upload: doe, doe, poe\. .* in Canvas, under Grades/,
  );
});
