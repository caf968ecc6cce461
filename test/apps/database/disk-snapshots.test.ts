// No single write to the disk takes a large store as a whole, and the store comes back whenever the node stops.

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
const read = (path: string) => parseDiskFile(fs.readFileSync(path), path);

const snapshotOf = (keys: number): Snapshot => ({
  lastIncludedIndex: 1,
  lastIncludedTerm: 1,
  machine: tableOf(
    Object.fromEntries(Array.from({ length: keys }, (_, key) => [`k${key}`, 'é'.repeat(500)])),
  ),
  sessions: { ann: { sequence: 1, result: 'a' }, ben: { sequence: 1, result: 'b' } },
});

test('a snapshot is written as its changes, and read as a whole', (t) => {
  const path = join(createEmptyFolder(t), 'disk.log');
  const [disk, first] = [new DiskFile(path, owner), snapshotOf(100)];
  disk.write([{ snapshot: first }]);
  const { length } = read(path).body;
  const machine = withValue(withValue(first.machine, '__proto__', '1'), 'k7', '2');
  const sessions = { ...first.sessions, ben: { sequence: 2, result: null } };
  const snapshot = { ...first, machine, sessions };
  disk.write([{ snapshot }]);
  t.ok(read(path).body.length - length < 500);
  t.equal(JSON.stringify(read(path).saved?.snapshot), JSON.stringify(snapshot));
  t.end();
});

test('of many sessions, only the latest are written, and all come back in their order', (t) => {
  const path = join(createEmptyFolder(t), 'disk.log');
  const [disk, first] = [new DiskFile(path, owner), snapshotOf(1)];
  let table = SessionTable.of(first.sessions);
  for (let number = 0; number < 500; number++)
    table = table.with(`c${number}`, { sequence: 1, result: null });
  disk.write([{ snapshot: { ...first, sessions: table.asRecord() } }]);
  const { length } = read(path).body;
  for (let sequence = 2; sequence < 2000; sequence++)
    table = table.with(`c${sequence % 3}`, { sequence, result: null }).latest(490);
  const snapshot = { ...first, sessions: table.asRecord() };
  disk.write([{ snapshot }]);
  t.ok(read(path).body.length - length < 500);
  t.equal(JSON.stringify(read(path).saved?.snapshot), JSON.stringify(snapshot));
  t.end();
});

test('the changes of version 2 list all clients', (t) => {
  const path = join(createEmptyFolder(t), 'disk.log');
  const cleo = { sequence: 1, result: 'c' };
  const snapshotChanges = {
    lastIncludedIndex: 2,
    lastIncludedTerm: 1,
    values: [],
    clients: [['ann'], ['cleo', cleo]],
  };
  const lines = [
    { version: 2, ...owner, first: 1 },
    [1, { snapshot: snapshotOf(1) }],
    [2, { snapshotChanges }],
  ];
  fs.writeFileSync(path, lines.map(formatDiskLine).join(''));
  t.deepEqual(Object.entries(read(path).saved.snapshot.sessions), [
    ['ann', { sequence: 1, result: 'a' }],
    ['cleo', cleo],
  ]);
  t.end();
});

test('a line that is too long for a string is parsed in parts', (t) => {
  const json = String.raw`[7,{"a\":,":"]\\","__proto__":{"é":[[],{},null,"\\\"{"]},"b":-1.5},true]`;
  for (let most = 0; most <= json.length; most++)
    t.equal(JSON.stringify(parseLongJson(Buffer.from(json), most)), json);
  t.end();
});

longTest('a large file is compacted over many writes, and keeps those, too', (t) => {
  const path = join(createEmptyFolder(t), 'disk.log');
  const disk = new DiskFile(path, owner);
  let snapshot = snapshotOf(2000);
  const grow = () => {
    snapshot = {
      ...snapshot,
      machine: withValue(snapshot.machine, `n${disk.lastLineNumber}`, '1'),
    };
    disk.write([{ snapshot }]);
  };
  grow();
  while (!fs.existsSync(`${path}.part`) && disk.lastLineNumber < 500)
    disk.write([{ votedFor: 'B'.repeat(50_000) }]);
  const begun = disk.lastLineNumber;
  t.equal(read(path).last, begun, 'the old file counts meanwhile');
  while (fs.existsSync(`${path}.part`)) grow();
  t.ok(disk.lastLineNumber > begun + 3);
  grow();
  const { first, last, saved } = read(path);
  t.deepEqual([first, last], [begun, disk.lastLineNumber]);
  t.ok(JSON.stringify(saved?.snapshot) === JSON.stringify(snapshot));
  t.end();
});

test('a file of version 1 opens whole', (t) => {
  const path = join(createEmptyFolder(t), 'disk.log');
  const snapshot = snapshotOf(2);
  fs.writeFileSync(
    path,
    formatDiskLine({ version: 1, ...owner, first: 1 }) + formatDiskLine([1, { snapshot }]),
  );
  t.equal(JSON.stringify(new DiskFile(path, owner).saved?.snapshot), JSON.stringify(snapshot));
  t.equal(read(path).header?.version, 3);
  t.end();
});
