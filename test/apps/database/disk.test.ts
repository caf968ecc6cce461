// A node's disk is a file with one checksummed line for each write. It must survive a crash in the
// middle of the last write, and must never return anything that was not written.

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

const entryAt = (index: number): Write => ({
  log: { from: index, entries: [{ term: 1, command: `x=${index} if x=${index - 1}` }] },
});

/** Creates a disk with three writes, each of which appends one log entry. Returns its path. */
function createUsedDisk(t: test.Test): string {
  const path = join(createEmptyFolder(t), 'A', 'disk.log');
  const disk = new DiskFile(path, owner);
  disk.write([{ currentTerm: 1, votedFor: 'A' }, entryAt(1)]);
  disk.write([entryAt(2)]);
  disk.write([entryAt(3), { currentTerm: 2, votedFor: null }]);
  return path;
}

/** Reads the file without the zeros at its end, which reserve room for later writes. */
function readWrittenBytes(path: string): Buffer {
  const bytes = readFileSync(path);
  return bytes.subarray(0, bytes.indexOf(0));
}

/** Finds the start of the line whose line break comes right before the offset `end`. */
const startOfLineBefore = (bytes: Buffer, end: number) => bytes.lastIndexOf('\n', end - 2) + 1;

const lastIndexOf = (saved: Saved | undefined) => saved?.log?.lastIndex;

test('a reopened disk returns what was written, and continues after it', (t) => {
  const path = createUsedDisk(t);

  const reopened = new DiskFile(path, owner);

  t.deepEqual([reopened.saved?.currentTerm, reopened.saved?.votedFor], [2, null], 'term and vote');
  t.equal(lastIndexOf(reopened.saved), 3);

  reopened.write([entryAt(4)]);
  const { saved } = new DiskFile(path, owner);

  t.equal(lastIndexOf(saved), 4);
  t.end();
});

test('a last write that is cut off anywhere is ignored, and the next write replaces it', (t) => {
  const path = createUsedDisk(t);
  const bytes = readWrittenBytes(path);
  const lastWriteStart = startOfLineBefore(bytes, bytes.length);

  for (let size = lastWriteStart; size < bytes.length; size++) {
    const { saved } = parseDiskFile(bytes.subarray(0, size), path);

    // If only the line break is missing, the third write is complete.
    const expectedLastIndex = size === bytes.length - 1 ? 3 : 2;
    if (lastIndexOf(saved) !== expectedLastIndex) t.fail(`cut at ${size}`);
  }

  truncateSync(path, lastWriteStart + 20);
  new DiskFile(path, owner).write([entryAt(3)]);
  const { saved } = new DiskFile(path, owner);

  t.equal(lastIndexOf(saved), 3, 'the next write takes its place');
  t.end();
});

test('a last write that begins with zeros, as if a block never reached the disk, is ignored', (t) => {
  const path = createUsedDisk(t);
  const bytes = readWrittenBytes(path);
  const lastWriteStart = startOfLineBefore(bytes, bytes.length);

  for (const zeros of [1, 2, 20]) {
    const torn = Buffer.from(bytes).fill(0, lastWriteStart, lastWriteStart + zeros);

    const { saved } = parseDiskFile(torn, path);

    t.equal(lastIndexOf(saved), 2, `${zeros} bytes`);
  }
  t.end();
});

test('an earlier write that begins with a zero is reported as damage', (t) => {
  const path = createUsedDisk(t);
  const bytes = readWrittenBytes(path);
  const lastWriteStart = startOfLineBefore(bytes, bytes.length);

  bytes[startOfLineBefore(bytes, lastWriteStart)] = 0;

  t.throws(() => parseDiskFile(bytes, path), /this file is damaged/);
  t.end();
});

longTest('a flipped bit is reported as damage, or changes nothing in what is read', (t) => {
  const path = createUsedDisk(t);
  const bytes = readWrittenBytes(path);
  const expected = canonical(parseDiskFile(bytes, path).saved);
  const random = randomFrom(1);

  let refused = 0;
  for (let count = 0; count < 10_000; count++) {
    const damaged = Buffer.from(bytes);
    const offset = random.between(0, bytes.length - 1);
    damaged[offset] ^= 1 << random.between(0, 7);

    try {
      const { saved } = parseDiskFile(damaged, path);
      if (canonical(saved) !== expected) t.fail(`byte ${offset} was silently wrong`);
    } catch (error) {
      refused += 1;
      if (!String(error).includes('this file is damaged')) t.fail(String(error));
    }
  }

  // A few flips are harmless, such as those in the last line break.
  t.ok(refused > 9000, `${refused} of 10,000 were refused`);
  t.end();
});
