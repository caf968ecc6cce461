// A node opens only its own, complete folder. It refuses any other, and leaves it unchanged.
// A/disk.log has a header line with its owner, and then one numbered line for each write. The
// *receipt*, A.receipt, lies outside that folder, and has the number of the last synced write.
// A *released* folder was written by an early release, which had neither headers nor receipts.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { formatDiskLine, parseDiskFile } from '../../../apps/database/disk-format.ts';
import { openNodeFolder, computeDiskOwner } from '../../../apps/database/folder.ts';
import { NodeRecorder } from '../../../apps/database/record.ts';
import { canonical } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { createEmptyFolder, readFilesIn, copyReleasedFolder } from './folders.ts';
import { longTest } from '../../tiers.ts';
import { mockFs } from '../../mock-fs.ts';
import { needsFolderSync } from '../../capabilities.ts';

const cluster = createClusterConfig(3, 8000);
const ownerA = computeDiskOwner('A', cluster);
const ownerB = computeDiskOwner('B', cluster);

const diskOfA = (data: string) => join(data, 'A', 'disk.log');
const readDiskOfA = (data: string) => parseDiskFile(fs.readFileSync(diskOfA(data)), '');

/** Creates a data folder in which A and B have each made four writes, for the terms 1 to 4. */
function createUsedFolder(t: test.Test): string {
  const data = createEmptyFolder(t);
  for (const owner of [ownerA, ownerB]) {
    const disk = openNodeFolder(data, owner);
    for (const currentTerm of [1, 2, 3, 4]) disk.write([{ currentTerm }]);
  }
  return data;
}

/** Rewrites A's disk file. Each line includes its line feed, and line 0 is the header, if any. */
function editDiskLines(data: string, change: (lines: string[]) => string[]): void {
  const lines = fs.readFileSync(diskOfA(data), 'utf8').split(/(?<=\n)/);
  fs.writeFileSync(diskOfA(data), change(lines).join(''));
}

const removeHeader = (data: string) => editDiskLines(data, (lines) => lines.slice(1));

const removeLineFeeds = (data: string) =>
  editDiskLines(data, (lines) => lines.map((line) => line.replace('\n', '')));

function swapFoldersOfAAndB(data: string): void {
  fs.renameSync(join(data, 'A'), join(data, 'aside'));
  fs.renameSync(join(data, 'B'), join(data, 'A'));
  fs.renameSync(join(data, 'aside'), join(data, 'B'));
}

/** Asserts that opening the folder fails as expected, and changes no file. Returns the message. */
function assertRefused(t: test.Test, data: string, expected: RegExp, owner = ownerA): string {
  const before = readFilesIn(data);

  let message = '';
  try {
    openNodeFolder(data, owner);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    message = error.message;
  }

  t.match(message, expected);
  const after = readFilesIn(data);
  const isSame = [...before].every(([name, bytes]) => after.get(name)?.equals(bytes));
  t.ok(isSame && after.size === before.size, 'no file has changed');
  return message;
}

const faults = [
  {
    what: 'was swapped with that of another node',
    cause: swapFoldersOfAAndB,
    refusal: /belongs to node B, not to node A/,
  },
  {
    what: 'was deleted',
    cause: (data) => fs.rmSync(join(data, 'A'), { recursive: true }),
    // "… but node A has run before. … Otherwise, remove A from the running cluster, and then …"
    refusal: /A has run before.*remove A from the running cluster/,
  },
  {
    what: 'has an empty disk file',
    cause: (data) => editDiskLines(data, () => []),
    refusal: /disk\.log is missing or empty/,
  },
  {
    what: 'lacks its last write',
    // The header and three writes remain.
    cause: (data) => editDiskLines(data, (lines) => lines.slice(0, 4)),
    refusal: /ends at write number 3, but node A had reached write number 4/,
  },
  {
    what: 'was cut within a write',
    // Byte 140 is in the third write.
    cause: (data) => editDiskLines(data, (lines) => [lines.join('').slice(0, 140)]),
    refusal: /the file was truncated or is an old copy/,
  },
  {
    what: 'lacks its first write',
    cause: (data) => editDiskLines(data, (lines) => lines.toSpliced(1, 1)),
    refusal: /expected write number 1, but found number 2/,
  },
  {
    what: 'lacks a write in between',
    cause: (data) => editDiskLines(data, (lines) => lines.toSpliced(2, 1)),
    refusal: /expected write number 2, but found number 3/,
  },
  {
    what: 'lacks its header',
    cause: removeHeader,
    refusal: /has no header/,
  },
  {
    what: 'has no line feeds',
    cause: removeLineFeeds,
    refusal: /disk.log:1: the checksum does not match/,
  },
  {
    what: 'is from a later version',
    cause(data) {
      const laterHeader = formatDiskLine({ version: 4, ...ownerA, first: 1 });
      editDiskLines(data, (lines) => lines.with(0, laterHeader));
    },
    // "… has format version 4, but this program can only read versions up to 3. Upgrade …"
    refusal: /format version 4.*Upgrade/,
  },
  {
    what: 'has a damaged receipt',
    cause: (data) => fs.writeFileSync(join(data, 'A.receipt'), '?'),
    refusal: /receipt is damaged/,
  },
];

for (const { what, cause, refusal } of faults) {
  test(`a folder that ${what} is refused`, (t) => {
    const data = createUsedFolder(t);

    cause(data);

    assertRefused(t, data, refusal);
    t.end();
  });
}

test('a cluster with other nodes and ports, but the same secret, owns the same folders', (t) => {
  const changedCluster = { ...createClusterConfig(5, 9000), secret: cluster.secret };

  t.deepEqual(computeDiskOwner('A', changedCluster), ownerA);
  t.end();
});

test('after a change of the secret, a folder is refused until the advice in the refusal is followed', (t) => {
  const data = createUsedFolder(t);
  // Each new configuration has a new, random secret.
  const newOwner = computeDiskOwner('A', createClusterConfig(3, 8000));

  const refusal = assertRefused(t, data, /belongs to another cluster/, newOwner);

  // "… add this line to the file <data>/former-clusters.txt instead:\n  <hash of the old secret>"
  const [, file = '', line = ''] =
    /add this line to the file (.*) instead:\n {2}(\w+)$/.exec(refusal) ?? [];
  // The line ends as it would in an editor on Windows.
  fs.writeFileSync(file, `${line}\r\n`);
  const withLine = openNodeFolder(data, newOwner);

  t.equal(withLine.saved?.currentTerm, 4);

  fs.rmSync(file);
  const withoutLine = openNodeFolder(data, newOwner);

  t.equal(withoutLine.saved?.currentTerm, 4, 'the line is needed only once');
  t.end();
});

test('a folder still opens after a half-finished write, and after one that was never synced', (t) => {
  const data = createUsedFolder(t);

  // A full disk takes only half of this write.
  const fullDisk = openNodeFolder(data, ownerA);
  fullDisk.isFull = true;
  t.throws(() => fullDisk.write([{ currentTerm: 5 }]), /ENOSPC: no space left on device/);

  // This disk reports success, but keeps the write in memory for a second.
  const losesUnsynced = true;
  const lyingDisk = openNodeFolder(data, ownerA, losesUnsynced);
  lyingDisk.write([{ currentTerm: 6 }]);

  const { saved } = openNodeFolder(data, ownerA);

  t.equal(saved?.currentTerm, 4);
  t.end();
});

longTest('a compacted disk keeps its owner and the numbers of its writes', (t) => {
  const data = createUsedFolder(t);
  const disk = openNodeFolder(data, ownerA);

  // Write 5 takes the file beyond 8 MB, so writes 1 to 5 are merged into one line, with number 5.
  disk.write([{ log: { from: 1, entries: [{ term: 4, command: 'x'.repeat(8_000_000) }] } }]);
  disk.write([{ currentTerm: 5 }]);

  const { header, last } = readDiskOfA(data);
  t.deepEqual([header, last], [{ version: 3, ...ownerA, first: 5 }, 6], 'header and last write');

  // Without its header and receipt, this is what a released folder looks like after a compaction.
  removeHeader(data);
  fs.rmSync(join(data, 'A.receipt'));
  const migrated = openNodeFolder(data, ownerA);
  const reopened = openNodeFolder(data, ownerA);

  t.deepEqual(
    [migrated.lastLineNumber, reopened.saved?.log?.lastIndex],
    [6, 1],
    'the number of the last write, and the index of the only log entry',
  );
  t.end();
});

/**
 * Opens A's folder, but makes one call of this function of `fs` throw, counting from 0. Returns
 * false if there were too few calls for that.
 */
function openWithCrash(t, data: string, fsFunction, callNumber: number): boolean {
  let hasCrashed = false;
  let callCount = 0;
  const original = fs[fsFunction];
  const restore = mockFs(t, fsFunction, (...args) => {
    if (callCount++ !== callNumber) return original(...args);
    hasCrashed = true;
    throw new Error('crash');
  });

  try {
    openNodeFolder(data, ownerA);
  } catch (error) {
    if (!hasCrashed) throw error;
  } finally {
    restore();
  }
  return hasCrashed;
}

longTest('a released folder keeps all its data, wherever a crash interrupts its migration', (t) => {
  for (const fsFunction of ['writeSync', 'fsyncSync', 'renameSync']) {
    // Crash at each call in turn, until the migration finishes first.
    let hasCrashed = true;
    for (let callNumber = 0; hasCrashed; callNumber++) {
      const data = copyReleasedFolder(t);
      const expected = canonical(readDiskOfA(data).saved);

      hasCrashed = openWithCrash(t, data, fsFunction, callNumber);
      const { saved } = openNodeFolder(data, ownerA);

      // The released log has six entries.
      const isComplete = canonical(saved) === expected && saved?.log?.lastIndex === 6;
      t.ok(isComplete, `a crash at call ${callNumber} of ${fsFunction}`);
      t.equal(readDiskOfA(data).header?.node, 'A', 'the file now has a header');
    }
  }
  t.end();
});

test('a released folder that was swapped with that of another node is refused', (t) => {
  const data = copyReleasedFolder(t);

  swapFoldersOfAAndB(data);

  assertRefused(t, data, /belongs to node B/);
  t.end();
});

test('a released folder that has no line feeds is refused', (t) => {
  const data = copyReleasedFolder(t);

  removeLineFeeds(data);

  assertRefused(t, data, /this file is damaged/);
  t.end();
});

test("a node's files are complete even if the system writes only 7 bytes at a time", (t) => {
  const data = createEmptyFolder(t);
  const recordPath = join(data, 'record.jsonl');
  const step = { event: { type: 'ElectionTimeout' }, line: 1, safe: 1, effects: 0 } as const;
  const recorder = new NodeRecorder(recordPath);
  recorder.note(step);
  const { writeSync } = fs;
  const restore = mockFs(
    t,
    'writeSync',
    (file, bytes, offset = 0, length = bytes.length, position = null) =>
      writeSync(file, Buffer.from(bytes), offset, Math.min(length, 7), position),
  );

  recorder.write();
  openNodeFolder(data, ownerA);
  restore();

  const recorded = JSON.parse(fs.readFileSync(recordPath, 'utf8'));
  t.deepEqual(recorded.event, step.event, 'the record of events is intact');
  t.doesNotThrow(() => openNodeFolder(data, ownerA), 'the disk file and the receipt are intact');
  t.end();
});

test('each new folder is synced, and so is its parent', needsFolderSync, (t) => {
  const parent = createEmptyFolder(t);
  const syncedInodes: number[] = [];
  const restore = mockFs(t, 'fsyncSync', (file) => syncedInodes.push(fs.fstatSync(file).ino));

  // This creates the folders data and data/A.
  openNodeFolder(join(parent, 'data'), ownerA);
  restore();

  for (const folder of ['.', 'data', 'data/A']) {
    const { ino } = fs.statSync(join(parent, folder));
    t.ok(syncedInodes.includes(ino), folder);
  }
  t.end();
});
