// Shards and parts lose no test, and long files start first.

import test from 'tape';
import { readPackageFile } from '../../lib/root.ts';
import {
  inShard,
  jobsFor,
  longestFiles,
  nightlyParts,
  parseShard,
} from '../../tools/test-files.ts';

const split = Object.keys(nightlyParts);
const files = [
  'test/a.test.ts',
  'test/myths/b.test.ts',
  'test/c.long.ts',
  ...split,
  ...longestFiles,
];

test('each job is in exactly one shard', (t) => {
  const jobs = jobsFor(files, 'nightly');
  const dealt = [1, 2, 3].flatMap((number) => inShard(jobs, { number, count: 3 }));
  t.deepEqual([dealt.length, new Set(dealt).size], [jobs.length, jobs.length]);
  t.end();
});

test('long files start first, but the quick tests begin with the book', (t) => {
  const order = (some, tier) => [...new Set(jobsFor(some, tier).map(({ file }) => file))];
  t.deepEqual(order(files, 'nightly'), [...longestFiles, ...split, files[2], files[0], files[1]]);
  t.deepEqual(order(files.slice(0, 2), 'test'), [files[1], files[0]]);
  t.end();
});

test('a file is split only in the nightly tier, and only if it picks its cases by part', (t) => {
  t.equal(jobsFor(files, 'long').length, files.length);
  for (const file of split) {
    t.equal(jobsFor([file], 'nightly').length, nightlyParts[file]);
    t.match(readPackageFile(file), /inThisPart\(/, file);
  }
  t.end();
});

test('a shard that does not exist is refused', (t) => {
  t.deepEqual(parseShard('2/4'), { number: 2, count: 4 });
  for (const text of ['0/4', '5/4', '2', '1/0', '-1/4', '1.5/4', ''])
    t.throws(() => parseShard(text), /such as 2\/4/, text);
  t.end();
});
