// Writing a large store at once would stop a node for too long. So its disk file holds a snapshot
// as the changes since the previous one, and is compacted in slices. A snapshot consists of the
// key-value store (`machine`) and each client's latest result (`sessions`).

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatDiskLine, parseDiskFile } from '../../../apps/database/disk-format.ts';
import { DiskFile } from '../../../apps/database/disk.ts';
import { parseLongJson } from '../../../apps/database/long-json.ts';
import { SessionTable } from '../../../apps/database/session-table.ts';
import type { Snapshot } from '../../../lib/node/contract.ts';
import { tableOf, withValue } from '../../../lib/node/table.ts';
import { createEmptyFolder } from './folders.ts';
import { longTest } from '../../tiers.ts';

const owner = { node: 'A', cluster: 'c' };

const createDiskPath = (t) => join(createEmptyFolder(t), 'disk.log');
const readDisk = (path: string) => parseDiskFile(fs.readFileSync(path), path);

/** The bytes of all writes in the file. */
const writtenBytes = (path: string) => readDisk(path).body.length;

/** A snapshot with two clients, and the keys k0, k1, and so on, whose values have 1,000 bytes. */
function snapshotWithKeys(count: number): Snapshot {
  const pairs = Array.from({ length: count }, (_, key) => [`k${key}`, 'é'.repeat(500)]);
  return {
    lastIncludedIndex: 1,
    lastIncludedTerm: 1,
    machine: tableOf(Object.fromEntries(pairs)),
    sessions: { ann: { sequence: 1, result: 'a' }, ben: { sequence: 1, result: 'b' } },
  };
}

test('a second snapshot is written as its changes, and read back as a whole', (t) => {
  const path = createDiskPath(t);
  const disk = new DiskFile(path, owner);
  const first = snapshotWithKeys(100);
  disk.write([{ snapshot: first }]);
  const bytesBefore = writtenBytes(path);
  // The key __proto__ is here because a plain assignment would lose it.
  const machine = withValue(withValue(first.machine, '__proto__', '1'), 'k7', '2');
  const sessions = { ...first.sessions, ben: { sequence: 2, result: null } };
  const second = { ...first, machine, sessions };

  disk.write([{ snapshot: second }]);

  t.ok(writtenBytes(path) - bytesBefore < 500, 'the write is smaller than one unchanged value');
  t.equal(JSON.stringify(readDisk(path).saved?.snapshot), JSON.stringify(second));
  t.end();
});

test('of many sessions, only the changed ones are written, and all come back in order', (t) => {
  const path = createDiskPath(t);
  const disk = new DiskFile(path, owner);
  const first = snapshotWithKeys(1);
  let table = SessionTable.of(first.sessions);
  for (let number = 0; number < 500; number++) {
    table = table.with(`c${number}`, { sequence: 1, result: null });
  }
  disk.write([{ snapshot: { ...first, sessions: table.asRecord() } }]);
  const bytesBefore = writtenBytes(path);

  // Only c0, c1, and c2 stay active, and all but the 490 most recent clients are forgotten.
  for (let sequence = 2; sequence < 2000; sequence++) {
    table = table.with(`c${sequence % 3}`, { sequence, result: null }).latest(490);
  }
  const second = { ...first, sessions: table.asRecord() };
  disk.write([{ snapshot: second }]);

  t.ok(writtenBytes(path) - bytesBefore < 500, 'the write is too small to list all clients');
  t.equal(JSON.stringify(readDisk(path).saved?.snapshot), JSON.stringify(second));
  t.end();
});

test("in a file of version 2, a client that a snapshot's changes don't list is gone", (t) => {
  const path = createDiskPath(t);
  const cleo = { sequence: 1, result: 'c' };
  const snapshotChanges = {
    lastIncludedIndex: 2,
    lastIncludedTerm: 1,
    values: [],
    // Ann's session is unchanged, Cleo's is new, and Ben is not listed.
    clients: [['ann'], ['cleo', cleo]],
  };
  const header = { version: 2, ...owner, first: 1 };
  const lines = [header, [1, { snapshot: snapshotWithKeys(1) }], [2, { snapshotChanges }]];
  fs.writeFileSync(path, lines.map(formatDiskLine).join(''));

  const { sessions } = readDisk(path).saved.snapshot;

  t.deepEqual(Object.entries(sessions), [
    ['ann', { sequence: 1, result: 'a' }],
    ['cleo', cleo],
  ]);
  t.end();
});

test('JSON that is too long for a string is parsed in parts, with the same result', (t) => {
  // The strings contain quotes, backslashes, brackets, and separators, to mislead the splitting.
  const json = String.raw`[7,{"a\":,":"]\\","__proto__":{"é":[[],{},null,"\\\"{"]},"b":-1.5},true]`;

  for (let maxBytes = 0; maxBytes <= json.length; maxBytes++) {
    const parsed = parseLongJson(Buffer.from(json), maxBytes);

    t.equal(JSON.stringify(parsed), json, `in parts of ${maxBytes} bytes`);
  }
  t.end();
});

longTest('compacting a large file is spread over several writes, and loses none of them', (t) => {
  const path = createDiskPath(t);
  const disk = new DiskFile(path, owner);
  const isCompacting = () => fs.existsSync(`${path}.part`);
  let snapshot = snapshotWithKeys(2000);
  const writeOneMoreKey = () => {
    const machine = withValue(snapshot.machine, `n${disk.lastLineNumber}`, '1');
    snapshot = { ...snapshot, machine };
    disk.write([{ snapshot }]);
  };
  writeOneMoreKey();

  // Compaction begins once the file exceeds 8 MB. The limit of 500 writes only prevents a hang.
  while (!isCompacting() && disk.lastLineNumber < 500) {
    disk.write([{ votedFor: 'B'.repeat(50_000) }]);
  }
  const lineAtStart = disk.lastLineNumber;
  t.equal(readDisk(path).last, lineAtStart, 'meanwhile, the old file has all writes');

  // Each small write advances the compaction by one slice.
  while (isCompacting()) writeOneMoreKey();
  t.ok(disk.lastLineNumber > lineAtStart + 3, 'the compaction takes more than three writes');

  writeOneMoreKey();
  const { first, last, saved } = readDisk(path);
  t.deepEqual([first, last], [lineAtStart, disk.lastLineNumber], "the new file's line numbers");
  // `t.equal` would print megabytes if it failed.
  t.ok(JSON.stringify(saved?.snapshot) === JSON.stringify(snapshot), 'the snapshot is complete');
  t.end();
});

test('opening a file of version 1 returns its snapshot, and upgrades it to version 3', (t) => {
  const path = createDiskPath(t);
  const snapshot = snapshotWithKeys(2);
  const header = { version: 1, ...owner, first: 1 };
  fs.writeFileSync(path, formatDiskLine(header) + formatDiskLine([1, { snapshot }]));

  const { saved } = new DiskFile(path, owner);

  t.equal(JSON.stringify(saved?.snapshot), JSON.stringify(snapshot));
  t.equal(readDisk(path).header?.version, 3);
  t.end();
});
