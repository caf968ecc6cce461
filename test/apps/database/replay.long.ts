// The records of real processes are replayed without a fault.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { clients } from '../../../chapters/09-clients/clients.ts';
import { replayRecords } from '../../../apps/cli/database/replay.ts';
import { packageRoot } from '../../../lib/root.ts';
import { withCluster } from './clusters.ts';
import { createEmptyFolder, copyReleasedFolder } from './folders.ts';

const recordOf = (data: string, node: string) => join(data, node, 'record.jsonl');
const slow = { timeout: 120_000 };

test('a released cluster goes on, also after a node has got a new disk', slow, async (t) => {
  const data = copyReleasedFolder(t);
  await withCluster(data, [], async (processes, client) => {
    const values = [await client.get('x'), await client.get('y'), await client.get('z')];
    t.deepEqual(values, ['2', 'two words', '3']);
    const { id } = await processes.leader();
    const node = id === 'A' ? 'B' : 'A';
    // Then all three have opened their folders.
    while (!['A', 'B', 'C'].every((each) => fs.existsSync(join(data, `${each}.receipt`)))) {
      await client.get('x');
    }
    await processes.crash(node);
    await client.set('x', '4');
    await processes.remove(node);
    for (const file of [`${node}/disk.log`, `${node}.receipt`]) fs.rmSync(join(data, file));
    await processes.add(node);
    t.equal(await client.get('x'), '4');
  });
  const { problem, gap, steps } = replayRecords(data);
  t.equal(problem, undefined, `no fault in ${steps} steps`);
  t.match(gap ?? '', /new disk|earlier version/);
});

test('the run of an own node is replayed with that node', slow, async (t) => {
  const data = createEmptyFolder(t);
  const flags = ['--node', join(packageRoot, 'chapters/09-clients/clients.ts')];
  await withCluster(data, flags, async (processes, client) => {
    await client.set('x', '1');
    await processes.crash((await processes.leader()).id);
    t.equal(await client.get('x'), '1');
  });
  const { problem, gap, steps } = replayRecords(data, undefined, clients);
  t.deepEqual([problem, gap], [undefined, undefined], `the same in ${steps} steps`);
  const without = replayRecords(data);
  t.equal(without.problem, undefined);
  t.match(without.gap ?? '', /pass the same program with `--node`/);

  for (const node of ['A', 'B', 'C']) {
    const text = fs.readFileSync(recordOf(data, node), 'utf8');
    fs.writeFileSync(recordOf(data, node), text.replaceAll('"isOwn":true', '"isOwn":false'));
  }
  t.match(replayRecords(data).problem ?? '', /After step/, 'other rules are noticed');
});
