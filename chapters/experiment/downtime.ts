// Repeats the experiment of Figure 16 (§9.3): a leader crashes, and we measure how long the cluster is without one.
// The setup is that of the thesis, chapter 9, which tells more about it than the paper.

import { Cluster } from '../../lib/cluster/cluster.ts';
import type { Start } from '../../lib/cluster/cluster.ts';
import type { Random, Timing } from '../../lib/cluster/random.ts';
import { randomFrom } from '../../lib/cluster/random.ts';
import { nextAct, nextDueAt } from '../../lib/cluster/schedule.ts';
import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import { Log } from '../../lib/node/log.ts';
import { partitions } from '../06-partitions/partitions.ts';
import { patienceMs } from './durations.ts';

/** Durations that are all equally likely. */
export interface Range {
  readonly lowMs: number;
  readonly highMs: number;
}

/** Where the broadcast time goes. */
export interface Delays {
  /** Every message, one way. */
  readonly network: Range;
  /** Before a node answers a candidate. */
  readonly disk: Range;
}

/** Our assumption, not the paper's: it gives only the sum. Its network was a LAN, so the disk gets most of the time. */
const assumed: Delays = {
  network: { lowMs: 0.25, highMs: 0.75 },
  disk: { lowMs: 12, highMs: 16 },
};

/** Like the paper, we settle for fewer crashes where elections keep failing, because those take longest to play. */
const mostCrashes = 1000;
const mostWithoutLeader = 100;

const survivors = ['B', 'C', 'D', 'E'];

const inTerm1 = (entries: number) => ({
  currentTerm: 1,
  votedFor: 'A',
  leaderId: 'A',
  log: Log.of(Array.from({ length: entries }, () => ({ term: 1, command: 'x=1' }))),
});

/** The followers' logs all differ in length, so only B and C can get three votes. */
const start: Start = {
  A: { ...inTerm1(4), role: 'leader', nextIndex: { B: 5, C: 5, D: 5, E: 5 } },
  B: inTerm1(4),
  C: inTerm1(3),
  D: inTerm1(2),
  E: inTerm1(1),
};

/** The downtime of each crash in milliseconds, or Infinity if our patience ran out. The same timeouts always give the same list. */
export function* downtimes(timeout: Range, delays = assumed): Generator<number, void> {
  const random = randomFrom(1);
  let withoutLeader = 0;
  for (let crash = 0; crash < mostCrashes && withoutLeader < mostWithoutLeader; crash++) {
    const ms = downtime(timeout, delays, random);
    if (ms === Infinity) withoutLeader++;
    yield ms;
  }
}

/** From the crash until all survivors have heard from one new leader. */
function downtime(timeout: Range, { network, disk }: Delays, random: Random): number {
  // To the microsecond: in whole milliseconds, timers would tie far more often than real ones do.
  const draw = ({ lowMs, highMs }: Range) => random.between(lowMs * 1000, highMs * 1000) / 1000;
  const heartbeatMs = timeout.lowMs / 2;
  const timing: Timing = {
    latency: ({ type }) => draw(network) + (type === 'RequestVoteReply' ? draw(disk) : 0),
    election: () => draw(timeout),
    heartbeat: () => heartbeatMs,
    contact: () => timeout.lowMs,
  };
  const cluster = new Cluster(partitions, timing, { nodes: ['A', ...survivors], start });
  // The last heartbeat restarts all timers at almost the same moment, which invites a split vote.
  cluster.act({ type: 'timeout', node: 'A', timer: 'heartbeat' });
  const crashAt = cluster.now + draw({ lowMs: 0, highMs: heartbeatMs });
  // A is silent from here on, or it would use the time until its crash to make the logs equal.
  cluster.act({ type: 'crash', node: 'A' });
  while (nextDueAt(cluster) < crashAt + patienceMs) {
    const act = nextAct(cluster, random);
    if (act) cluster.act(act);
    if (hasNewLeader(cluster)) return cluster.now - crashAt;
  }
  return Infinity;
}

const leaderOf = ({ leaderId }: NodeState & { readonly leaderId?: NodeId | null }) => leaderId;

function hasNewLeader(cluster: Cluster): boolean {
  const leader = leaderOf(cluster.stateOf('B'));
  if (!leader || leader === 'A') return false;
  return survivors.every((id) => leaderOf(cluster.stateOf(id)) === leader);
}
