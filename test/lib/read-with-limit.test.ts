// A file that is too large is refused with its size and the limit.

import { mkdirSync, truncateSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { readTrace } from '../../lib/trace/files.ts';
import { readFileWithLimit } from '../../lib/read-with-limit.ts';
import { runCliIn } from '../apps/cli/command.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { longTest } from '../tiers.ts';

test('a file may be as large as its limit, and one that never ends is refused', (t) => {
  const file = join(createEmptyFolder(t), 'file');
  writeFileSync(file, 'x'.repeat(1_000_000));
  t.ok(String(readFileWithLimit(file, 1_000_000)) === 'x'.repeat(1_000_000));
  truncateSync(file, 1_000_001);
  t.throws(() => readFileWithLimit(file, 1_000_000), /at most 1 MB, but got 1\.1 MB$/);
  if (process.platform !== 'win32')
    t.throws(() => readFileWithLimit('/dev/zero', 1_000_000), /at most 1 MB, but got more$/);
  t.end();
});

longTest('a command refuses a huge file in one line', (t) => {
  for (const [command, name, says] of [
    ['run big.jsonl', 'big.jsonl', 'at most 500 MB, but got 700 MB'],
    ['test big.jsonl', 'big.jsonl', 'at most 500 MB, but got 700 MB'],
    ['grade 3 --course .', 'course.json', 'at most 100 MB, but got 700 MB'],
    ['hint 3', 'chapters/03-voting/exercise.ts', 'the limit is 100,000 characters'],
  ]) {
    const home = createEmptyFolder(t);
    const exercise = join(home, 'chapters/03-voting/exercise.ts');
    mkdirSync(dirname(exercise), { recursive: true });
    for (const file of [exercise, join(home, name)]) writeFileSync(file, 'export {};');
    truncateSync(join(home, name), 700_000_000);
    const { status, stderr } = runCliIn(home, command.split(' '));
    t.equal(status, 2, command);
    t.match(stderr, new RegExp(`^.*${name}.*${says}.*\n$`));
  }
  t.end();
});

longTest('the limit of a trace also holds after it is unpacked', (t) => {
  const file = join(createEmptyFolder(t), 'big.jsonl.gz');
  writeFileSync(file, Buffer.concat(Array(501).fill(gzipSync(Buffer.alloc(1_000_000)))));
  t.throws(() => readTrace(file), /at most 500 MB, but got more after decompressing it$/);
  t.end();
});
