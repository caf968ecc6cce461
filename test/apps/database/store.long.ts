// A real node limits the size of its store and the number of sessions, and says so over HTTP. A
// *session* is a client's latest sequence number and result, by which a retry is recognized. A
// client either names itself, or registers to get a name from the cluster.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { formatDiskLine } from '../../../apps/database/disk-format.ts';
import { computeDiskOwner } from '../../../apps/database/folder.ts';
import { port, prepareProcesses, withProcesses } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';

// With a single voter, a busy machine causes no elections.
const cluster = createClusterConfig(1, port);

/** Runs the node during `use(ask, client)`. `ask` sends a request, and returns [status, text]. */
function withNode(data, use) {
  const processes = prepareProcesses(cluster, data);
  const ask = async (method, path, body?) => {
    const response = await fetch(processes.urlOf('A') + path, { method, body });
    return [response.status, (await response.text()).trimEnd()];
  };
  return withProcesses(processes, (_, client) => use(ask, client));
}

test('a retry after 1,100 other clients and a restart is not executed again', async (t) => {
  const data = createEmptyFolder(t);
  // The value is so long that a session keeps only its hash.
  const value = 'long'.repeat(50);
  let writePaths;

  await withNode(data, async (ask) => {
    // Two clients write x: one that names itself, and one that has registered.
    const [, registeredName] = await ask('POST', '?session');
    writePaths = ['a', registeredName].map((name) => `x?client=${name}&sequence=1`);
    for (const path of writePaths) {
      const reply = await ask('PUT', path, value);
      t.deepEqual(reply, [200, value]);
    }

    // Then 22 * 50 others overwrite x. That is more than the 1,000 sessions of earlier releases.
    for (let round = 0; round < 22; round++) {
      const write = (_, number) => ask('PUT', `x?client=c${round}n${number}&sequence=1`, 'newer');
      await Promise.all(Array.from({ length: 50 }, write));
    }
  });

  await withNode(data, async (ask, client) => {
    for (const path of writePaths) {
      const retry = await ask('PUT', path, value);
      const [otherValueStatus] = await ask('PUT', path, `${value}!`);

      t.deepEqual(retry, [200, value], 'a retry gets the first result');
      t.equal(otherValueStatus, 409, 'another value under the same number is refused');
    }
    t.equal(await client.get('x'), 'newer');
  });
});

test('a write in an unknown session is refused, and a replay does not call that a fault', async (t) => {
  const data = createEmptyFolder(t);
  // This has the form of a registered name, but the cluster has never given it out.
  const unknownSession = `session-${'0'.repeat(32)}`;

  await withNode(data, async (ask, client) => {
    await client.set('x', '1');

    const [status] = await ask('PUT', `x?client=${unknownSession}&sequence=1`, '2');

    t.equal(status, 410);
    t.equal(await client.get('x'), '1');
  });

  // Replaying the node's events in the simulator finds no fault, but stops early, and says why.
  const { problem, gap } = replayRecords(data);
  t.equal(problem, undefined);
  t.match(gap, /this store has refused a write/);
});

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

test('an old store above the size limit opens, and refuses to grow until a key is deleted', async (t) => {
  const data = createEmptyFolder(t);
  writeOversizedDisk(data);

  await withNode(data, async (ask, client) => {
    t.equal(await client.get('logged'), '1', 'the entry in the old log is applied regardless');

    const [statusWhileFull] = await ask('PUT', 'x', '1');
    const clientError = await client.set('x', '1').catch(String);

    t.equal(statusWhileFull, 507);
    t.match(clientError, /The store is full/);

    await client.delete('large');
    const replyWithRoom = await ask('PUT', 'x', '1');

    t.deepEqual(replyWithRoom, [200, '1']);
  });
});
