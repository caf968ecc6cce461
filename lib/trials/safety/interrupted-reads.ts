// Scripts in which clients read at a node whose leadership was interrupted, by a crash or by
// another leader (thesis §6.4). A read asks to be served either after a round of heartbeats
// ('index', for ReadIndex) or from the leader's lease ('lease').

import type { Run } from '../../cluster/run.ts';
import { startElection } from '../drivers/deliver.ts';
import {
  findOrWaitForLeader,
  waitForLeader,
  expectReplicated,
  expectAnswered,
} from '../drivers/expectations.ts';
import type { ShortRun } from '../trial.ts';
import { isolate, firstNodeIds, nodesExcept, restartAll } from '../trial.ts';

/**
 * Exposes a stale read after a restart: even a single node's state machine is behind until the node
 * learns what is committed.
 */
export const readsAfterRestart: ShortRun = {
  name: 'reads-after-restart',
  runs: 2,
  nodes: (seed) => firstNodeIds(seed % 2 === 0 ? 1 : 3),
  play(run, seed, { restarts }) {
    if (!restarts) return;
    expectAnswered(run, { client: 'Ann', sequence: 1, command: 'x=1' });

    const { nodes } = run.cluster;
    for (const node of nodes) run.crash(node);
    restartAll(run);

    for (const node of nodes) {
      for (const read of ['index', 'lease'] as const) {
        run.request(node, { client: `${read}-${node}`, sequence: 1, command: 'x?', read });
      }
    }
    waitForLeader(run);
  },
};

/**
 * A leader may number its heartbeats, and hold a read until a certain number is acknowledged. If
 * the read wrongly survives into a term in which the count starts over, it blocks later reads until
 * the count is that high again. So the first term lasts longer than a client is willing to wait.
 */
const firstTermMs = 3000;

/**
 * Exposes a pending read that survives its term and blocks later reads. A leader is deposed during
 * a read, and is elected again.
 */
export function leadAgainAfterRead(run: Run): void {
  run.runFor(firstTermMs);
  const firstLeader = findOrWaitForLeader(run).id;
  isolate(run, firstLeader);
  run.request(firstLeader, { client: 'Cleo', sequence: 1, command: 'x?', read: 'index' });

  waitForLeader(run, nodesExcept(run, firstLeader));
  run.heal();
  expectReplicated(run, 'y=1');

  // Make the first leader campaign again, unless it leads already.
  const secondLeader = findOrWaitForLeader(run).id;
  if (secondLeader === firstLeader) return;
  run.crash(secondLeader);
  startElection(run, nodesExcept(run, secondLeader), firstLeader);
}
