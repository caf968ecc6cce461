// A user's file that is too large is refused, with a message that gives the limit.
// The tests enlarge files with `truncateSync`, which pads them with zeros without writing those.

import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { readTrace } from '../../../lib/trace/files.ts';
import { readFileWithLimit } from '../../../lib/files/read-with-limit.ts';
import { runCliIn } from '../../apps/cli/command.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { longTest } from '../../tiers.ts';
import { needsDeviceFiles } from '../../capabilities.ts';

const megabyte = 1_000_000;

test('a file may be as large as the limit, but not one byte larger', (t) => {
  const file = join(createEmptyFolder(t), 'file');
  const content = 'x'.repeat(megabyte);
  writeFileSync(file, content);

  // `t.equal` would print a megabyte if it failed.
  t.ok(String(readFileWithLimit(file, megabyte)) === content, 'the whole file is read');

  truncateSync(file, megabyte + 1);

  // The size is rounded up, so that it doesn't look equal to the limit.
  t.throws(() => readFileWithLimit(file, megabyte), /at most 1 MB, but got 1\.1 MB$/);
  t.end();
});

test('a device that never ends is refused once it exceeds the limit', needsDeviceFiles, (t) => {
  t.throws(() => readFileWithLimit('/dev/zero', megabyte), /at most 1 MB, but got more$/);
  t.end();
});

longTest('a command refuses a file of 700 MB with one line that names it', (t) => {
  const exercise = 'chapters/03-voting/exercise.ts';
  const cases = [
    { command: 'run big.jsonl', hugeFile: 'big.jsonl', says: 'at most 500 MB, but got 700 MB' },
    { command: 'test big.jsonl', hugeFile: 'big.jsonl', says: 'at most 500 MB, but got 700 MB' },
    {
      command: 'grade 3 --course .',
      hugeFile: 'course.json',
      says: 'at most 100 MB, but got 700 MB',
    },
    { command: 'hint 3', hugeFile: exercise, says: 'the limit is 100,000 characters' },
  ];

  for (const { command, hugeFile, says } of cases) {
    const project = createEmptyFolder(t);
    mkdirSync(dirname(join(project, exercise)), { recursive: true });
    for (const file of [exercise, hugeFile]) writeFileSync(join(project, file), 'export {};');
    truncateSync(join(project, hugeFile), 700 * megabyte);

    const { status, stderr } = runCliIn(project, command.split(' '));

    t.equal(status, 2, command);
    // "big.jsonl: expected a file of at most 500 MB, but got 700 MB\n"
    t.match(stderr, new RegExp(`^.*${hugeFile}.*${says}.*\n$`));
  }
  t.end();
});

longTest('a small gzip file is refused as a trace if it unpacks to more than 500 MB', (t) => {
  // Gzip files can be concatenated, so it is enough to compress one megabyte.
  const packedMegabyte = gzipSync(Buffer.alloc(megabyte));
  const file = join(createEmptyFolder(t), 'big.jsonl.gz');
  writeFileSync(file, Buffer.concat(Array(501).fill(packedMegabyte)));

  t.throws(() => readTrace(file), /at most 500 MB, but got more after decompressing it$/);
  t.end();
});
