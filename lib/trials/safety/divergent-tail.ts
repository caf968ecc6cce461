// A run in which a former leader comes back with many entries that nobody else has (Fig. 7).

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { beat, exchange, startElection, write } from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, nodesNamed } from '../trial.ts';

export const oldTail: ShortRun = {
  name: 'old-tail',
  runs: 5,
  ignoresAbilities: true,
  runsBesideHeavy: 3,
  nodes: (seed) => nodesNamed(seed % 3 === 2 ? 5 : 3),
  play: (run) => replaceOldTail(run, run.random),
};

/**
 * The first leader appends entries that reach everybody, and then more that reach nobody. The others elect two more leaders. The
 * last of them does not know what the first one has, and finds out with heartbeats.
 */
function replaceOldTail(run: Run, random: Random): void {
  const { nodes } = run.cluster;
  const first = random.pick(nodes);
  const others = nodes.filter((id) => id !== first);
  const second = random.pick(others);
  const last = random.pick(others);
  const among = (group: readonly NodeId[]) =>
    exchange(run, random, group, { arrive: 1, duplicate: 0, most: 200 });
  const append = (node: NodeId, low: number, high: number) => {
    for (let left = random.between(low, high); left > 0; left--) write(run, node);
  };
  startElection(run, nodes, first);
  among(nodes);
  append(first, 1, 5);
  among(nodes);
  append(first, 4, 9);
  run.dropAll();
  startElection(run, others, second);
  among(others);
  // Sometimes, the first one asks for votes, and again once it has learned the term. Its log is longer, but older.
  const asks = random.chance(0.4);
  append(second, asks ? 1 : 4, asks ? 2 : 9);
  if (asks) {
    among(others);
    run.dropAll();
    for (let times = 0; times < 2; times++) {
      startElection(run, nodes, first);
      among(nodes);
    }
    return;
  }
  // Sometimes, the next leader has to commit these.
  if (random.chance(0.5)) among(others);
  else among([second, last]);
  run.dropAll();
  // A leader that hears from nobody steps down (thesis §6.2).
  for (let count = 0; count < 2 && last !== second; count++) {
    run.attempt({ type: 'timeout', node: second, timer: 'election' });
  }
  startElection(run, others, last);
  // Its first entries may be lost. Then the others hear only its heartbeats.
  const isHeard = random.chance(0.5);
  const until = () => !isHeard && leads(run, last);
  exchange(run, random, others, { arrive: 1, duplicate: 0, most: 200, until });
  append(last, 0, 2);
  if (isHeard) among(others);
  run.dropAll();
  const late = new Set<number>();
  const isShort = random.chance(0.5);
  for (let beats = 0; beats < 3 && !run.violation; beats++) {
    beat(run, last);
    exchange(run, random, nodes, { arrive: 1, duplicate: 0, most: 200, late, isShort });
  }
}
