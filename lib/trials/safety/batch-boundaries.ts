// Scripts that fit the logs to a node's batch size, so that an AppendEntries ends exactly where a bug does harm.

import { field } from '../../checks/steps.ts';
import type { Envelope } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { batchSizeOf } from '../drivers/batch-size.ts';
import type { Steering } from '../drivers/steering.ts';
import { steeredRun } from '../drivers/steering.ts';
import { logAt } from '../trial.ts';

/** A script that is given the node's batch size. Without a limit, only a heartbeat ends before the log does, and short logs are enough. */
const fittedToBatch = (
  name: string,
  nodes: number,
  script: (steer: Steering, batch: number) => void,
) => steeredRun(name, nodes, (steer) => script(steer, batchSizeOf(steer.run.cluster.node) ?? 2));

/**
 * Exposes a follower that commits beyond the last entry of a request. All nodes share one batch of C's term, which nobody knows to
 * be committed. So a backoff by term or to commitIndex skips that batch, and the next request ends before C's conflicting entries.
 */
export const backoffByHint = fittedToBatch('back-by-a-hint', 3, (steer, batch) => {
  steer.elect('C', 'A', 'B');
  steer.appendUpTo('C', batch);
  steer.replicateWithoutLastAck('C', 'A');
  steer.replicateWithoutLastAck('C', 'B');
  steer.appendUpTo('C', batch + 3);
  // A gets an entry of B's term, so that its first request fails C's consistency check.
  steer.elect('B', 'A', 'C');
  steer.depose('C', 'B');
  steer.appendUpTo('B', batch + 1);
  steer.replicateWithoutLastAck('B', 'A');
  steer.elect('A', 'B', 'C');
  endBeforeConflict(steer, ['B'], []);
});

/**
 * Exposes the same bug under a leader that uses no hints. A request for each index of one batch arrives two terms late, and C's
 * rejections make A back off to the start. With five nodes, A and C are no quorum, so no snapshot replaces the batch.
 */
export const backoffByOldRequests = fittedToBatch('back-by-old-requests', 5, (steer, batch) => {
  const old = new Map<number, Envelope>();
  const keepCopy = (envelope: Envelope) => {
    const stored = steer.lastIndex('C');
    if (envelope.message.to === 'C' && !old.has(stored)) old.set(stored, steer.copy(envelope));
    return true;
  };
  steer.elect('A', 'B', 'C');
  const keepLeading = keepQuorumAlive(steer);
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], keepCopy);
  steer.replicate('A', 'C', keepCopy);
  while (steer.lastIndex('A') < batch) {
    keepLeading();
    steer.append('A');
    steer.replicate('A', 'C', keepCopy);
  }
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], keepCopy);
  keepLeading();
  steer.replicateWithoutLastAck('A', 'B');
  steer.replicateWithoutLastAck('A', 'D');
  steer.elect('C', 'A', 'B', 'D');
  steer.depose('A', 'C');
  steer.appendUpTo('C', batch + 2);
  steer.elect('A', 'B', 'C', 'D');
  steer.depose('C', 'A');
  endBeforeConflict(steer, ['B', 'D'], [...old.values()].reverse());
});

/** Keeps A past CheckQuorum. Saves a reply of B, and returns a function that delivers a copy if A has sent two heartbeats since the last. */
function keepQuorumAlive(steer: Steering): () => void {
  let reply: Envelope | undefined;
  let heartbeats = 0;
  steer.run.listen(({ event }) => (heartbeats += Number(event?.type === 'HeartbeatTimeout')));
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

/**
 * A leads, and C's log ends with conflicting entries. Every request that would truncate them is lost, so C accepts only those that
 * end earlier. C must neither commit its conflicting entries nor be counted as storing A's (Fig. 2 AppendEntries 5, Leaders 3).
 * `quorum` lists the followers with which A has a bare majority.
 */
function endBeforeConflict(
  steer: Steering,
  quorum: readonly NodeId[],
  oldRequests: readonly Envelope[],
): void {
  const { run } = steer;
  const conflicting = logAt(run, 'C');
  const acknowledgments: Envelope[] = [];
  let rejection: Envelope | undefined;
  const keepsConflict = ({ message }: Envelope) => {
    if (message.to !== 'C') return true;
    const after = run.cluster.ask(run.stateOf('C'), message)?.state;
    return !after || logOf(after).termAt(conflicting.lastIndex) === conflicting.lastTerm;
  };
  // Acknowledgments are delayed, because they would advance nextIndex again.
  const probe = () => {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C'], (envelope) => {
      const success = field(envelope.message, 'success');
      if (success === true) acknowledgments.push(steer.delay(envelope));
      if (success === false) rejection ??= steer.copy(envelope);
      return success !== true && keepsConflict(envelope);
    });
  };
  // Without a no-op, this heartbeat is empty.
  if (logAt(run, 'A').lastTerm < conflicting.lastTerm) probe();
  steer.appendUpTo('A', conflicting.lastIndex - 1);
  for (const request of oldRequests) {
    steer.act('deliver', request);
    steer.deliverWithin(['A', 'C'], ({ message }) => message.to === 'A');
  }
  probe();
  probe();
  // Some leaders decrement nextIndex for each copy of a rejection. At every eighth copy, we stop if it had no effect.
  const nextHeartbeats = () =>
    run.cluster.ask(run.stateOf('A'), { type: 'HeartbeatTimeout' })?.effects;
  if (rejection && acknowledgments.length === 0) {
    for (let left = conflicting.lastIndex; left > 0; left--) {
      const before = left % 8 === 0 && nextHeartbeats();
      steer.act('deliver', steer.copy(rejection));
      steer.dropWaiting();
      if (before && sameContent(before, nextHeartbeats())) break;
    }
    probe();
  }
  // A commits one index at which C has a conflicting entry, and is one replica short of committing the next.
  for (const follower of quorum) steer.replicate('A', follower);
  probe();
  steer.appendUpTo('A', conflicting.lastIndex);
  for (const follower of quorum.slice(1)) steer.replicate('A', follower);
  for (const envelope of acknowledgments) steer.act('deliver', envelope);
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], keepsConflict);
}

/**
 * Exposes a leader that commits entries of an earlier term by counting replicas (Fig. 8), even if it appends a no-op: B acknowledges
 * a whole batch of old entries before it gets one of the new term.
 */
export const batchOfOldEntries = fittedToBatch('batch-of-old-entries', 3, (steer, batch) => {
  steer.elect('A', 'B', 'C');
  steer.appendUpTo('A', batch);
  steer.elect('C', 'A', 'B');
  steer.depose('A', 'C');
  steer.appendUpTo('C', 1);
  steer.elect('A', 'B');
  steer.appendUpTo('A', batch + 1);
  while (steer.lastIndex('B') < batch) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(
      ['A', 'B'],
      ({ message }) => message.to === 'A' || steer.lastIndex('B') < batch,
    );
  }
  // Some leaders commit only with a heartbeat.
  steer.fireHeartbeat('A');
});
