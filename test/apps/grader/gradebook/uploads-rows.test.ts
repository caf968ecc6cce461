// Which students get a row in canvas.csv, the gradebook that a teacher uploads to Canvas.

import { join } from 'node:path';
import test from 'tape';
import { preparePlatformExports } from '../../../../apps/grader/gradebook/platform-exports.ts';
import { createFolderWith } from '../handed-in.ts';
import { leftOutOfUpload, regex } from '../../../phrases.ts';

/** A gradebook entry is a pair: who handed in, and their result. */
const createEntry = ({ name, id, points }) => [
  { student: { name, id, platform: 'canvas' } },
  { name, points, maxPoints: 20 },
];

test('a student gets a row only if they have exactly one submission, and it has a grade', async (t) => {
  const out = createFolderWith({});
  const entries = [
    { name: 'doe', id: '1', points: 20 },
    { name: 'doe', id: '1', points: 5 },
    { name: 'poe', id: '2', points: null }, // This submission has no grade.
    { name: 'roe', id: '3', points: 0 },
  ].map(createEntry);

  const { files, advice } = await preparePlatformExports(entries, out, 'Week 1');

  // The first two lines are the header and the possible points.
  const studentLines = files.get(join(out, 'canvas.csv')).split('\r\n').slice(2);
  t.deepEqual(studentLines, ['"roe",3,"",0', '']);
  t.match(
    advice,
    regex`${leftOutOfUpload}: doe, doe, poe\..* enter their points by hand in Canvas, under Grades`,
  );
});
