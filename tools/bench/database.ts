// Runs the key-value database of chapter 13 as real processes, for the benchmarks that need one.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createClusterConfig } from '../../apps/cli/database/cluster.ts';
import { Client } from '../../apps/database/client.ts';
import { ClusterProcesses } from '../../apps/database/processes.ts';
import type { Checkout } from './checkout.ts';

/** The base port of the cluster. It differs from the default, which a user's cluster may have. */
export const databasePort = 16_000;

/** The address of node A. */
export const databaseUrl = `http://localhost:${databasePort + 1}/`;

/** Starts a new cluster in the folder `data`, calls `use` once it has a leader, and stops it. */
export async function withDatabase<T>(
  data: string,
  { bin }: Checkout,
  voters: number,
  use: (processes: ClusterProcesses) => Promise<T>,
): Promise<T> {
  const cluster = createClusterConfig(voters, databasePort);
  mkdirSync(data, { recursive: true });
  writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
  const discardOutput = () => undefined;
  const processes = new ClusterProcesses(cluster, [bin, 'node', '--data', data], discardOutput);

  try {
    for (const id of cluster.voters) processes.start(id);
    await processes.leader(60_000);
    return await use(processes);
  } finally {
    await processes.stop();
  }
}

/** Leaves the folder of a stopped cluster, with values of `bytes`, each from a new client. */
export const writeDatabase = (
  data: string,
  checkout: Checkout,
  { voters, writes, bytes }: Readonly<Record<'voters' | 'writes' | 'bytes', number>>,
): Promise<void> =>
  withDatabase(data, checkout, voters, async (processes) => {
    for (let key = 0; key < writes; key++) {
      await new Client(processes.urls()).set(`key${key}`, 'v'.repeat(bytes));
    }
  });
