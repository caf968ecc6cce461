// Queries on the report about a submission: its score, its main failure (the one to look at first),
// and what a student sees of a test that the course hides. `resultOf` makes up a test's result,
// which passes unless it is told otherwise.

import test from 'tape';
import {
  redactHiddenTests,
  findMainFailureInReport,
  formatScore,
  computeScore,
} from '../../../../lib/grader/report/report.ts';
import { resultOf } from '../made-up.ts';

test('the sum of the points is rounded to a thousandth', (t) => {
  // `earned` has the points of each test. Every test is worth 5.
  const cases = [
    { earned: [], points: 0, maxPoints: 0 },
    { earned: [2, 0, 3], points: 5, maxPoints: 15 },
    // In floating point, this sum is 0.30000000000000004.
    { earned: [0.1, 0.2], points: 0.3, maxPoints: 10 },
    { earned: [0.125, 1.0004], points: 1.125, maxPoints: 10 },
  ];

  for (const { earned, points, maxPoints } of cases) {
    const tests = earned.map((each) => resultOf('a/b', { points: each, maxPoints: 5 }));

    t.deepEqual(computeScore(tests), { points, maxPoints });
    // "0.3 of 10 points"
    t.deepEqual(formatScore(tests).match(/[\d.]+/g), [`${points}`, `${maxPoints}`]);
  }
  t.end();
});

const fieldsByKind = {
  passed: { details: 'What it covers.' },
  failed: { status: 'failed' },
  // These two are the failures that the grader has diagnosed.
  main: { status: 'failed', isMain: true },
  blamed: { status: 'failed', finding: { rule: 'grant-vote' } },
  missing: { status: 'missing' },
  excused: { status: 'missing', details: 'Why it never ran.' },
};

/** Each ID is `<chapter>/<kind>`, so `a/failed` is a failed test in chapter a. */
function findMainFailureId(ids, mainChapter?) {
  const tests = ids.map((id) => resultOf(id, fieldsByKind[id.split('/')[1]]));
  return findMainFailureInReport({ submission: 'ada', tests, mainChapter })?.id;
}

test('if no test failed, the main failure is a test that says why it never ran, if any', (t) => {
  t.equal(findMainFailureId(['a/passed', 'a/missing']), undefined);
  t.equal(findMainFailureId(['a/passed', 'a/missing', 'a/excused']), 'a/excused');
  t.end();
});

test('the main failure is the first failed test, unless a later one was diagnosed', (t) => {
  t.equal(findMainFailureId(['a/excused', 'a/failed', 'b/failed']), 'a/failed');
  t.equal(findMainFailureId(['a/failed', 'b/main']), 'b/main');
  t.equal(findMainFailureId(['a/failed', 'b/blamed']), 'b/blamed');
  t.end();
});

test("the main failure comes from the report's main chapter, if that has a failure", (t) => {
  const mainChapter = 'b';

  t.equal(findMainFailureId(['a/main', 'b/failed'], mainChapter), 'b/failed');
  t.equal(findMainFailureId(['a/failed', 'b/passed'], mainChapter), 'a/failed');
  t.end();
});

test('a student sees the points of a hidden test, and nothing that gives it away', (t) => {
  const hidden = { name: 'secret', details: 'secret', trace: 'secret', visibility: 'hidden' };
  const openTest = resultOf('a/open', { status: 'failed' });
  const tests = [
    openTest,
    resultOf('a/secret-1', { ...hidden, status: 'failed', verdict: 'secret', maxPoints: 3 }),
    resultOf('a/secret-2', { ...hidden, verdict: 'fine', points: 2, maxPoints: 2 }),
  ];

  const redacted = redactHiddenTests({ submission: 'ada', tests });

  const scoreOf = ({ chapter, status, points, maxPoints }) => [chapter, status, points, maxPoints];
  t.deepEqual(redacted.tests.map(scoreOf), tests.map(scoreOf));
  t.deepEqual(
    [redacted.submission, redacted.tests[0], redacted.tests[2].verdict],
    ['ada', openTest, 'fine'],
    "the submission's name, the open test, and the verdict of a hidden pass are unchanged",
  );
  t.doesNotMatch(JSON.stringify(redacted), /secret/);
  for (const number of [1, 2]) {
    // The first hidden test has the ID "a/hidden-1" and the name "Hidden test 1".
    const { id, name, details } = redacted.tests[number];
    t.ok(id.endsWith(`${number}`) && name.endsWith(` ${number}`), 'hidden tests are numbered');
    t.equal(details, '');
  }
  t.end();
});
