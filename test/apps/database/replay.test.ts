// A replay reports no fault in a correct run, and says where the records do not tell enough.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { latestRulesRevision } from '../../../compat/revisions.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { limitedDatabase } from '../../../apps/database/limits.ts';
import { maxRecordBytes, NodeRecorder } from '../../../apps/database/record.ts';
import { createEmptyFolder, copyReleasedFolder } from './folders.ts';
import { longTest } from '../../tiers.ts';

const recordOf = (data: string, node: string) => join(data, node, 'record.jsonl');

test('a released record has no fault, even where the rules now act differently', (t) => {
  const data = copyReleasedFolder(t);
  t.equal(replayRecords(data).problem, undefined);
  const text = fs.readFileSync(recordOf(data, 'A'), 'utf8');
  fs.writeFileSync(recordOf(data, 'A'), text.replace('"effects":', '"effects":9'));
  const { problem, gap } = replayRecords(data);
  t.equal(problem, undefined);
  t.match(gap ?? '', /the record was written by an earlier version.*A recorded 91 effects/);
  t.end();
});

test('a record from before a rule was added is replayed to its end without that rule', (t) => {
  const data = copyReleasedFolder(t, '6ed37a5d/single-node');
  const { problem, gap } = replayRecords(data);
  t.deepEqual([problem, gap], [undefined, undefined]);
  const text = fs.readFileSync(recordOf(data, 'A'), 'utf8');
  fs.writeFileSync(recordOf(data, 'A'), text.replace('"version":2', '"version":2,"rules":3'));
  t.match(
    replayRecords(data).problem ?? '',
    /the rules produce a different number/,
    'its reads waited, and ours do not',
  );
  t.end();
});

test('an own node is not accused if our rules have been corrected since it wrote its record', (t) => {
  const data = copyReleasedFolder(t, '6ed37a5d/single-node');
  const text = fs.readFileSync(recordOf(data, 'A'), 'utf8');
  // Today's rules act differently from those of this record.
  const replayedAs = (rules) => {
    const start = `"version":2,"rules":${rules},"isOwn":true`;
    fs.writeFileSync(
      recordOf(data, 'A'),
      text.replace(/,"isOwn":false/g, '').replaceAll('"version":2', start),
    );
    return replayRecords(data, undefined, { ...limitedDatabase });
  };
  const { problem, gap } = replayedAs(3);
  t.equal(problem, undefined);
  t.match(gap ?? '', /the record was written by an earlier version/);
  t.match(replayedAs(latestRulesRevision).problem ?? '', /the rules produce a different number/);
  t.end();
});

test('a replay ends without a fault where the folder of a node is missing', (t) => {
  const data = copyReleasedFolder(t);
  fs.rmSync(join(data, 'B'), { recursive: true });
  const { problem, gap } = replayRecords(data);
  t.equal(problem, undefined);
  t.match(gap ?? '', /node B sent a message during a period that is missing from its record/);
  t.end();
});

test('a record from a later version is refused', (t) => {
  const data = copyReleasedFolder(t);
  fs.appendFileSync(recordOf(data, 'A'), '\n{"life":1,"version":4}\n');
  t.throws(() => replayRecords(data), /format version 4/);
  t.end();
});

longTest('a record that is too large for a string is replayed up to the limit', (t) => {
  const data = copyReleasedFolder(t, '6ed37a5d/single-node');
  // The zeros in between take no room on the disk.
  const file = fs.openSync(recordOf(data, 'A'), 'r+');
  for (let place = 1e6; place < 6 * maxRecordBytes; place += 1e6) fs.writeSync(file, '\n', place);
  fs.closeSync(file);
  const { problem, gap } = replayRecords(data);
  t.equal(problem, undefined);
  t.match(gap ?? '', /node A's record reached its size limit/);
  t.end();
});

test('a record does not grow beyond its limit, also after a restart', (t) => {
  const path = join(createEmptyFolder(t), 'record.jsonl');
  for (const _life of [1, 2]) {
    const recorder = new NodeRecorder(path, 1000);
    for (let line = 0; line < 100; line++) {
      recorder.note({ event: { type: 'ElectionTimeout' }, line, safe: line, effects: 0 });
      recorder.write();
    }
  }
  t.equal(fs.statSync(path).size, 1000);
  t.end();
});
