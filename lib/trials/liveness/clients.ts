// Trials (graded tests of a simulated cluster) of client sessions and reads: a retried command is
// executed once, and its client gets an answer. `x+=a` appends to the key x, and `x?` reads it.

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
  says: 'A client appends to a key, and then sends the same command again. A read must show that the command was executed only once.',
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectGoal(run, symptoms.unsafeRetry, (run) => {
      expectAnswered(run, appendRequest);
      expectAnswered(run, appendRequest);

      const { result } = expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x?' });
      if (result === undefined) missGoal('the answer to the read x? has no result');
      if (result !== 'a') {
        missGoal(
          `Ann sent x+=a twice with the same sequence number, so x should be ${formatValue('a')}, but a read returns ${formatValue(result)}`,
        );
      }
    }),
};

/** Exposes a new leader that never answers a retry of a command that its predecessor appended. */
export const clientRetries: Trial = {
  name: 'retries',
  title: 'A new leader answers a client that asks again',
  paper: '§8, thesis §6.3, §6.4',
  says:
    'A leader crashes, and a client retries its command, sending it only to the new leader. ' +
    'The new leader must answer, whether or not it has committed anything yet. ' +
    'A leader must also answer every kind of read, even after it has been deposed and reelected.',
  runs: 4,
  nodes: () => firstNodeIds(3),
  play(run, seed) {
    switch (seed % 4) {
      case 0: // The old leader commits the entry.
        expectAnswered(run, appendRequest);
        run.crash(findOrWaitForLeader(run).id);
        break;
      case 1: // The new leader has time to commit the entry before the retry.
        crashBeforeCommit(run, new TrackedCommand(run, appendRequest));
        break;
      case 2: // The retry arrives before the new leader has committed the entry.
        crashBeforeCommit(run, new TrackedCommand(run, appendRequest));
        retryAtNewLeader(run);
        break;
      case 3: // A leader is elected for a second time.
        leadAgainAfterRead(run);
        break;
    }

    expectAnswered(run, appendRequest);
    expectAnswered(run, { client: 'Ben', sequence: 1, command: 'x?', read: 'index' });
    expectAnswered(run, { client: 'Ben', sequence: 2, command: 'x?', read: 'lease' });
    expectAnswered(run, { client: 'Ann', sequence: 2, command: 'x+=b' });
  },
};

/** Sends the request as soon as some node leads, without waiting for the others to follow it. */
function retryAtNewLeader(run: Run): void {
  const findLeader = () => run.cluster.nodes.find((id) => run.cluster.isUp(id) && leads(run, id));
  const leader = waitFor(run, 1000, findLeader);
  if (leader !== undefined) run.request(leader, appendRequest);
}
