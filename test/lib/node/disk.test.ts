// A node's simulated disk. `synced` is what survives a crash, and `latest` adds the lazy writes,
// which don't wait for a sync. A write to the log can truncate it after the index `upTo`, discard
// it up to `lastIncludedIndex` (for a snapshot), and put `entries` at the index `from`.

import test from 'tape';
import { Log } from '../../../lib/node/log.ts';
import type { LogWrite, Write } from '../../../lib/node/contract.ts';
import type { Disk } from '../../../lib/node/disk.ts';
import { afterCrash, afterWrite, diskOf } from '../../../lib/node/disk.ts';

const entry = (term: number, command: string) => ({ term, command });
const threeEntries = [entry(1, 'a'), entry(1, 'b'), entry(1, 'c')];

/** The disk with which the tests start. A disk is immutable, so they can share it. */
const initial = diskOf({ currentTerm: 1, votedFor: null, log: threeEntries });

const write = (disk: Disk, fields: Write) => afterWrite(disk, { type: 'persist', fields });
const writeLazily = (disk: Disk, fields: Write) =>
  afterWrite(disk, { type: 'persist', fields, lazily: true });

/** The commands on disk after this write to the log a, b, c. */
function commandsAfter(logWrite: LogWrite) {
  const { log = Log.empty } = write(initial, { log: logWrite }).synced;
  return log.entriesFrom(1).map(({ command }) => command);
}

test('a disk holds the persistent fields of Figure 2 and no others', (t) => {
  const { synced } = diskOf({ currentTerm: 2, votedFor: 'A', commitIndex: 7, role: 'leader' });

  t.deepEqual(synced, { currentTerm: 2, votedFor: 'A' });
  t.end();
});

test('a write changes only the fields that it names', (t) => {
  const { currentTerm, votedFor, log } = write(initial, { votedFor: 'B' }).synced;

  t.deepEqual([currentTerm, votedFor, log?.lastIndex], [1, 'B', 3], 'the term and the log stay');
  t.deepEqual(initial.synced.votedFor, null, 'the earlier disk stays as it was');
  t.end();
});

test('entries are written at their indexes, and later entries stay unless they are truncated', (t) => {
  const [d, x, y] = [entry(2, 'd'), entry(2, 'x'), entry(2, 'y')];

  t.deepEqual(commandsAfter({ from: 4, entries: [d] }), ['a', 'b', 'c', 'd']);
  t.deepEqual(commandsAfter({ from: 2, entries: [x] }), ['a', 'x', 'c']);
  t.deepEqual(commandsAfter({ from: 3, entries: [x, y] }), ['a', 'b', 'x', 'y']);
  t.deepEqual(commandsAfter({ upTo: 1 }), ['a']);
  t.deepEqual(commandsAfter({ upTo: 0, from: 1, entries: [x] }), ['x'], 'both at once');
  t.end();
});

const discardTwo = { lastIncludedIndex: 2, lastIncludedTerm: 1 };

test('one write can store a snapshot, and discard the entries that it replaces', (t) => {
  const snapshot = { ...discardTwo, machine: { x: '1' }, sessions: {} };

  const { synced } = write(initial, { snapshot, log: discardTwo });

  t.deepEqual(synced.snapshot, snapshot);
  t.deepEqual(synced.log?.toJSON(), { ...discardTwo, entries: [entry(1, 'c')] });
  t.end();
});

test('a write to the log first truncates, then discards, and then stores its entries', (t) => {
  const discardBeyondEnd = { lastIncludedIndex: 9, lastIncludedTerm: 1 };

  t.deepEqual(commandsAfter({ upTo: 2, ...discardTwo }), [], 'c is truncated, a and b discarded');
  t.deepEqual(commandsAfter(discardBeyondEnd), [], 'all entries are discarded');
  t.deepEqual(commandsAfter({ ...discardTwo, from: 3, entries: [entry(2, 'x')] }), ['x']);
  t.end();
});

test('entries are refused if they would leave a gap, or start before the log does', (t) => {
  const entries = threeEntries;

  // "cannot write entries at index 5: the log on disk ends at 3, so a write must start at an index
  // from 1 to 4"
  t.throws(() => commandsAfter({ from: 5, entries }), /at index 5: .*index from 1 to 4/);
  t.throws(() => commandsAfter({ from: 0, entries }), /at index 0: .*index from 1 to 4/);
  t.throws(
    () => commandsAfter({ ...discardTwo, from: 2, entries }),
    /at index 2: .*index from 3 to 4/,
  );
  t.end();
});

test('a crash undoes a lazy write', (t) => {
  const disk = writeLazily(initial, { votedFor: 'C' });

  t.equal(disk.synced.votedFor, null, 'the vote is not durable yet');
  t.equal(afterCrash(disk).latest.votedFor, null, 'the vote is lost');
  t.end();
});

test('a lazy write survives a crash if a normal write came after it', (t) => {
  const withLazyVote = writeLazily(initial, { votedFor: 'C' });
  const withTerm = write(withLazyVote, { currentTerm: 2 });

  const { currentTerm, votedFor } = afterCrash(withTerm).synced;

  t.deepEqual([currentTerm, votedFor], [2, 'C']);
  t.end();
});
