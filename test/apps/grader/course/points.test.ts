// What each test is worth, by our file, by a course's, and with a choice of features.

import test from 'tape';
import {
  readDefaultPoints,
  pointsFile,
  generatePointsFiles,
  resolveAssignmentPoints,
} from '../../../../apps/grader/course/points.ts';
import { validatePointsManifest } from '../../../../lib/grader/report/manifest.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { assignment as chapter } from '../../../lib/grader/made-up.ts';

const features = { ...chapter, name: 'figure-2+prevote', standsIn: chapter };
const nothing = { idea: 0, second: 0, third: 0, paper: 0, safety: 0 };
const usual = { idea: 5, second: 5, third: 5, paper: 5, safety: 20 };

test('points stay as a course has written them, and features have a default', (t) => {
  for (const [about, assignment, written, points] of [
    ['every test is listed', chapter, usual, usual],
    ['ours are left out', chapter, { second: 2.5 }, { ...nothing, second: 2.5 }],
    ["a course's own test", chapter, { ...usual, own: 3 }, { ...usual, own: 3 }],
    ['features', features, undefined, usual],
    ['features with an entry', features, { safety: 7 }, { ...nothing, safety: 7 }],
    ['a chapter has no default', chapter, undefined, undefined],
  ]) {
    const file = { other: { goal: 1 }, ...(written && { [assignment.name]: written }) };
    const { chapters } = resolveAssignmentPoints(
      [assignment],
      validatePointsManifest(file, 'points.json'),
    );
    const plain = [...chapters].map(([name, tests]) => [name, Object.fromEntries(tests)]);
    t.deepEqual(
      Object.fromEntries(plain),
      { ...file, ...(points && { [assignment.name]: points }) },
      about,
    );
  }
  t.end();
});

test('without a course, our file decides', (t) => {
  t.deepEqual(resolveAssignmentPoints([]).chapters, readDefaultPoints().chapters);
  t.end();
});

test('generating our file again changes no points', (t) => {
  t.deepEqual(
    JSON.parse(generatePointsFiles().get(pointsFile)),
    JSON.parse(readPackageFile(pointsFile)),
  );
  t.end();
});
