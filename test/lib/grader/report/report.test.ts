// The score of a report, the failure to look at first, and what a student sees of a hidden test.

import test from 'tape';
import {
  redactHiddenTests,
  findMainFailureInReport,
  listTimeLimitNotes,
  formatScore,
  computeScore,
} from '../../../../lib/grader/report/report.ts';
import { resultOf } from '../made-up.ts';

test('points add up to a thousandth, without the errors of floating point', (t) => {
  for (const [each, points, maxPoints] of [
    [[], 0, 0],
    [[2, 0, 3], 5, 15],
    [[0.1, 0.2], 0.3, 10],
    [[0.125, 1.0004], 1.125, 10],
  ]) {
    const tests = each.map((earned) => resultOf('a/b', { points: earned, maxPoints: 5 }));
    t.deepEqual(computeScore(tests), { points, maxPoints });
    t.deepEqual(formatScore(tests).match(/[\d.]+/g), [`${points}`, `${maxPoints}`]);
  }
  t.end();
});

const kinds = {
  passed: { details: 'What it covers.' },
  failed: { status: 'failed' },
  main: { status: 'failed', isMain: true },
  blamed: { status: 'failed', finding: { rule: 'grant-vote' } },
  missing: { status: 'missing' },
  excused: { status: 'missing', details: 'Why it never ran.' },
};

/** `a/failed b/passed` has a failed test in chapter a, and a passed one in b. */
const reportOf = (ids: string) => ({
  submission: 'ada',
  tests: ids.split(' ').map((id) => resultOf(id, kinds[id.split('/')[1]])),
});

test('an explained failure comes first, then any other, and then a test that says why it never ran', (t) => {
  for (const [ids, first, mainChapter] of [
    ['a/passed a/missing', undefined],
    ['a/passed a/missing a/excused', 'a/excused'],
    ['a/excused a/failed b/failed', 'a/failed'],
    ['a/failed b/main', 'b/main'],
    ['a/failed b/blamed', 'b/blamed'],
    ['a/main b/failed', 'b/failed', 'b'],
    ['a/failed b/passed', 'a/failed', 'b'],
  ])
    t.equal(findMainFailureInReport({ ...reportOf(ids), mainChapter })?.id, first, ids);
  t.end();
});

test('a report says that the clock decided if it did so for any test', (t) => {
  const [quick, slow] = [resultOf('a/quick'), resultOf('a/slow', { wasTooSlow: true })];
  t.deepEqual(
    [listTimeLimitNotes([quick]).length, listTimeLimitNotes([quick, slow]).length],
    [0, 1],
  );
  t.end();
});

test('a student sees the points of a hidden test, and nothing that gives it away', (t) => {
  const secrets = { name: 'secret', details: 'secret', trace: 'secret', visibility: 'hidden' };
  const tests = [
    resultOf('a/open', { status: 'failed' }),
    resultOf('a/secret-1', { ...secrets, status: 'failed', verdict: 'secret', maxPoints: 3 }),
    resultOf('a/secret-2', { ...secrets, verdict: 'fine', points: 2, maxPoints: 2 }),
  ];
  const seen = redactHiddenTests({ submission: 'ada', tests });
  const scores = (some) => some.map((it) => [it.chapter, it.status, it.points, it.maxPoints]);
  t.deepEqual(scores(seen.tests), scores(tests));
  t.deepEqual([seen.submission, seen.tests[0], seen.tests[2].verdict], ['ada', tests[0], 'fine']);
  t.doesNotMatch(JSON.stringify(seen), /secret/);
  for (const number of [1, 2]) {
    const { id, name, details } = seen.tests[number];
    t.ok(id.endsWith(`${number}`) && name.endsWith(` ${number}`), 'they are numbered');
    t.equal(details, '');
  }
  t.end();
});
