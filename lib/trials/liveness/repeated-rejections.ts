// Exposes a leader that never recovers from backing off too far. A leader repairs a follower's log,
// and then gets many duplicates of an old rejection. If each one lowers nextIndex, it falls by more
// than one batch (the most entries that the leader sends at once). The scripts steer three nodes
// (see drivers/steering.ts): A ends up as the leader, B crashes, and C is the follower.

import { messageField, mayBeRejection } from '../../node-readers/messages.ts';
import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import { measureBatchSize } from '../drivers/batch-size.ts';
import { TrackedCommand } from '../drivers/expectations.ts';
import { Steering } from '../drivers/steering.ts';
import { expectGoal, missGoal, catchMissedGoal } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/**
 * Replays a stale rejection in a cluster of three. The leader may back off as far as it likes, but
 * must commit the next command. `repair` sets up the logs, and returns the rejection to replay.
 */
export function repeatRejections(run: Run, repair = repairAndCommit): void {
  const batchSize = measureBatchSize(run.cluster.node);
  // Without a batch limit, every request reaches the end of the log, wherever it starts.
  if (batchSize === undefined) return;

  const steer = new Steering(run);
  const setupFailure = catchMissedGoal(() => {
    const rejection = repair(steer, batchSize);
    for (let copies = 0; copies <= batchSize; copies++) {
      steer.act('deliver', steer.copy(rejection));
      steer.dropWaiting();
    }
    steer.act('drop', rejection);

    // A heartbeat resets C's election timer, because a new election would reset nextIndex and hide
    // the bug.
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C']);
  });

  // Nodes that can't be steered into the situation have done nothing wrong.
  if (!setupFailure) expectGoal(run, symptoms.neverApplied, expectAnotherCommit);
}

/**
 * Has A repair a conflict in C's log and commit more than a batch of entries, while B is down.
 * Returns a delayed copy of C's first rejection.
 */
function repairAndCommit(steer: Steering, batchSize: number): Envelope {
  const { run } = steer;

  // C gets an entry that no other node has.
  steer.elect('C', 'A', 'B');
  steer.appendUpTo('C', 1);

  // B and A get two entries of a later term, which conflict with C's entry.
  steer.elect('B', 'A', 'C');
  steer.depose('C', 'B');
  steer.appendUpTo('B', 2);
  steer.replicateWithoutLastAck('B', 'A');

  steer.elect('A', 'B', 'C');
  run.crash('B');
  let rejection: Envelope | undefined;
  steer.appendUpTo('A', batchSize + 2);
  steer.replicate('A', 'C', (envelope) => {
    if (mayBeRejection(envelope.message)) rejection ??= steer.copy(envelope);
    return true;
  });

  // Give A a chance to commit: some leaders do so only at a heartbeat.
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C']);
  if (run.stateOf('A').commitIndex !== steer.lastIndex('A')) missGoal('A does not commit');
  return rejection ?? missGoal('C rejects nothing');
}

/**
 * Like `repairAndCommit`, but stops once C's log reaches the index that it rejected, so that the
 * stale rejection looks current.
 */
export function repairUpToRejection(steer: Steering, batchSize: number): Envelope {
  // A gets entries 1 to `batchSize`, which C lacks. As the new leader, A first sends a request with
  // prevLogIndex = `batchSize`, and C rejects it. So `batchSize` is also the rejected index.
  steer.elect('B', 'A', 'C');
  steer.appendUpTo('B', batchSize);
  steer.replicateWithoutLastAck('B', 'A');
  steer.elect('A', 'B', 'C');
  steer.run.crash('B');
  let rejection: Envelope | undefined;

  // Repair C's log only that far. A's nextIndex for C is then back at `batchSize` + 1, as it was
  // when A sent the rejected request, so the old rejection seems to answer a current request.
  // Only matchIndex, which has just reached the rejected index, shows that the rejection is stale.
  while (steer.lastIndex('C') < batchSize) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C'], (envelope) => {
      if (mayBeRejection(envelope.message)) rejection ??= steer.copy(envelope);
      // Replies always arrive. Requests arrive only until C has the rejected index.
      return envelope.message.to === 'A' || steer.lastIndex('C') < batchSize;
    });
  }
  return rejection ?? missGoal('C rejects nothing');
}

/**
 * Expects one more command to be applied. Raft sets no minimum speed, so the wait restarts while
 * the leader probes new indexes.
 */
function expectAnotherCommit(run: Run): void {
  const probedIndexes = new Set<unknown>();
  run.listen(({ sent = [] }) => {
    for (const { message } of sent) probedIndexes.add(messageField(message, 'prevLogIndex'));
  });

  const command = new TrackedCommand(run, 'new=1');
  for (;;) {
    const probesBefore = probedIndexes.size;
    const missed = catchMissedGoal(() => command.untilApplied());
    if (!missed) return;
    if (probedIndexes.size === probesBefore) throw missed;
  }
}
