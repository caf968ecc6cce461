// ClusterProcesses runs the nodes of a cluster, and sends them *orders*, such as new voters or links
// to cut. Here, the nodes are stand-ins that only record those orders.

import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { ClusterProcesses } from '../../../apps/database/processes.ts';

/** The voters are A, B, and C, of which A leads. `orders` collects pairs of a node and an order. */
function pretendToRun(...runningIds: string[]) {
  const processes = new ClusterProcesses(createClusterConfig(3, 8000), [], () => {});
  const orders = [];
  for (const id of runningIds) processes.running.set(id, {});
  processes.statusOf = async (id) => {
    return { id, role: id === 'A' ? 'leader' : 'follower', voters: ['A', 'B', 'C'] };
  };
  processes.administer = async (id, order) => void orders.push([id, order]);
  return { processes, orders };
}

test('a node is removed only if a majority of the remaining voters answers', async (t) => {
  const { processes, orders } = pretendToRun('A', 'C');
  // Two seconds pass with each look at the clock.
  let nowMs = 0;
  t.capture(performance, 'now', () => (nowMs += 2000));

  // Without C, the voters would be A and B, of which only A runs.
  const refusal = await processes.remove('C').catch(({ message }) => message);
  await processes.remove('B');

  // "There was no response from B within 5 seconds. Node C was not removed, because …"
  t.match(refusal, /^There was no response from B within 5 seconds\..* C was not removed/);
  t.deepEqual(orders, [['A', { voters: ['A', 'C'] }]], 'only the node that is down is removed');
});

test('a cut keeps the earlier cuts, but not those that were healed', async (t) => {
  const { processes, orders } = pretendToRun('A', 'B', 'C');

  await processes.cut('A', ['B']);
  await processes.cut('C');
  await processes.heal();
  await processes.cut('A', ['C']);

  const cutsOfA = orders.filter(([id]) => id === 'A').map(([, { cut }]) => cut);
  t.deepEqual(cutsOfA, [['B'], ['B', 'C'], [], ['C']]);
});

test('`heal` fails unless every node has healed', async (t) => {
  const { processes } = pretendToRun('A', 'B', 'C');
  processes.administer = (id) => Promise.reject(new Error(`Node ${id} did not respond.`));

  const outcome = await processes.heal().catch(({ message }) => message);

  t.match(outcome, /did not respond/);
});
