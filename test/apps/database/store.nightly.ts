// A real node limits the size of its store. refusals.test.ts checks that limit with a few large
// values, and this file with a real disk that has very many keys.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { formatDiskLine } from '../../../apps/database/disk-format.ts';
import { computeDiskOwner } from '../../../apps/database/folder.ts';
import { port, prepareProcesses, withProcesses } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';

// With a single voter, a busy machine causes no elections.
const cluster = createClusterConfig(1, port);

/** Writes A's disk in format version 2, which had no size limit, with a store above 100 MB. */
function writeOversizedDisk(data) {
  // Each small key counts about 408 bytes, so they are just below the limit. `large` exceeds it.
  const machine = Object.fromEntries(Array.from({ length: 245_000 }, (_, key) => [`k${key}`, '1']));
  machine.large = 'v'.repeat(1_000_000);

  const snapshotEnd = { lastIncludedIndex: 1, lastIncludedTerm: 1 };
  const snapshot = { ...snapshotEnd, machine, sessions: {}, configuration: [['A']] };
  const log = { ...snapshotEnd, from: 2, entries: [{ term: 1, command: 'logged=1' }] };
  fs.mkdirSync(join(data, 'A'));
  fs.writeFileSync(
    join(data, 'A/disk.log'),
    formatDiskLine({ version: 2, ...computeDiskOwner('A', cluster), first: 1 }) +
      formatDiskLine([1, { currentTerm: 1, votedFor: 'A', snapshot, log }]),
  );
}

test('an old disk with 245,000 keys opens, and refuses to grow until a key is deleted', async (t) => {
  const data = createEmptyFolder(t);
  writeOversizedDisk(data);

  await withProcesses(prepareProcesses(cluster, data), async (_, client) => {
    t.equal(await client.get('logged'), '1', 'the entry in the old log is applied regardless');
    t.match(await client.set('x', '1').catch(String), /The store is full/);

    await client.delete('large');
    await client.set('x', '1');

    t.equal(await client.get('x'), '1');
  });
});
