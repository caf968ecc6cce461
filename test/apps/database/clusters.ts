// Runs a real database cluster for a test, with one child process for each node. `data` is the
// folder that holds cluster.json and each node's own folder.

import fs from 'node:fs';
import { join } from 'node:path';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { Client } from '../../../apps/database/client.ts';
import type { ClusterFile } from '../../../apps/database/cluster-file.ts';
import { readClusterFile } from '../../../apps/database/cluster-file.ts';
import { ClusterProcesses } from '../../../apps/database/processes.ts';
import { packageRoot } from '../../../lib/files/root.ts';

/** What a test does while the cluster runs. */
type Use = (processes: ClusterProcesses, client: Client) => Promise<void>;

/** Tests run in several processes at once. Each takes one of 400 sets of ports, by its ID. */
const slot = process.pid % 400;

/**
 * The `--port` of this process's clusters. A cluster takes fewer than ten ports right after this
 * one, and those 100 higher. So ten slots, ten ports apart, share a block of 200 ports.
 */
export const port = 17_000 + 200 * Math.floor(slot / 10) + 10 * (slot % 10);

/** Writes cluster.json into the folder. No node is started yet. Each node will get the flags. */
export function prepareProcesses(
  cluster: ClusterFile,
  data: string,
  flags: readonly string[] = [],
) {
  fs.writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
  return new ClusterProcesses(cluster, [...nodeProgram(data), ...flags], () => undefined);
}

/** The script and the arguments that run a node, except for the node's name, which comes last. */
export const nodeProgram = (data: string) => [
  join(packageRoot, 'bin/raft-notebook.js'),
  'node',
  '--data',
  data,
];

/** Runs a new cluster of three nodes, or the one in the folder, on this process's ports. */
export async function withCluster(data: string, flags: readonly string[], use: Use): Promise<void> {
  const file = join(data, 'cluster.json');
  const fresh = createClusterConfig(3, port);
  const cluster = fs.existsSync(file) ? { ...readClusterFile(file), nodes: fresh.nodes } : fresh;
  await withProcesses(prepareProcesses(cluster, data, flags), use);
}

/** Starts the voters, waits for a leader, calls `use`, and then kills all nodes. */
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
