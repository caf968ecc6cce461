// A node opens only its own, complete folder, and leaves any other as it is.

import fs from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { formatDiskLine, parseDiskFile } from '../../../apps/database/disk-format.ts';
import { openNodeFolder, computeDiskOwner } from '../../../apps/database/folder.ts';
import { NodeRecorder } from '../../../apps/database/record.ts';
import { canonical } from '../../../lib/node/canonical.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { createEmptyFolder, readFilesIn, copyReleasedFolder } from './folders.ts';
import { longTest } from '../../tiers.ts';

const cluster = createClusterConfig(3, 8000);
const [a, b] = [computeDiskOwner('A', cluster), computeDiskOwner('B', cluster)];
const diskIn = (data: string) => join(data, 'A', 'disk.log');

/** A and B have each made four writes. */
function usedFolder(t: test.Test): string {
  const data = createEmptyFolder(t);
  for (const owner of [a, b]) {
    const disk = openNodeFolder(data, owner);
    for (const currentTerm of [1, 2, 3, 4]) disk.write([{ currentTerm }]);
  }
  return data;
}

function edit(path: string, change: (lines: string[]) => string[]): void {
  const lines = fs.readFileSync(path, 'utf8').split(/(?<=\n)/);
  fs.writeFileSync(path, change(lines).join(''));
}

function swap(data: string): void {
  fs.renameSync(join(data, 'A'), join(data, 'aside'));
  fs.renameSync(join(data, 'B'), join(data, 'A'));
  fs.renameSync(join(data, 'aside'), join(data, 'B'));
}

function refuses(t: test.Test, data: string, says: RegExp, owner = a): string {
  const before = readFilesIn(data);
  let message = '';
  try {
    openNodeFolder(data, owner);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    ({ message } = error);
  }
  t.match(message, says);
  const after = readFilesIn(data);
  const isSame = [...before].every(([name, bytes]) => after.get(name)?.equals(bytes));
  t.ok(isSame && after.size === before.size, 'no file has changed');
  return message;
}

const changed = (change: (lines: string[]) => string[]) => (data: string) =>
  edit(diskIn(data), change);
const withoutBreaks = changed((lines) => lines.map((line) => line.replace('\n', '')));
const wipe = (data: string) => fs.rmSync(join(data, 'A'), { recursive: true });

const faults: [what: string, cause: (data: string) => void, says: RegExp][] = [
  ['was swapped', swap, /belongs to node B, not to node A/],
  ['was wiped', wipe, /A has run before.*remove A from the running cluster/],
  ['was emptied', changed(() => []), /missing or empty/],
  [
    'lacks its last write',
    changed((lines) => lines.slice(0, 4)),
    /ends at write number 3, but node A had reached write number 4/,
  ],
  ['was cut within a write', changed((lines) => [lines.join('').slice(0, 140)]), /truncated/],
  [
    'lacks its first write',
    changed((lines) => lines.toSpliced(1, 1)),
    /expected write number 1, but found number 2/,
  ],
  [
    'lacks a write in between',
    changed((lines) => lines.toSpliced(2, 1)),
    /expected write number 2, but found number 3/,
  ],
  ['lacks its header', changed((lines) => lines.slice(1)), /has no header/],
  ['has no line feeds', withoutBreaks, /disk.log:1: the checksum does not match/],
  [
    'is from a later version',
    changed((lines) => lines.with(0, formatDiskLine({ version: 4, ...a, first: 1 }))),
    /format version 4.*Upgrade/,
  ],
  [
    'has a damaged receipt',
    (data) => fs.writeFileSync(join(data, 'A.receipt'), '?'),
    /receipt is damaged/,
  ],
];

for (const [what, cause, says] of faults) {
  test(`a folder that ${what} is refused`, (t) => {
    const data = usedFolder(t);
    cause(data);
    refuses(t, data, says);
    t.end();
  });
}

test('a folder of another cluster is refused, until someone says that only the secret has changed', (t) => {
  const data = usedFolder(t);
  t.deepEqual(
    computeDiskOwner('A', { ...createClusterConfig(5, 9000), secret: cluster.secret }),
    a,
    'with other nodes',
  );
  const other = computeDiskOwner('A', createClusterConfig(3, 8000));
  const message = refuses(t, data, /belongs to another cluster/, other);
  const [, file = '', line = ''] =
    /add this line to the file (.*) instead:\n {2}(\w+)$/.exec(message) ?? [];
  fs.writeFileSync(file, `${line}\r\n`);
  t.equal(openNodeFolder(data, other).saved?.currentTerm, 4);
  fs.rmSync(file);
  t.equal(openNodeFolder(data, other).saved?.currentTerm, 4, 'it is needed only once');
  t.end();
});

test('a write that a crash has torn, or that a lying disk has lost, is no reason to refuse', (t) => {
  const data = usedFolder(t);
  const disk = openNodeFolder(data, a);
  disk.isFull = true;
  t.throws(() => disk.write([{ currentTerm: 5 }]), /ENOSPC/);
  openNodeFolder(data, a, true).write([{ currentTerm: 6 }]);
  t.equal(openNodeFolder(data, a).saved?.currentTerm, 4);
  t.end();
});

longTest('a compacted disk keeps its owner and its numbers', (t) => {
  const data = usedFolder(t);
  const disk = openNodeFolder(data, a);
  disk.write([{ log: { from: 1, entries: [{ term: 4, command: 'x'.repeat(8_000_000) }] } }]);
  disk.write([{ currentTerm: 5 }]);
  const { header, last } = parseDiskFile(fs.readFileSync(diskIn(data)), '');
  t.deepEqual([header, last], [{ version: 3, ...a, first: 5 }, 6]);
  // Without its header, it is what the released version left after a compaction.
  changed((lines) => lines.slice(1))(data);
  fs.rmSync(join(data, 'A.receipt'));
  t.deepEqual(
    [openNodeFolder(data, a).lastLineNumber, openNodeFolder(data, a).saved?.log?.lastIndex],
    [6, 1],
  );
  t.end();
});

longTest('a released folder is migrated whole, wherever a crash interrupts that', (t) => {
  for (const call of ['writeSync', 'fsyncSync', 'renameSync'] as const) {
    for (let nth = 0, hasCrashed = true; hasCrashed; nth++) {
      const data = copyReleasedFolder(t);
      const expected = canonical(parseDiskFile(fs.readFileSync(diskIn(data)), '').saved);
      hasCrashed = false;
      mock.method(fs, call).mock.mockImplementationOnce(() => {
        hasCrashed = true;
        throw new Error('crash');
      }, nth);
      try {
        openNodeFolder(data, a);
      } catch (error) {
        if (!hasCrashed) throw error;
      } finally {
        mock.reset();
      }
      const { saved } = openNodeFolder(data, a);
      t.ok(canonical(saved) === expected && saved?.log?.lastIndex === 6, `${call} ${nth}`);
      t.equal(parseDiskFile(fs.readFileSync(diskIn(data)), '').header?.node, 'A');
    }
  }
  t.end();
});

test('a released folder is not migrated if it was swapped, or has no line feeds', (t) => {
  const data = copyReleasedFolder(t);
  swap(data);
  refuses(t, data, /belongs to node B/);
  swap(data);
  withoutBreaks(data);
  refuses(t, data, /this file is damaged/);
  t.end();
});

test('nothing is lost if the system takes only a few bytes at a time', (t) => {
  const data = createEmptyFolder(t);
  const { writeSync } = fs;
  t.teardown(() => mock.reset());
  const step = { event: { type: 'ElectionTimeout' }, line: 1, safe: 1, effects: 0 } as const;
  const recorder = new NodeRecorder(join(data, 'record.jsonl'));
  recorder.note(step);
  mock.method(fs, 'writeSync', (file, bytes, offset = 0, length = bytes.length, at = null) =>
    writeSync(file, Buffer.from(bytes), offset, Math.min(length, 7), at),
  );
  recorder.write();
  openNodeFolder(data, a);
  mock.reset();
  t.deepEqual(JSON.parse(fs.readFileSync(join(data, 'record.jsonl'), 'utf8')).event, step.event);
  t.doesNotThrow(() => openNodeFolder(data, a));
  t.end();
});

test('the parent of each new folder is synced', { skip: process.platform === 'win32' }, (t) => {
  const parent = createEmptyFolder(t);
  const synced: number[] = [];
  t.teardown(() => mock.reset());
  mock.method(fs, 'fsyncSync', (file) => synced.push(fs.fstatSync(file).ino));
  openNodeFolder(join(parent, 'data'), a);
  mock.reset();
  for (const folder of ['.', 'data', 'data/A']) {
    t.ok(synced.includes(fs.statSync(join(parent, folder)).ino), folder);
  }
  t.end();
});
