// Exposes bugs in log repair, such as a follower that acknowledges its whole log instead of the part that the request matched. A
// former leader rejoins with many uncommitted entries that nobody else has (Fig. 7).

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  fireHeartbeat,
  deliverAtRandom,
  startElection,
  sendUniqueWrite,
} from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, firstNodeIds } from '../trial.ts';

export const divergentTail: ShortRun = {
  name: 'old-tail',
  runs: 5,
  ignoresAbilities: true,
  runsBesideHeavy: 3,
  nodes: (seed) => firstNodeIds(seed % 3 === 2 ? 5 : 3),
  play: (run) => repairDivergentTail(run, run.random),
};

/**
 * The first leader appends entries that reach everybody, and then more that reach nobody. The others hold two more elections. The
 * last leader knows nothing about the first one's log, and probes it with heartbeats.
 */
function repairDivergentTail(run: Run, random: Random): void {
  const { nodes } = run.cluster;
  const first = random.pick(nodes);
  const others = nodes.filter((id) => id !== first);
  const second = random.pick(others);
  const last = random.pick(others);
  const deliverAmong = (group: readonly NodeId[]) =>
    deliverAtRandom(run, random, group, { arrive: 1, duplicate: 0, maxMessages: 200 });
  const append = (node: NodeId, low: number, high: number) => {
    for (let remaining = random.between(low, high); remaining > 0; remaining--) {
      sendUniqueWrite(run, node);
    }
  };
  startElection(run, nodes, first);
  deliverAmong(nodes);
  append(first, 1, 5);
  deliverAmong(nodes);
  append(first, 4, 9);
  run.dropAll();
  startElection(run, others, second);
  deliverAmong(others);
  // In some runs, the first leader campaigns instead, and again once it has learned the term. Its log is longer, but less up to date.
  const firstCampaigns = random.chance(0.4);
  append(second, firstCampaigns ? 1 : 4, firstCampaigns ? 2 : 9);
  if (firstCampaigns) {
    deliverAmong(others);
    run.dropAll();
    for (let times = 0; times < 2; times++) {
      startElection(run, nodes, first);
      deliverAmong(nodes);
    }
    return;
  }
  // The second leader's entries reach either all of its followers or only the next leader, which then has to commit them.
  if (random.chance(0.5)) deliverAmong(others);
  else deliverAmong([second, last]);
  run.dropAll();
  // Two timeouts without replies make the second leader step down under CheckQuorum (thesis §6.2).
  for (let count = 0; count < 2 && last !== second; count++) {
    run.attempt({ type: 'timeout', node: second, timer: 'election' });
  }
  startElection(run, others, last);
  // The last leader's first entries may be lost. Then its followers get only its heartbeats.
  const entriesArrive = random.chance(0.5);
  const until = () => !entriesArrive && leads(run, last);
  deliverAtRandom(run, random, others, { arrive: 1, duplicate: 0, maxMessages: 200, until });
  append(last, 0, 2);
  if (entriesArrive) deliverAmong(others);
  run.dropAll();
  const lateIds = new Set<number>();
  const delaysFollowUps = random.chance(0.5);
  for (let heartbeats = 0; heartbeats < 3 && !run.violation; heartbeats++) {
    fireHeartbeat(run, last);
    deliverAtRandom(run, random, nodes, {
      arrive: 1,
      duplicate: 0,
      maxMessages: 200,
      lateIds,
      delaysFollowUps,
    });
  }
}
