// Exposes bugs in log repair, such as a follower that acknowledges its whole log instead of the
// part that the request matched. A former leader rejoins with a divergent tail: many uncommitted
// entries that nobody else has (Fig. 7).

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
  play: repairDivergentTail,
};

/** Nothing is lost or duplicated, but the order of delivery is random. */
const lossless = { arrive: 1, duplicate: 0, maxMessages: 200 };

/**
 * The first leader appends entries that reach everybody, and then more that reach nobody. The
 * others hold two more elections. The last leader knows nothing about the first leader's log, and
 * probes it with heartbeats.
 */
function repairDivergentTail(run: Run): void {
  const { random } = run;
  const { nodes } = run.cluster;
  const firstLeader = random.pick(nodes);
  const others = nodes.filter((id) => id !== firstLeader);
  const secondLeader = random.pick(others);
  // This may be the second leader again.
  const lastLeader = random.pick(others);

  startElection(run, nodes, firstLeader);
  deliverAmong(run, nodes);
  sendWrites(run, firstLeader, random.between(1, 5));
  deliverAmong(run, nodes);
  sendWrites(run, firstLeader, random.between(4, 9));
  run.dropAll();

  startElection(run, others, secondLeader);
  deliverAmong(run, others);

  // In some runs, the first leader campaigns instead of the last leader. Its log is longer than the
  // other nodes' logs, but less up to date.
  if (random.chance(0.4)) {
    sendWrites(run, secondLeader, random.between(1, 2));
    deliverAmong(run, others);
    run.dropAll();
    campaignTwice(run, firstLeader);
    return;
  }

  // The second leader's entries reach either all of its followers or only the last leader, which
  // then has to commit them.
  sendWrites(run, secondLeader, random.between(4, 9));
  deliverAmong(run, random.chance(0.5) ? others : [secondLeader, lastLeader]);
  run.dropAll();

  if (lastLeader !== secondLeader) {
    // Two timeouts without replies make a leader step down under CheckQuorum (thesis §6.2).
    run.attempt({ type: 'timeout', node: secondLeader, timer: 'election' });
    run.attempt({ type: 'timeout', node: secondLeader, timer: 'election' });
  }
  electLastLeader(run, lastLeader, others);
  probeWithHeartbeats(run, lastLeader);
}

/** In its first election, the candidate may only learn the current term. */
function campaignTwice(run: Run, candidate: NodeId): void {
  const { nodes } = run.cluster;
  for (let count = 0; count < 2; count++) {
    startElection(run, nodes, candidate);
    deliverAmong(run, nodes);
  }
}

/** The new leader's first entries may be lost. Then its followers get only its heartbeats. */
function electLastLeader(run: Run, leader: NodeId, group: readonly NodeId[]): void {
  const { random } = run;
  startElection(run, group, leader);
  const entriesArrive = random.chance(0.5);
  // To lose the entries, stop delivering as soon as the leader has won.
  const until = () => !entriesArrive && leads(run, leader);
  deliverAtRandom(run, random, group, { ...lossless, until });

  sendWrites(run, leader, random.between(0, 2));
  if (entriesArrive) deliverAmong(run, group);
  run.dropAll();
}

/**
 * Sends three heartbeats to all nodes. In half of the runs, whatever a reply prompts the leader to
 * send, such as a retry after a rejection, is held back.
 */
function probeWithHeartbeats(run: Run, leader: NodeId): void {
  const lateIds = new Set<number>();
  const delaysFollowUps = run.random.chance(0.5);
  for (let heartbeats = 0; heartbeats < 3 && !run.violation; heartbeats++) {
    fireHeartbeat(run, leader);
    deliverAtRandom(run, run.random, run.cluster.nodes, { ...lossless, lateIds, delaysFollowUps });
  }
}

function deliverAmong(run: Run, group: readonly NodeId[]): void {
  deliverAtRandom(run, run.random, group, lossless);
}

function sendWrites(run: Run, node: NodeId, count: number): void {
  for (let remaining = count; remaining > 0; remaining--) sendUniqueWrite(run, node);
}
