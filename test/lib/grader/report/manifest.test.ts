// The points of each test, and which tests must have run.

import test from 'tape';
import type { UnscoredResult } from '../../../../lib/grader/report/manifest.ts';
import {
  formatTestName,
  validatePointsManifest,
  assignPoints,
} from '../../../../lib/grader/report/manifest.ts';

const text = `{
  "03-voting": { "one-vote-a-term": 2, "clean-election": 0.5 },
  "04-replication": { "first-entry": 3 }
}`;
const manifest = validatePointsManifest(JSON.parse(text), 'points.json');

const result = (id: string, status: UnscoredResult['status'] = 'passed'): UnscoredResult => ({
  id,
  name: formatTestName(id),
  chapter: id.split('/')[0] ?? '',
  status,
  verdict: 'as recorded',
  details: '',
  milliseconds: 3,
});

test('a manifest keeps the order of its chapters and tests', (t) => {
  t.deepEqual(
    [...manifest.chapters].map(([chapter, tests]) => [chapter, ...tests]),
    [
      ['03-voting', ['one-vote-a-term', 2], ['clean-election', 0.5]],
      ['04-replication', ['first-entry', 3]],
    ],
  );
  t.end();
});

test('a manifest with a mistake says where it is', (t) => {
  const reading = (wrong: string) => () => validatePointsManifest(JSON.parse(wrong), 'points.json');
  t.throws(reading('[]'), /^Error: points\.json: /);
  for (const worth of ['"2"', '-1', 'null']) {
    const message = `points.json: expected a number of points for 03-voting/a, but got ${worth}`;
    t.throws(reading(`{ "03-voting": { "a": ${worth} } }`), new RegExp(message));
  }
  t.end();
});

test('results get the order and the points of the manifest; a failure gets none', (t) => {
  const settled = assignPoints(
    manifest,
    ['04-replication', '03-voting'],
    [
      result('04-replication/first-entry', 'failed'),
      result('03-voting/clean-election'),
      result('03-voting/one-vote-a-term'),
    ],
  );
  t.deepEqual(
    settled.map(({ id, status, points, maxPoints }) => [id, status, points, maxPoints]),
    [
      ['03-voting/one-vote-a-term', 'passed', 2, 2],
      ['03-voting/clean-election', 'passed', 0.5, 0.5],
      ['04-replication/first-entry', 'failed', 0, 3],
    ],
  );
  t.end();
});

test('a listed test without a result is missing and gets no points', (t) => {
  t.deepEqual(assignPoints(manifest, ['03-voting'], [result('03-voting/clean-election')])[0], {
    id: '03-voting/one-vote-a-term',
    name: 'Voting: one vote a term',
    chapter: '03-voting',
    status: 'missing',
    points: 0,
    maxPoints: 2,
    verdict: 'never ran',
    details: '',
    milliseconds: 0,
  });
  t.equal(
    assignPoints(manifest, ['03-voting'], []).length,
    2,
    'only of the chapters that were asked for',
  );
  t.end();
});

test('what the manifest does not list, or has twice, is an error', (t) => {
  const settling = (chapters: string[], results: UnscoredResult[]) => () =>
    assignPoints(manifest, chapters, results);
  t.throws(
    settling(['03-voting'], [result('03-voting/renamed')]),
    /^Error: The file points\.json has no entry for 03-voting\/renamed$/,
  );
  t.throws(settling(['03-voting'], [result('04-replication/first-entry')]), /first-entry/);
  t.throws(settling(['08-snapshots'], []), /08-snapshots/);
  const twice = result('03-voting/one-vote-a-term');
  t.throws(settling(['03-voting'], [twice, twice]), /one result for each test/);
  t.end();
});

test('a test earns its share of the points, rounded down to a hundredth', (t) => {
  for (const [worth, status, share, points] of [
    [0, 'passed', undefined, 0],
    [0.125, 'passed', undefined, 0.125],
    [3, 'passed', 0.5, 1.5],
    [2, 'passed', 1 / 3, 0.66],
    [3, 'passed', 0, 0],
    [3, 'failed', 0.5, 1.5],
    [3, 'failed', undefined, 0],
  ]) {
    const written = validatePointsManifest({ a: { b: worth } }, 'points.json');
    const [settled] = assignPoints(written, ['a'], [{ ...result('a/b', status), share }]);
    t.deepEqual([settled.points, settled.maxPoints], [points, worth]);
  }
  t.end();
});

test('a share of the points is rounded down to a hundredth, and loses no more than that', (t) => {
  const pointsFor = (share: number, worth: number) =>
    assignPoints(
      validatePointsManifest({ a: { b: worth } }, 'points.json'),
      ['a'],
      [{ ...result('a/b'), share }],
    )[0].points;
  t.deepEqual(
    [pointsFor(1 - 4 / 5, 5), pointsFor(1 - 9 / 10, 3), pointsFor(1 - 1 / 3, 1)],
    [1, 0.3, 0.66],
  );
  t.end();
});
