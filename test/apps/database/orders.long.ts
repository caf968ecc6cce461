// An *order* is a command for `raft-notebook cluster`, such as `crash B`. It must be answered with
// OK only if it was carried out.

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { port, withCluster } from './clusters.ts';
import { createEmptyFolder } from './folders.ts';
import { startInteractiveCli } from './terminal.ts';

test('an order that was not carried out gets the reason instead of OK', async (t) => {
  const data = createEmptyFolder(t);
  const flags = ['--data', data, '--nodes', '1', '--port', `${port}`];
  const cluster = startInteractiveCli(t, packageRoot, ['cluster', ...flags]);
  await cluster.type('set x 1\n', /OK/);
  const order = async (body) =>
    (await fetch(`http://localhost:${port + 8}/`, { method: 'POST', body })).text();

  t.match(await order('remove Z'), /^There is no node Z/);
  t.match(await order('remove G'), /^Node G is not a voter/);
  t.match(await order('cut A A'), /^Node A has no link to itself/);
  t.match(await order('heal A'), /^Nothing was done/);
  t.match(await order('crash A B'), /^Nothing was done/);

  // Without its disk file, A refuses to start.
  t.equal(await order('crash A'), 'OK');
  rmSync(join(data, 'A', 'disk.log'));
  t.match(await order('start A'), /^Node A is not running/);
  await cluster.stop();
});

test('a cut keeps the earlier cuts, and `heal` fails unless every node has healed', async (t) => {
  await withCluster(createEmptyFolder(t), [], async (processes) => {
    const { administer } = processes;
    const cutsOf = {};
    processes.administer = async (id, order) => {
      await administer.call(processes, id, order);
      cutsOf[id] = order.cut;
    };
    await processes.heal();

    await processes.cut('A', ['B']);
    await processes.cut('C');
    t.deepEqual(cutsOf.A, ['B', 'C']);

    await processes.heal();
    await processes.cut('A', ['C']);
    t.deepEqual(cutsOf.A, ['C'], 'healed links stay healed');

    processes.administer = (id) => Promise.reject(new Error(`Node ${id} did not respond.`));
    t.match(await processes.heal().catch(({ message }) => message), /did not respond/);
  });
});
