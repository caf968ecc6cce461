// Runs whose logs are built to fit a node's batch size, so that a request ends just where a mistake does harm.

import { field } from '../../checks/steps.ts';
import type { Envelope } from '../../cluster/step.ts';
import { sameContent } from '../../node/canonical.ts';
import type { NodeId } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import { batchSizeOf } from '../drivers/batch-size.ts';
import type { Steering } from '../drivers/steering.ts';
import { steered } from '../drivers/steering.ts';
import { logAt } from '../trial.ts';

/** If a node has no limit, only a heartbeat ends early, and short logs are enough for that. */
const fitted = (name: string, nodes: number, script: (steer: Steering, batch: number) => void) =>
  steered(name, nodes, (steer) => script(steer, batchSizeOf(steer.run.cluster.node) ?? 2));

/** All share one batch of C's term, which nobody knows to be committed. So a hint by term or by commitIndex skips all of it. */
export const backByHint = fitted('back-by-a-hint', 3, (steer, batch) => {
  steer.elect('C', 'A', 'B');
  steer.fill('C', batch);
  steer.spread('C', 'A');
  steer.spread('C', 'B');
  steer.fill('C', batch + 3);
  // With an entry of B, A's first request doesn't fit C's log.
  steer.elect('B', 'A', 'C');
  steer.depose('C', 'B');
  steer.fill('B', batch + 1);
  steer.spread('B', 'A');
  steer.elect('A', 'B', 'C');
  endBeforeConflict(steer, ['B'], []);
});

/**
 * A request for each index of one batch is late by two terms. C's rejections take even a leader without hints back to the start.
 * With five nodes, A and C commit nothing by themselves, so no snapshot replaces the batch.
 */
export const backByOldRequests = fitted('back-by-old-requests', 5, (steer, batch) => {
  const old = new Map<number, Envelope>();
  const keepCopy = (envelope: Envelope) => {
    const stored = steer.lastIndex('C');
    if (envelope.message.to === 'C' && !old.has(stored)) old.set(stored, steer.copy(envelope));
    return true;
  };
  steer.elect('A', 'B', 'C');
  const keepLeading = signsOfLife(steer);
  steer.beat('A');
  steer.talk(['A', 'C'], keepCopy);
  steer.replicate('A', 'C', keepCopy);
  while (steer.lastIndex('A') < batch) {
    keepLeading();
    steer.append('A');
    steer.replicate('A', 'C', keepCopy);
  }
  steer.beat('A');
  steer.talk(['A', 'C'], keepCopy);
  keepLeading();
  steer.spread('A', 'B');
  steer.spread('A', 'D');
  steer.elect('C', 'A', 'B', 'D');
  steer.depose('A', 'C');
  steer.fill('C', batch + 2);
  steer.elect('A', 'B', 'C', 'D');
  steer.depose('C', 'A');
  endBeforeConflict(steer, ['B', 'D'], [...old.values()].reverse());
});

/** Keeps a reply of B. The result delivers a copy if A has sent heartbeats since the last one, so that A passes CheckQuorum. */
function signsOfLife(steer: Steering): () => void {
  let reply: Envelope | undefined;
  let beats = 0;
  steer.run.listen(({ event }) => (beats += Number(event?.type === 'HeartbeatTimeout')));
  steer.beat('A');
  steer.talk(['A', 'B'], (envelope) => {
    if (envelope.message.to === 'A') reply = steer.copy(envelope);
    return true;
  });
  return () => {
    if (!reply || beats < 2) return;
    beats = 0;
    steer.act('deliver', steer.copy(reply));
    steer.dropWaiting();
  };
}

/**
 * A leads, and C's log ends with wrong entries. Every request that would replace them is lost, so C accepts only those that end
 * earlier. It must neither commit its wrong entries nor be counted as storing A's (Fig. 2 AppendEntries 5, Leaders 3).
 * `quorum` are the followers with which A has a bare majority.
 */
function endBeforeConflict(
  steer: Steering,
  quorum: readonly NodeId[],
  oldRequests: readonly Envelope[],
): void {
  const { run } = steer;
  const wrong = logAt(run, 'C');
  const acknowledgments: Envelope[] = [];
  let rejection: Envelope | undefined;
  const keepsConflict = ({ message }: Envelope) => {
    if (message.to !== 'C') return true;
    const after = run.cluster.ask(run.stateOf('C'), message)?.state;
    return !after || logOf(after).termAt(wrong.lastIndex) === wrong.lastTerm;
  };
  // Acknowledgments are late, because they would move A forward again.
  const probe = () => {
    steer.beat('A');
    steer.talk(['A', 'C'], (envelope) => {
      const success = field(envelope.message, 'success');
      if (success === true) acknowledgments.push(steer.delay(envelope));
      if (success === false) rejection ??= steer.copy(envelope);
      return success !== true && keepsConflict(envelope);
    });
  };
  // Without a no-op, this heartbeat is empty.
  if (logAt(run, 'A').lastTerm < wrong.lastTerm) probe();
  steer.fill('A', wrong.lastIndex - 1);
  for (const request of oldRequests) {
    steer.act('deliver', request);
    steer.talk(['A', 'C'], ({ message }) => message.to === 'A');
  }
  probe();
  probe();
  // Some leaders go back by one entry for each copy of a rejection. Now and then, we check whether this one still does.
  const nextHeartbeats = () =>
    run.cluster.ask(run.stateOf('A'), { type: 'HeartbeatTimeout' })?.effects;
  if (rejection && acknowledgments.length === 0) {
    for (let left = wrong.lastIndex; left > 0; left--) {
      const before = left % 8 === 0 && nextHeartbeats();
      steer.act('deliver', steer.copy(rejection));
      steer.dropWaiting();
      if (before && sameContent(before, nextHeartbeats())) break;
    }
    probe();
  }
  // A commits one index at which C has a wrong entry, and is one copy short of committing the next.
  for (const follower of quorum) steer.replicate('A', follower);
  probe();
  steer.fill('A', wrong.lastIndex);
  for (const follower of quorum.slice(1)) steer.replicate('A', follower);
  for (const envelope of acknowledgments) steer.act('deliver', envelope);
  steer.beat('A');
  steer.talk(['A', 'C'], keepsConflict);
}

/** Figure 8, also for a leader with a no-op: B acknowledges a whole batch of old entries before it gets one of the new term. */
export const batchOfOldEntries = fitted('batch-of-old-entries', 3, (steer, batch) => {
  steer.elect('A', 'B', 'C');
  steer.fill('A', batch);
  steer.elect('C', 'A', 'B');
  steer.depose('A', 'C');
  steer.fill('C', 1);
  steer.elect('A', 'B');
  steer.fill('A', batch + 1);
  while (steer.lastIndex('B') < batch) {
    steer.beat('A');
    steer.talk(['A', 'B'], ({ message }) => message.to === 'A' || steer.lastIndex('B') < batch);
  }
  // Some leaders commit only with a heartbeat.
  steer.beat('A');
});
