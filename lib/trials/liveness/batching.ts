// Trials (graded tests of a simulated cluster) of batching. They count the messages to a follower:
// a busy leader should need far fewer messages than it has writes, reads, or entries to send.

import type { Run } from '../../cluster/run.ts';
import type { ClientCommand } from '../../node/contract.ts';
import {
  TrackedCommand,
  findOrWaitForLeader,
  expectReplicated,
  waitFor,
} from '../drivers/expectations.ts';
import type { Trial } from '../trial.ts';
import { expectGoal, isolate, missGoal, firstNodeIds, nodesExcept } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** Starts counting the messages sent to a node, and returns a function that reads the count. */
function countMessagesTo(run: Run, node: string): () => number {
  let count = 0;
  run.listen(({ sent = [] }) => {
    count += sent.filter(({ message }) => message.to === node).length;
  });
  return () => count;
}

/** The size of a burst. About twenty of its requests arrive during one round trip. */
const requestCount = 60;
const pauseMs = 1;
const maxMessagesPerBurst = requestCount / 2;

/**
 * Sends the leader a burst of requests. It may send a follower at most one message for every two of
 * them.
 */
function expectBatching(
  run: Run,
  kind: 'read' | 'write',
  buildRequest: (number: number) => ClientCommand,
): void {
  const symptom = kind === 'read' ? symptoms.readFlood : symptoms.writeFlood;
  expectGoal(run, symptom, (run) => {
    expectReplicated(run, 'x=0');
    const leader = findOrWaitForLeader(run);
    const [follower = leader.id] = nodesExcept(run, leader.id);

    const messageCount = countMessagesTo(run, follower);
    for (let number = 1; number < requestCount; number++) {
      run.request(leader.id, buildRequest(number));
      run.runFor(pauseMs);
    }
    // The answer to the last request marks the end of the burst.
    new TrackedCommand(run, buildRequest(requestCount)).untilAnswered();

    if (messageCount() <= maxMessagesPerBurst) return;
    missGoal(
      `for ${requestCount} ${kind}s, ${follower} was sent ${messageCount()} messages; expected at most ${maxMessagesPerBurst}`,
    );
  });
}

/** Exposes a leader that sends an AppendEntries for every write. */
export const batchedWrites: Trial = {
  name: 'batched-writes',
  title: 'Many writes share a message',
  paper: 'thesis §10.2.2',
  says: `Clients send ${requestCount} writes, one each millisecond. The leader must send each follower at most half as many messages as there are requests.`,
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: (run) => expectBatching(run, 'write', (number) => ({ command: `x=${number}` })),
};

/** Exposes a leader that confirms each read with its own round of heartbeats. */
export const batchedReads: Trial = {
  name: 'batched-reads',
  title: 'Many reads share a round of messages',
  paper: 'thesis §6.4',
  says: `Clients send ${requestCount} reads, one each millisecond. The leader must send each follower at most half as many messages as there are requests.`,
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectBatching(run, 'read', (number) => ({
      client: `C${number}`,
      sequence: 1,
      command: `k${number}?`,
      read: 'index',
    })),
};

const missedEntries = 120;
const maxCatchUpMessages = 20;

/** Exposes a leader that sends a lagging follower only a few entries per message. */
export const largeMessages: Trial = {
  name: 'large-messages',
  title: 'A follower catches up with few messages',
  paper: 'thesis §10.2.2',
  says: `A follower misses ${missedEntries} entries. The leader must send those entries in at most ${maxCatchUpMessages} messages.`,
  runs: 1,
  nodes: () => firstNodeIds(3),
  play: (run) =>
    expectGoal(run, symptoms.slowCatchUp, (run) => {
      expectReplicated(run, 'x=0');
      const leader = findOrWaitForLeader(run);
      const [follower = leader.id] = nodesExcept(run, leader.id);

      isolate(run, follower);
      for (let value = 1; value <= missedEntries; value++) run.request(leader.id, `x=${value}`);

      run.heal();
      const messageCount = countMessagesTo(run, follower);
      // The log also has x=0. This trial limits only the messages, so a timeout is no failure.
      waitFor(run, 3000, () => (run.stateOf(follower).lastApplied ?? 0) > missedEntries);
      if (messageCount() > maxCatchUpMessages) {
        missGoal(
          `${follower} was sent ${messageCount()} messages for ${missedEntries} entries; expected at most ${maxCatchUpMessages}`,
        );
      }
    }),
};
