// Runs a real cluster for a test.

import fs from 'node:fs';
import { join } from 'node:path';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { Client } from '../../../apps/database/client.ts';
import type { ClusterFile } from '../../../apps/database/cluster-file.ts';
import { readClusterFile } from '../../../apps/database/cluster-file.ts';
import { ClusterProcesses } from '../../../apps/database/processes.ts';
import { packageRoot } from '../../../lib/root.ts';

type Use = (processes: ClusterProcesses, client: Client) => Promise<void>;

const slot = process.pid % 400;

/**
 * The `--port` of this process's clusters. Tests run in several processes at once, often with adjacent IDs, and a cluster takes
 * the ports right after this one and those 100 higher.
 */
export const port = 17_000 + 200 * Math.floor(slot / 10) + 10 * (slot % 10);

/** Writes the file of the cluster into the folder. No node is started yet. */
export function prepareProcesses(
  cluster: ClusterFile,
  data: string,
  flags: readonly string[] = [],
) {
  fs.writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
  return new ClusterProcesses(cluster, [...nodeProgram(data), ...flags], () => undefined);
}

export const nodeProgram = (data: string) => [
  join(packageRoot, 'bin/raft-notebook.js'),
  'node',
  '--data',
  data,
];

/** Runs a cluster in the folder. One that is there already gets other addresses. */
export async function withCluster(data: string, flags: readonly string[], use: Use): Promise<void> {
  const file = join(data, 'cluster.json');
  const fresh = createClusterConfig(3, port);
  const cluster = fs.existsSync(file) ? { ...readClusterFile(file), nodes: fresh.nodes } : fresh;
  await withProcesses(prepareProcesses(cluster, data, flags), use);
}

/** Runs the voters, from when they have a leader until `use` is done. */
export async function withProcesses(processes: ClusterProcesses, use: Use): Promise<void> {
  const { voters } = processes.cluster;
  for (const id of voters) processes.start(id);
  try {
    await processes.leader(60_000);
    await use(processes, new Client(voters.map((id) => processes.urlOf(id))));
  } finally {
    await processes.stop();
  }
}
