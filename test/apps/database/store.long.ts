// Real nodes keep the sessions and the size of the store within their limits, and say so over HTTP.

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

function withNode(data, use) {
  const processes = prepareProcesses(cluster, data);
  const ask = async (method, path, body?) => {
    const response = await fetch(processes.urlOf('A') + path, { method, body });
    return [response.status, (await response.text()).trimEnd()];
  };
  return withProcesses(processes, (_, client) => use(ask, client));
}

test('a retry after 1,100 other clients and a restart is not executed again', async (t) => {
  const [data, value] = [createEmptyFolder(t), 'long'.repeat(50)];
  const paths = ['x?client=a&sequence=1'];
  await withNode(data, async (ask) => {
    paths.push(`x?client=${(await ask('POST', '?session'))[1]}&sequence=1`);
    for (const path of paths) t.deepEqual(await ask('PUT', path, value), [200, value]);
    for (let round = 0; round < 22; round++) {
      const write = (_, number) => ask('PUT', `x?client=c${round}n${number}&sequence=1`, 'newer');
      await Promise.all(Array.from({ length: 50 }, write));
    }
  });
  await withNode(data, async (ask, client) => {
    for (const path of paths) {
      t.deepEqual(await ask('PUT', path, value), [200, value]);
      t.equal((await ask('PUT', path, `${value}!`))[0], 409);
    }
    t.equal(await client.get('x'), 'newer');
  });
});

test('a write in an unknown session is refused, and a replay does not call that a fault', async (t) => {
  const data = createEmptyFolder(t);
  await withNode(data, async (ask, client) => {
    await client.set('x', '1');
    t.equal((await ask('PUT', `x?client=session-${'0'.repeat(32)}&sequence=1`, '2'))[0], 410);
    t.equal(await client.get('x'), '1');
  });
  const { problem, gap } = replayRecords(data);
  t.equal(problem, undefined);
  t.match(gap, /refused a write/);
});

test('a folder of version 2 above the size opens, refuses to grow, and accepts deletes', async (t) => {
  const data = createEmptyFolder(t);
  // The small keys alone are just below the limit.
  const machine = Object.fromEntries(Array.from({ length: 245_000 }, (_, key) => [`k${key}`, '1']));
  machine.large = 'v'.repeat(1_000_000);
  const last = { lastIncludedIndex: 1, lastIncludedTerm: 1 };
  const snapshot = { ...last, machine, sessions: {}, configuration: [['A']] };
  const log = { ...last, from: 2, entries: [{ term: 1, command: 'logged=1' }] };
  fs.mkdirSync(join(data, 'A'));
  fs.writeFileSync(
    join(data, 'A/disk.log'),
    formatDiskLine({ version: 2, ...computeDiskOwner('A', cluster), first: 1 }) +
      formatDiskLine([1, { currentTerm: 1, votedFor: 'A', snapshot, log }]),
  );
  await withNode(data, async (ask, client) => {
    t.equal(await client.get('logged'), '1');
    t.equal((await ask('PUT', 'x', '1'))[0], 507);
    t.match(await client.set('x', '1').catch(String), /The store is full/);
    await client.delete('large');
    t.deepEqual(await ask('PUT', 'x', '1'), [200, '1']);
  });
});
