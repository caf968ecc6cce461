// Trials of client sessions and reads: a retried command is executed once, and its client gets an answer.

import type { Run } from '../../cluster/run.ts';
import { formatValue } from '../../trace/format-values.ts';
import {
  TrackedCommand,
  findOrWaitForLeader,
  expectAnswered,
  waitFor,
} from '../drivers/expectations.ts';
import { leadAgainAfterRead } from '../safety/interrupted-reads.ts';
import { crashBeforeCommit } from './replication.ts';
import type { Trial } from '../trial.ts';
import { expectGoal, leads, missGoal, firstNodeIds } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

const appendRequest = { client: 'Ann', sequence: 1, command: 'x+=a' };

/** Exposes missing or wrong deduplication, such as one session that all clients share. */
export const exactlyOnce: Trial = {
  name: 'exactly-once',
  title: 'A command that is sent twice is executed once',
  paper: '§8, thesis §6.3',
  says: 'A client appends to a key, and sends the same command again. A read shows that it was executed once.',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectGoal(run, symptoms.unsafeRetry, (run) => {
      expectAnswered(run, appendRequest);
      expectAnswered(run, appendRequest);
      const { result } = expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x?' });
      if (result === undefined) missGoal('the answer to x? has no result');
      if (result !== 'a') {
        missGoal(`Ann sent x+=a twice with one number, and x? gives ${formatValue(result)}`);
      }
    }),
};

/** Exposes a new leader that never answers a retry of a command that its predecessor appended. */
export const clientRetries: Trial = {
  name: 'retries',
  title: 'A new leader answers a client that asks again',
  paper: '§8, thesis §6.3, §6.4',
  says: 'A leader crashes before it answers. The client asks only the next leader, before or after that has committed anything, and gets its answer. So does every kind of read, even if that node has led before.',
  runs: 4,
  nodes: () => firstNodeIds(3),
  play(run, seed) {
    // Seed 0: the old leader commits the entry. 1: the new leader does, before the retry. 2: after the retry. 3: a leader is reelected.
    if (seed % 4 === 3) leadAgainAfterRead(run);
    else if (seed % 4 === 0) {
      expectAnswered(run, appendRequest);
      run.crash(findOrWaitForLeader(run).id);
    } else crashBeforeCommit(run, new TrackedCommand(run, appendRequest));
    if (seed % 4 === 2) retryAtNewLeader(run);
    expectAnswered(run, appendRequest);
    expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x?', read: 'index' });
    expectAnswered(run, { client: 'Ben', sequence: 2, command: 'x?', read: 'lease' });
    expectAnswered(run, { client: 'Ann', sequence: 2, command: 'x+=b' });
  },
};

function retryAtNewLeader(run: Run): void {
  const leader = () => run.cluster.nodes.find((id) => run.cluster.isUp(id) && leads(run, id));
  const node = waitFor(run, 1000, leader);
  if (node !== undefined) run.request(node, appendRequest);
}
