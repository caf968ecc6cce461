// Exposes a leader that never recovers from backing off too far. After a repair, so many duplicates of a rejection arrive that
// nextIndex may fall by more than one batch.

import { field } from '../../checks/steps.ts';
import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import { batchSizeOf } from '../drivers/batch-size.ts';
import { TrackedCommand } from '../drivers/expectations.ts';
import { Steering } from '../drivers/steering.ts';
import { expect, miss, missedIn } from '../trial.ts';
import { symptoms } from '../symptoms.ts';

/** Needs three nodes. A leader may back off as far as it likes, as long as it advances again and commits the next command. */
export function repeatRejections(run: Run, repair = repairAndCommit): void {
  const batch = batchSizeOf(run.cluster.node);
  // Without a batch limit, every request reaches the end of the log, wherever it starts.
  if (batch === undefined) return;
  const steer = new Steering(run);
  const notSteered = missedIn(() => {
    const rejection = repair(steer, batch);
    for (let copies = 0; copies <= batch; copies++) {
      steer.act('deliver', steer.copy(rejection));
      steer.dropWaiting();
    }
    steer.act('drop', rejection);
    // A heartbeat resets C's election timer, because a new election would reset nextIndex and hide the bug.
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C']);
  });
  if (!notSteered) expect(run, symptoms.neverApplied, commitAgain);
}

/** B is down, and A has repaired C's log and committed more than a batch. Returns a copy of C's first rejection. */
function repairAndCommit(steer: Steering, batch: number): Envelope {
  const { run } = steer;
  steer.elect('C', 'A', 'B');
  steer.appendUpTo('C', 1);
  steer.elect('B', 'A', 'C');
  steer.depose('C', 'B');
  steer.appendUpTo('B', 2);
  steer.replicateWithoutLastAck('B', 'A');
  steer.elect('A', 'B', 'C');
  run.crash('B');
  let rejection: Envelope | undefined;
  steer.appendUpTo('A', batch + 2);
  steer.replicate('A', 'C', (envelope) => {
    if (field(envelope.message, 'success') === false) rejection ??= steer.copy(envelope);
    return true;
  });
  // Some leaders commit only with a heartbeat.
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C']);
  if (run.stateOf('A').commitIndex !== steer.lastIndex('A')) miss('A does not commit');
  return rejection ?? miss('C rejects nothing');
}

/** Like `repairAndCommit`, but stops once C's log reaches the index that it rejected, so that the stale rejection looks current. */
export function repairUpToRejection(steer: Steering, batch: number): Envelope {
  steer.elect('B', 'A', 'C');
  steer.appendUpTo('B', batch);
  steer.replicateWithoutLastAck('B', 'A');
  steer.elect('A', 'B', 'C');
  steer.run.crash('B');
  let rejection: Envelope | undefined;
  while (steer.lastIndex('C') < batch) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(['A', 'C'], (envelope) => {
      if (field(envelope.message, 'success') === false) rejection ??= steer.copy(envelope);
      return envelope.message.to === 'A' || steer.lastIndex('C') < batch;
    });
  }
  return rejection ?? miss('C rejects nothing');
}

/** Expects one more command to be applied. Raft sets no minimum speed, so the wait restarts while the leader probes new indexes. */
function commitAgain(run: Run): void {
  const tried = new Set<unknown>();
  run.listen(({ sent = [] }) => {
    for (const { message } of sent) tried.add(field(message, 'prevLogIndex'));
  });
  const command = new TrackedCommand(run, 'new=1');
  for (;;) {
    const before = tried.size;
    const missed = missedIn(() => command.untilApplied());
    if (!missed) return;
    if (tried.size === before) throw missed;
  }
}
