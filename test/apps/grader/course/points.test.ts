// What each test is worth. A points.json, ours or a course's, lists the points for each assignment,
// which is either a chapter or a list of features. `resolveAssignmentPoints` fills in the rest.

import test from 'tape';
import {
  readDefaultPoints,
  pointsFile,
  generatePointsFiles,
  resolveAssignmentPoints,
} from '../../../../apps/grader/course/points.ts';
import { validatePointsManifest } from '../../../../lib/grader/report/manifest.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { assignment } from '../../../lib/grader/made-up.ts';

/** A made-up chapter with five built-in tests: idea, second, third, paper, and safety. */
const chapter = assignment;

/** A list of features with the same tests. `standsIn` marks an assignment that is no chapter. */
const features = { ...chapter, name: 'figure-2+prevote', standsIn: chapter };

const allZero = { idea: 0, second: 0, third: 0, paper: 0, safety: 0 };

/** By default, a test is worth 5 points, and safety as much as all the others together. */
const defaults = { idea: 5, second: 5, third: 5, paper: 5, safety: 20 };

/** Resolves the contents of a points.json for one assignment, and returns them in the same form. */
function resolvePoints(graded, file) {
  const { chapters } = resolveAssignmentPoints(
    [graded],
    validatePointsManifest(file, 'points.json'),
  );
  const entries = [...chapters].map(([name, tests]) => [name, Object.fromEntries(tests)]);
  return Object.fromEntries(entries);
}

/** The entry of an assignment that is not being graded. It must always stay as it is. */
const otherEntry = { other: { goal: 1 } };

test('the points that a course lists stay as written, and unlisted tests are worth 0', (t) => {
  const cases = [
    { about: 'every test is listed', graded: chapter, written: defaults, expected: defaults },
    {
      about: 'only one test is listed',
      graded: chapter,
      written: { second: 2.5 },
      expected: { ...allZero, second: 2.5 },
    },
    {
      about: 'the course has a test of its own',
      graded: chapter,
      written: { ...defaults, own: 3 },
      expected: { ...defaults, own: 3 },
    },
    {
      about: 'only one test is listed for features',
      graded: features,
      written: { safety: 7 },
      expected: { ...allZero, safety: 7 },
    },
  ];

  for (const { about, graded, written, expected } of cases) {
    const resolved = resolvePoints(graded, { ...otherEntry, [graded.name]: written });

    t.deepEqual(resolved, { ...otherEntry, [graded.name]: expected }, about);
  }
  t.end();
});

test('without an entry, features and chapters get the default points', (t) => {
  t.deepEqual(resolvePoints(features, otherEntry), { ...otherEntry, [features.name]: defaults });
  t.deepEqual(resolvePoints(chapter, otherEntry), { ...otherEntry, [chapter.name]: defaults });
  t.end();
});

test('without a course, the points are those of chapters/points.json', (t) => {
  t.deepEqual(resolveAssignmentPoints([]).chapters, readDefaultPoints().chapters);
  t.end();
});

test('generating chapters/points.json again changes no points', (t) => {
  const generated = generatePointsFiles().get(pointsFile);

  t.deepEqual(JSON.parse(generated), JSON.parse(readPackageFile(pointsFile)));
  t.end();
});
