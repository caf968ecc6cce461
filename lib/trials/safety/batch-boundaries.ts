// A leader may limit how many entries one AppendEntries carries: its batch size. Some bugs do harm
// only if a request ends at just the right index, so these scripts measure the batch size of the
// node under test, and build logs to fit it. A `Steering` plays the network and the timers, and
// drops each message that a script neither delivers nor delays. In its calls, the first node is the
// one that acts: `elect('C', 'A', 'B')` elects C with the votes of A and B.

import { mayBeRejection, successOf } from '../../node-readers/messages.ts';
import type { Envelope } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { measureBatchSize } from '../drivers/batch-size.ts';
import type { Steering } from '../drivers/steering.ts';
import { defineSteeredRun } from '../drivers/steering.ts';
import { logAt } from '../trial.ts';

/**
 * Defines a run whose script is given the node's batch size. For a node without a limit, any small
 * number will do: only its empty heartbeats can end before its log does.
 */
const defineBatchRun = (
  name: string,
  clusterSize: number,
  script: (steer: Steering, batchSize: number) => void,
) =>
  defineSteeredRun(name, clusterSize, (steer) =>
    script(steer, measureBatchSize(steer.run.cluster.node) ?? 2),
  );

/**
 * Exposes a follower that commits beyond the last entry of a request. All nodes share one batch of
 * C's term, which nobody knows to be committed. A leader that backs off by a hint (a whole term, or
 * to commitIndex) skips that batch, and its next request ends before C's conflicting entries.
 */
export const backoffByHint = defineBatchRun('back-by-a-hint', 3, (steer, batchSize) => {
  steer.elect('C', 'A', 'B');
  steer.appendUpTo('C', batchSize);
  steer.replicateWithoutLastAck('C', 'A');
  steer.replicateWithoutLastAck('C', 'B');
  steer.appendUpTo('C', batchSize + 3);

  // A gets an entry of B's term, so that its first request fails C's consistency check.
  steer.elect('B', 'A', 'C');
  steer.depose('C', 'B');
  steer.appendUpTo('B', batchSize + 1);
  steer.replicateWithoutLastAck('B', 'A');

  steer.elect('A', 'B', 'C');
  endBeforeConflict(steer, { quorumFollowers: ['B'], oldRequests: [] });
});

/**
 * Exposes the same bug under a leader that uses no hints. A request for each index of one batch
 * arrives two terms late, and C's rejections make A back off to the start. With five nodes, A and C
 * are no quorum, so no snapshot replaces the batch.
 */
export const backoffByOldRequests = defineBatchRun(
  'back-by-old-requests',
  5,
  (steer, batchSize) => {
    const requestsByLastIndex = new Map<number, Envelope>();
    // Lets every message arrive, and copies the first request to C at each length of C's log.
    const keepCopy = (envelope: Envelope) => {
      const lastIndex = steer.lastIndex('C');
      if (envelope.message.to === 'C' && !requestsByLastIndex.has(lastIndex)) {
        requestsByLastIndex.set(lastIndex, steer.copy(envelope));
      }
      return true;
    };

    // A replicates one batch to C, entry by entry, and the network keeps copies of the requests.
    steer.elect('A', 'B', 'C');
    const refreshQuorum = keepQuorumAlive(steer);
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C'], keepCopy);
    steer.replicate('A', 'C', keepCopy);
    while (steer.lastIndex('A') < batchSize) {
      refreshQuorum();
      steer.append('A');
      steer.replicate('A', 'C', keepCopy);
    }
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C'], keepCopy);

    // B and D get the batch, too, but A doesn't learn that, and so can't commit it.
    refreshQuorum();
    steer.replicateWithoutLastAck('A', 'B');
    steer.replicateWithoutLastAck('A', 'D');

    // C leads, and appends entries that nobody else gets. Then A leads again.
    steer.elect('C', 'A', 'B', 'D');
    steer.depose('A', 'C');
    steer.appendUpTo('C', batchSize + 2);
    steer.elect('A', 'B', 'C', 'D');
    steer.depose('C', 'A');
    const oldRequests = [...requestsByLastIndex.values()].reverse();
    endBeforeConflict(steer, { quorumFollowers: ['B', 'D'], oldRequests });
  },
);

/**
 * Keeps CheckQuorum (thesis §6.2) from deposing A, which otherwise hears only from C. Returns a
 * function that replays a reply of B, at most once per two heartbeats.
 */
function keepQuorumAlive(steer: Steering): () => void {
  let reply: Envelope | undefined;
  let heartbeats = 0;
  steer.run.listen(({ event }) => {
    if (event?.type === 'HeartbeatTimeout') heartbeats += 1;
  });

  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'B'], (envelope) => {
    if (envelope.message.to === 'A') reply = steer.copy(envelope);
    return true;
  });

  return () => {
    if (!reply || heartbeats < 2) return;
    heartbeats = 0;
    steer.act('deliver', steer.copy(reply));
    steer.dropWaiting();
  };
}

interface ConflictSetup {
  /** The followers with which A has a bare majority. */
  readonly quorumFollowers: readonly NodeId[];
  /** Delayed requests from an earlier term of A, which C will reject. */
  readonly oldRequests: readonly Envelope[];
}

/**
 * A leads, and C's log ends with conflicting entries. Every request that would truncate them is
 * lost, so C accepts only those that end earlier. C must neither commit its conflicting entries nor
 * be counted as storing A's (Fig. 2 AppendEntries 5, Leaders 3).
 */
function endBeforeConflict(steer: Steering, { quorumFollowers, oldRequests }: ConflictSetup): void {
  const { run } = steer;
  const conflictingLog = logAt(run, 'C');
  const acknowledgments: Envelope[] = [];
  let rejection: Envelope | undefined;

  // Whether C would still have its last conflicting entry after this message. `ask` is a dry run.
  const keepsConflict = ({ message }: Envelope) => {
    if (message.to !== 'C') return true;
    const after = run.cluster.ask(run.stateOf('C'), message)?.state;
    return !after || logOf(after).termAt(conflictingLog.lastIndex) === conflictingLog.lastTerm;
  };

  // A probe is one heartbeat from A to C. C's acknowledgments are delayed, because they would
  // advance nextIndex again.
  const probe = () => {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C'], (envelope) => {
      const isAcknowledgment = successOf(envelope.message) === true;
      if (isAcknowledgment) acknowledgments.push(steer.delay(envelope));
      if (mayBeRejection(envelope.message)) rejection ??= steer.copy(envelope);
      return !isAcknowledgment && keepsConflict(envelope);
    });
  };

  // If A has appended no no-op, probe now, while its heartbeat carries no entry of its term.
  if (logAt(run, 'A').lastTerm < conflictingLog.lastTerm) probe();
  steer.appendUpTo('A', conflictingLog.lastIndex - 1);

  // Make A back off until C accepts a request.
  for (const request of oldRequests) {
    steer.act('deliver', request);
    steer.deliverWithin(['A', 'C'], ({ message }) => message.to === 'A');
  }
  probe();
  probe();
  // If C has only rejected so far, duplicates of its rejection may push A further back.
  if (rejection && acknowledgments.length === 0) {
    repeatRejection(steer, rejection, conflictingLog.lastIndex);
    probe();
  }

  // A commits an index at which C has a conflicting entry, and sends C its new commitIndex.
  for (const follower of quorumFollowers) steer.replicate('A', follower);
  probe();

  // The next entry misses one follower of the quorum, so A is one replica short of committing it.
  steer.appendUpTo('A', conflictingLog.lastIndex);
  for (const follower of quorumFollowers.slice(1)) steer.replicate('A', follower);

  // C's delayed acknowledgments arrive. A must not count C as the missing replica.
  for (const envelope of acknowledgments) steer.act('deliver', envelope);
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], keepsConflict);
}

/**
 * Delivers copies of a rejection to A, because some leaders decrement nextIndex for each copy.
 * Other leaders ignore copies, so it stops early if a copy leaves A's next heartbeats unchanged.
 */
function repeatRejection(steer: Steering, rejection: Envelope, maxCopies: number): void {
  const { run } = steer;
  const previewHeartbeats = () =>
    run.cluster.ask(run.stateOf('A'), { type: 'HeartbeatTimeout' })?.effects;

  for (let remaining = maxCopies; remaining > 0; remaining--) {
    // Only every eighth copy is checked, by a dry run of A's heartbeat before and after it.
    const heartbeatsBefore = remaining % 8 === 0 ? previewHeartbeats() : undefined;
    steer.act('deliver', steer.copy(rejection));
    steer.dropWaiting();
    if (heartbeatsBefore && sameContent(heartbeatsBefore, previewHeartbeats())) return;
  }
}

/**
 * Exposes a leader that commits entries of an earlier term by counting replicas (Fig. 8), even if
 * it appends a no-op: B acknowledges a whole batch of old entries before it gets one of the new
 * term.
 */
export const batchOfOldEntries = defineBatchRun('batch-of-old-entries', 3, (steer, batchSize) => {
  steer.elect('A', 'B', 'C');
  steer.appendUpTo('A', batchSize);

  // C gets an entry of a later term, so it could still win an election and overwrite the batch.
  steer.elect('C', 'A', 'B');
  steer.depose('A', 'C');
  steer.appendUpTo('C', 1);

  // A leads again, and B gets requests only until it has the batch.
  steer.elect('A', 'B');
  steer.appendUpTo('A', batchSize + 1);
  while (steer.lastIndex('B') < batchSize) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(
      ['A', 'B'],
      ({ message }) => message.to === 'A' || steer.lastIndex('B') < batchSize,
    );
  }

  // Give A a chance to commit: some leaders do so only at a heartbeat.
  steer.fireHeartbeat('A');
});
