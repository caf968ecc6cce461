// A run in which clients read right after an election, while replies to the last leader are still on their way (thesis §6.4).

import type { Random } from '../../cluster/random.ts';
import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import { beat, exchange, holdBack, startElection } from '../drivers/deliver.ts';
import type { ShortRun } from '../trial.ts';
import { leads, nodesNamed } from '../trial.ts';

export const readsAfterElection: ShortRun = {
  name: 'reads-after-election',
  runs: 3,
  nodes: (seed) => nodesNamed(seed % 3 === 2 ? 5 : 3),
  play: (run) => readAfterElection(run, run.random),
};

/**
 * The first leader sends many heartbeats. The last one is late. Then a node that has everything is elected, maybe the same one
 * again, and clients read before and after its first entry is committed.
 */
function readAfterElection(run: Run, random: Random): void {
  const { nodes } = run.cluster;
  const first = random.pick(nodes);
  const others = nodes.filter((id) => id !== first);
  const near = [first, ...others.slice(0, others.length / 2)];
  const far = others.filter((id) => !near.includes(id));
  const late = new Set<number>();
  const among = (...group: NodeId[]) =>
    exchange(run, random, group, { arrive: 1, duplicate: 0, most: 100, late });
  const ask = (node: NodeId, client: string, sequence: number, command: string) =>
    run.attempt({
      type: 'request',
      node,
      client,
      sequence,
      command,
      ...(isRead(command) && { read: 'index' }),
    });
  startElection(run, nodes, first);
  among(...nodes);
  for (let beats = random.between(3, 9); beats > 0; beats--) {
    beat(run, first);
    among(...nodes);
  }
  beat(run, first);
  holdBack(run, late);
  // The others miss these. Two of them come again when they would do something else.
  const commands = [
    ['Dan', 1, 'x+=0'],
    ['Ann', 1, 'x=1'],
    ['Ann', 2, 'x=2'],
    ['Ann', 1, 'x=1'],
    ['Cleo', 1, 'x=4 if x=3'],
    ['Ann', 3, 'x=3'],
    ['Cleo', 1, 'x=4 if x=3'],
  ] as const;
  for (const [client, sequence, command] of commands) {
    ask(first, client, sequence, command);
    // Dan asks again before his command is committed, so it may be in the log twice.
    if (client === 'Dan') ask(first, client, sequence, command);
    among(...near);
  }
  for (const envelope of [...run.cluster.inFlight]) {
    if (late.has(envelope.id)) continue;
    run.attempt({ type: 'drop', message: run.cluster.addressOf(envelope) });
  }
  const next = random.pick(near.slice(0, 2));
  startElection(run, next === first ? nodes : [next, ...far], next);
  const until = () => leads(run, next);
  exchange(run, random, [next, ...far], { arrive: 1, duplicate: 0, most: 100, late, until });
  ask(next, 'Ben', 1, 'x?');
  // A read may wait for a heartbeat. The others reject these, which confirms the leader and commits nothing.
  for (let beats = 0; beats < 3; beats++) beat(run, next);
  among(next, ...far);
  // After the second read, the late heartbeats arrive first.
  const old = new Set(late);
  late.clear();
  ask(next, 'Ben', 2, 'x?');
  for (const { id } of run.cluster.inFlight) if (!old.has(id)) late.add(id);
  among(next, ...far);
  late.clear();
  among(next, ...far);
  // Dan did not get his answer.
  ask(next, 'Dan', 1, 'x+=0');
  among(next, ...far);
  // Once the first leader follows the next one, it has no lease.
  beat(run, next);
  among(...nodes);
  beat(run, next);
  among(...nodes);
  const read = { client: 'Eve', sequence: 1, command: 'x?', read: 'lease' } as const;
  run.attempt({ type: 'request', node: first, ...read });
}
