// The disk survives a torn last write, and never returns anything that was not written.

import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { parseDiskFile } from '../../../apps/database/disk-format.ts';
import { DiskFile } from '../../../apps/database/disk.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import { canonical } from '../../../lib/node/canonical.ts';
import type { Saved, Write } from '../../../lib/node/contract.ts';
import { createEmptyFolder } from './folders.ts';
import { longTest } from '../../tiers.ts';

const owner = { node: 'A', cluster: 'ours' };

const entry = (index: number): Write => ({
  log: { from: index, entries: [{ term: 1, command: `x=${index} if x=${index - 1}` }] },
});

/** The file of a new disk with three writes. */
function usedDisk(t: test.Test): string {
  const path = join(createEmptyFolder(t), 'A', 'disk.log');
  const disk = new DiskFile(path, owner);
  disk.write([{ currentTerm: 1, votedFor: 'A' }, entry(1)]);
  disk.write([entry(2)]);
  disk.write([entry(3), { currentTerm: 2, votedFor: null }]);
  return path;
}

/** The file without the zeros that the next writes replace. */
function written(path: string): Buffer {
  const bytes = readFileSync(path);
  return bytes.subarray(0, bytes.indexOf(0));
}

const lastIndexOf = (saved: Saved | undefined) => saved?.log?.lastIndex;

test('a disk returns what was written, and continues after it', (t) => {
  const path = usedDisk(t);
  const disk = new DiskFile(path, owner);
  t.deepEqual([disk.saved?.currentTerm, disk.saved?.votedFor], [2, null]);
  t.equal(lastIndexOf(disk.saved), 3);
  disk.write([entry(4)]);
  t.equal(lastIndexOf(new DiskFile(path, owner).saved), 4);
  t.end();
});

test('a last write that is cut off anywhere is as if it had never begun', (t) => {
  const path = usedDisk(t);
  const bytes = written(path);
  const begin = bytes.lastIndexOf('\n', bytes.length - 2) + 1;
  for (let size = begin; size < bytes.length; size++) {
    // If only the line break is missing, everything is there.
    const expected = size === bytes.length - 1 ? 3 : 2;
    const { saved } = parseDiskFile(bytes.subarray(0, size), path);
    if (lastIndexOf(saved) !== expected) t.fail(`cut at ${size}`);
  }
  truncateSync(path, begin + 20);
  new DiskFile(path, owner).write([entry(3)]);
  t.equal(lastIndexOf(new DiskFile(path, owner).saved), 3, 'the next write takes its place');
  t.end();
});

test('a last write whose beginning never reached the disk is as if it had never begun', (t) => {
  const path = usedDisk(t);
  const bytes = written(path);
  const begin = bytes.lastIndexOf('\n', bytes.length - 2) + 1;
  for (const missing of [1, 2, 20]) {
    const torn = Buffer.from(bytes).fill(0, begin, begin + missing);
    t.equal(lastIndexOf(parseDiskFile(torn, path).saved), 2, `${missing} bytes`);
  }
  const earlier = Buffer.from(bytes);
  earlier[bytes.lastIndexOf('\n', begin - 2) + 1] = 0;
  t.throws(() => parseDiskFile(earlier, path), /damaged/, 'in an earlier write, it is damage');
  t.end();
});

longTest('a bit that flips anywhere is noticed, or does not matter', (t) => {
  const path = usedDisk(t);
  const bytes = written(path);
  const expected = canonical(parseDiskFile(bytes, path).saved);
  const random = randomFrom(1);
  let refused = 0;
  for (let count = 0; count < 10_000; count++) {
    const damaged = Buffer.from(bytes);
    const place = random.between(0, bytes.length - 1);
    damaged[place] = (bytes[place] ?? 0) ^ (1 << random.between(0, 7));
    try {
      const { saved } = parseDiskFile(damaged, path);
      if (canonical(saved) !== expected) t.fail(`byte ${place} was silently wrong`);
    } catch (error) {
      refused += 1;
      if (!String(error).includes('this file is damaged')) t.fail(String(error));
    }
  }
  t.ok(refused > 9000, `${refused} were refused`);
  t.end();
});
