// Runs a real cluster for a test.

import fs from 'node:fs';
import { join } from 'node:path';
import { newCluster } from '../../../apps/cli/cluster.ts';
import { Client } from '../../../apps/database/client.ts';
import { readCluster } from '../../../apps/database/cluster-file.ts';
import { Processes } from '../../../apps/database/processes.ts';
import { root } from '../../../lib/root.ts';

/** Runs a cluster in the folder. One that is there already gets other addresses. */
export async function withCluster(
  data: string,
  flags: readonly string[],
  use: (processes: Processes, client: Client) => Promise<void>,
): Promise<void> {
  const file = join(data, 'cluster.json');
  const fresh = newCluster(3, 22_000 + (process.pid % 800));
  const cluster = fs.existsSync(file) ? { ...readCluster(file), nodes: fresh.nodes } : fresh;
  fs.writeFileSync(file, JSON.stringify(cluster));
  const program = [join(root, 'bin/raft-notebook.js'), 'node', '--data', data, ...flags];
  const processes = new Processes(cluster, program, () => undefined);
  for (const id of cluster.voters) processes.start(id);
  try {
    await processes.leader(60_000);
    await use(processes, new Client(cluster.voters.map((id) => processes.urlOf(id))));
  } finally {
    await processes.stop();
  }
}
