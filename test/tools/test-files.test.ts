// tools/test-files.ts plans the work of `npm test`. A job is a test file, or one part of a slow
// file that is split in the nightly tier. A shard is the share of all jobs that one run takes, as
// with `--shard 2/4`. No job may get lost, and slow files must start first.

import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import {
  inShard,
  jobsFor,
  longestFiles,
  nightlyParts,
  parseShard,
} from '../../tools/test-files.ts';

const quickFile = 'test/a.test.ts';
/** The book is the chapters and the myths. */
const quickBookFile = 'test/chapters/myths/b.test.ts';
const longFile = 'test/c.long.ts';
const splitFiles = Object.keys(nightlyParts);
const files = [quickFile, quickBookFile, longFile, ...splitFiles, ...longestFiles];

/** The files in the order in which their first jobs start. */
const listInStartOrder = (someFiles, tier) => [
  ...new Set(jobsFor(someFiles, tier).map(({ file }) => file)),
];

test('each job is in exactly one shard', (t) => {
  const jobs = jobsFor(files, 'nightly');

  const dealt = [1, 2, 3].flatMap((number) => inShard(jobs, { number, count: 3 }));

  t.deepEqual(
    [dealt.length, new Set(dealt).size],
    [jobs.length, jobs.length],
    'the shards have as many jobs as there are, and as many different ones',
  );
  t.end();
});

test('in the nightly tier, slower files start earlier', (t) => {
  const order = listInStartOrder(files, 'nightly');

  t.deepEqual(order, [...longestFiles, ...splitFiles, longFile, quickFile, quickBookFile]);
  t.end();
});

test("in the quick tier, the book's files start first", (t) => {
  const order = listInStartOrder([quickFile, quickBookFile], 'test');

  t.deepEqual(order, [quickBookFile, quickFile]);
  t.end();
});

test('in the long tier, each file is a single job', (t) => {
  t.equal(jobsFor(files, 'long').length, files.length);
  t.end();
});

test('in the nightly tier, a split file has a job for each part, and picks its cases by part', (t) => {
  for (const file of splitFiles) {
    t.equal(jobsFor([file], 'nightly').length, nightlyParts[file]);
    // Without this call, every part would run all cases.
    t.match(readPackageFile(file), /inThisPart\(/, file);
  }
  t.end();
});

test('2/4 is read as the second of four shards', (t) => {
  t.deepEqual(parseShard('2/4'), { number: 2, count: 4 });
  t.end();
});

test('a shard that is malformed or out of range is refused, with an example', (t) => {
  for (const text of ['0/4', '5/4', '2', '1/0', '-1/4', '1.5/4', '']) {
    t.throws(() => parseShard(text), /such as 2\/4/, text);
  }
  t.end();
});
