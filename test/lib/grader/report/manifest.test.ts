// A manifest (points.json) lists the tests that must run in each chapter, and what each is worth.
// These tests read manifests, and use them to turn test results into points.

import test from 'tape';
import type { UnscoredResult } from '../../../../lib/grader/report/report.ts';
import {
  formatTestName,
  validatePointsManifest,
  assignPoints,
} from '../../../../lib/grader/report/manifest.ts';

const readManifest = (json) => validatePointsManifest(json, 'points.json');

const manifest = readManifest({
  '03-voting': { 'one-vote-a-term': 2, 'clean-election': 0.5 },
  '04-replication': { 'first-entry': 3 },
});

/** A result that has no points yet. The ID is `<chapter>/<test>`. */
const result = (id: string, status: UnscoredResult['status'] = 'passed'): UnscoredResult => ({
  id,
  name: formatTestName(id),
  chapter: id.split('/')[0],
  status,
  verdict: 'as recorded',
  details: '',
  milliseconds: 3,
});

test('a manifest that is not an object is refused, with the name of its file', (t) => {
  t.throws(() => readManifest([]), /^Error: points\.json: /);
  t.end();
});

test('points that are negative or not a number are refused, with the name of their test', (t) => {
  for (const worth of ['2', -1, null]) {
    const found = JSON.stringify(worth);
    const message = `points.json: expected a number of points for 03-voting/a, but got ${found}`;

    t.throws(() => readManifest({ '03-voting': { a: worth } }), new RegExp(message));
  }
  t.end();
});

test('results get the order and the points of the manifest, and a failure gets none', (t) => {
  const results = [
    result('04-replication/first-entry', 'failed'),
    result('03-voting/clean-election'),
    result('03-voting/one-vote-a-term'),
  ];

  const scored = assignPoints(manifest, ['04-replication', '03-voting'], results);

  t.deepEqual(
    scored.map(({ id, status, points, maxPoints }) => [id, status, points, maxPoints]),
    [
      ['03-voting/one-vote-a-term', 'passed', 2, 2],
      ['03-voting/clean-election', 'passed', 0.5, 0.5],
      ['04-replication/first-entry', 'failed', 0, 3],
    ],
  );
  t.end();
});

test('a listed test without a result is missing and gets no points', (t) => {
  const [missing] = assignPoints(manifest, ['03-voting'], [result('03-voting/clean-election')]);

  t.deepEqual(missing, {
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
  t.end();
});

test('the tests of a chapter that is not being graded are not reported as missing', (t) => {
  const scored = assignPoints(manifest, ['03-voting'], []);

  t.equal(scored.length, 2, 'only the two tests of chapter 3');
  t.end();
});

test('a test or chapter that is not listed, or not being graded, is an error', (t) => {
  t.throws(
    () => assignPoints(manifest, ['03-voting'], [result('03-voting/renamed')]),
    /^Error: The file points\.json has no entry for 03-voting\/renamed$/,
  );
  t.throws(
    () => assignPoints(manifest, ['03-voting'], [result('04-replication/first-entry')]),
    /has no entry for 04-replication\/first-entry/,
  );
  t.throws(() => assignPoints(manifest, ['08-snapshots'], []), /has no entry for 08-snapshots/);
  t.end();
});

test('two results for one test are an error', (t) => {
  const repeated = result('03-voting/one-vote-a-term');

  t.throws(
    () => assignPoints(manifest, ['03-voting'], [repeated, repeated]),
    /one result for each test/,
  );
  t.end();
});

test('a test earns all of its points if it passes, and otherwise none', (t) => {
  const cases = [
    { worth: 0, status: 'passed', earns: 0 },
    { worth: 0.125, status: 'passed', earns: 0.125 },
    { worth: 3, status: 'passed', earns: 3 },
    { worth: 3, status: 'failed', earns: 0 },
  ];

  for (const { worth, status, earns } of cases) {
    const oneTest = validatePointsManifest({ a: { b: worth } }, 'points.json');

    const [{ points, maxPoints }] = assignPoints(oneTest, ['a'], [result('a/b', status)]);

    t.deepEqual([points, maxPoints], [earns, worth]);
  }
  t.end();
});
