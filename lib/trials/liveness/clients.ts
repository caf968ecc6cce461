// Trials of client sessions and reads: a retried command is executed once, its client gets an answer, and no read is stale.

import type { Random, Timing } from '../../cluster/random.ts';
import { electionTimeout, heartbeatInterval, seededTiming } from '../../cluster/random.ts';
import { Run } from '../../cluster/run.ts';
import type { NodeId, RaftNode } from '../../node/contract.ts';
import { sayValue } from '../../trace/words.ts';
import { changeTo } from '../drivers/administrator.ts';
import {
  Command,
  currentLeader,
  elect,
  leaderOf,
  serve,
  waitFor,
} from '../drivers/expectations.ts';
import { leadAgainAfterRead } from '../safety/interrupted-reads.ts';
import { crashBeforeCommit } from './replication.ts';
import type { ShortRun, Trial } from '../trial.ts';
import { expect, leads, miss, missedIn, nodesNamed, others, restartAll } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

const append = { client: 'Ann', sequence: 1, command: 'x+=a' };

/** Exposes missing or wrong deduplication, such as one session that all clients share. */
export const exactlyOnce: Trial = {
  name: 'exactly-once',
  title: 'A command that is sent twice is executed once',
  paper: '§8, thesis §6.3',
  says: 'A client appends to a key, and sends the same command again. A read shows that it was executed once.',
  runs: 1,
  nodes: () => nodesNamed(3),
  play: (run) =>
    expect(run, symptoms.unsafeRetry, (run) => {
      serve(run, append);
      serve(run, append);
      const { result } = serve(run, { client: 'Ben', sequence: 1, command: 'x?' });
      if (result === undefined) miss('the answer to x? has no result');
      if (result !== 'a')
        miss(`Ann sent x+=a twice with one number, and x? gives ${sayValue(result)}`);
    }),
};

/** Exposes a new leader that never answers a retry of a command that its predecessor appended. */
export const retries: Trial = {
  name: 'retries',
  title: 'A new leader answers a client that asks again',
  paper: '§8, thesis §6.3, §6.4',
  says: 'A leader crashes before it answers. The client asks only the next leader, before or after that has committed anything, and gets its answer. So does every kind of read, even if that node has led before.',
  runs: 4,
  nodes: () => nodesNamed(3),
  play(run, seed) {
    // Seed 0: the old leader commits the entry. 1: the new leader does, before the retry. 2: after the retry. 3: a leader is
    // reelected.
    if (seed % 4 === 3) leadAgainAfterRead(run);
    else if (seed % 4 === 0) {
      serve(run, append);
      run.crash(currentLeader(run).id);
    } else crashBeforeCommit(run, new Command(run, append));
    if (seed % 4 === 2) retryAtNewLeader(run);
    serve(run, append);
    serve(run, { client: 'Ben', sequence: 1, command: 'x?', read: 'index' });
    serve(run, { client: 'Ben', sequence: 2, command: 'x?', read: 'lease' });
    serve(run, { client: 'Ann', sequence: 2, command: 'x+=b' });
  },
};

/** The client retries at the next leader as soon as that is elected. */
function retryAtNewLeader(run: Run): void {
  const leader = () => run.cluster.nodes.find((id) => run.cluster.isUp(id) && leads(run, id));
  const node = waitFor(run, 1000, leader);
  if (node !== undefined) run.request(node, append);
}

/** A lease must hold even if elections start as early as they may, and take almost no time. */
const earliestElections = (random: Random): Timing => ({
  ...seededTiming(random, { low: 1, high: 3 }),
  election: () => electionTimeout.low + random.between(0, 30),
});

/** A client writes as soon as there is a new leader, and then others read at the old one. */
function readAtOldLeader(run: Run, old: NodeId): void {
  const write = new Command(run, { client: 'Ben', sequence: 2, command: 'x=2' });
  const next = () => others(run, old).find((id) => leads(run, id));
  const id = waitFor(run, 1000, next);
  if (id === undefined) return;
  write.sendTo({ id, term: run.stateOf(id).currentTerm ?? 0 });
  waitFor(run, 200, () => write.answer);
  run.request(old, { client: 'Ann', sequence: 1, command: 'x?', read: 'lease' });
  run.request(old, { client: 'Cleo', sequence: 1, command: 'x?', read: 'index' });
  run.runFor(100);
}

/** Waits until just after the leader's next CheckQuorum, when fresh replies have arrived. It then takes two more checks to depose it. */
const passQuorumCheck = (run: Run, leader: NodeId): void =>
  run.runFor(
    (run.cluster.timerDue(leader, 'election') ?? 0) - run.cluster.now + heartbeatInterval + 10,
  );

const sizes = [3, 3, 3, 4, 5, 6, 7];

/**
 * Exposes a deposed leader that serves a stale read, because it skips the quorum round or its lease is too long. It is partitioned
 * away with the largest possible minority: two followers, in a cluster of seven.
 */
export const readsAtOldLeader: ShortRun = {
  name: 'reads-at-old-leader',
  runs: sizes.length,
  nodes: (seed) => nodesNamed(sizes[seed % sizes.length] ?? 3),
  timing: earliestElections,
  play(run) {
    serve(run, { client: 'Ben', sequence: 1, command: 'x=1' });
    const old = elect(run).id;
    const minority = [old, ...others(run, old).toReversed()].slice(
      0,
      (run.cluster.nodes.length - 1) / 2,
    );
    const majority = others(run, ...minority);
    passQuorumCheck(run, old);
    run.partition(minority, majority);
    // Only the first node of the majority can win. A split vote would give the old leader time to step down.
    const voters = majority.slice(1);
    for (const from of voters) for (const to of voters) if (from !== to) run.cut(from, to);
    readAtOldLeader(run, old);
    // The old leader learns of the new term while its reads are still pending.
    run.heal();
    run.runFor(2 * heartbeatInterval);
  },
};

/** Exposes a leader that extends its lease with the replies of learners. It is partitioned away together with them. */
export const leaseWithLearners: ShortRun = {
  name: 'lease-with-learners',
  runs: 2,
  nodes: () => nodesNamed(7),
  timing: earliestElections,
  play(run, seed, { clients }) {
    if (!clients) return;
    const old = elect(run).id;
    const [second = '', third = '', slow = '', ...learners] = others(run, old);
    changeTo(run, [old, second, third]);
    serve(run, { client: 'Ben', sequence: 1, command: 'x=1' });
    if (elect(run).id !== old) return;
    passQuorumCheck(run, old);
    restartAll(run);
    // One new node never catches up, so the others stay learners. With the leader, they are most of the nodes.
    run.partition([old, ...learners], [second, third], [slow]);
    run.change(old, ...run.cluster.nodes);
    readAtOldLeader(run, old);
  },
};

/** Whether a leader answers a read without contacting its followers. Only then does it matter how soon they may vote for another. */
export function usesLeases(node: RaftNode): boolean {
  const run = new Run(node, { nodes: nodesNamed(3), seed: 1 });
  if (missedIn(() => serve(run, 'x=1'))) return false;
  const leader = leaderOf(run)?.id ?? 'A';
  // It may have a lease only for a part of each heartbeat interval.
  return [1, 2, 3, 4, 5].some((sequence) => {
    run.runFor(12);
    const read = { client: 'Ann', sequence, command: 'x?', read: 'lease' } as const;
    const { effects = [] } = run.request(leader, read);
    // The same step may also answer an earlier read that went through the log.
    return effects.some(
      (effect) => effect.type === 'answer' && effect.applied && effect.sequence === sequence,
    );
  });
}
