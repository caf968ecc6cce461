// Exposes a follower that mixes the chunks of two snapshots, for example by completing a newer one with the last chunk of an older
// one (Fig. 13). Every chunk of the older snapshot arrives again between the chunks of the newer one, from the same leader.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { logAt, missGoal, catchMissedGoal, oneRunOfEach } from '../trial.ts';

/** The most writes to send while waiting for a snapshot. Nodes decide for themselves when to compact, and may never do so. */
const maxWrites = 40;

/** A follower may restart the transfer at each stale chunk, so we stop injecting them after this many new chunks. */
const maxInterleavedChunks = 8;

interface SnapshotCase {
  /** The number of keys in the older snapshot. */
  readonly keys: number;
  /**
   * Whether the entries that C lacks are only delayed, not lost. Some leaders abandon a snapshot in progress only if the follower
   * catches up by entries. Others switch to the newer snapshot anyway.
   */
  readonly getsDelayedEntries: boolean;
}

/** Most chunk sizes divide one of these numbers, so the older snapshot ends exactly at a chunk boundary of the newer one. */
const cases: readonly SnapshotCase[] = [2, 12].flatMap((keys) =>
  [true, false].map((getsDelayedEntries) => ({ keys, getsDelayedEntries })),
);

export const crossedSnapshots: ShortRun = {
  name: 'crossed-snapshots',
  ...oneRunOfEach(
    ...cases.map((snapshotCase) => ({
      size: 3,
      play: (run: Run) => catchMissedGoal(() => interleaveChunks(new Steering(run), snapshotCase)),
    })),
  ),
};

const isChunk = ({ message }: Envelope) => message.type === 'InstallSnapshot';

function interleaveChunks(steer: Steering, { keys, getsDelayedEntries }: SnapshotCase): void {
  steer.elect('A', 'B', 'C');
  const keysUpTo = (length: number) => Array.from({ length }, (_, index) => `k${index}`);
  const entries = writeUntilCompacted(steer, keysUpTo(keys), getsDelayedEntries);
  const oldChunks = sendAllButLastChunk(steer);
  // C doesn't learn that these entries are committed, so it still has a use for the older snapshot.
  for (const envelope of getsDelayedEntries ? entries : []) steer.act('deliver', envelope);
  steer.deliverWithin(['A', 'C'], ({ message }) => message.to === 'A');
  // The next snapshot is longer, and differs in the last chunk of the older one.
  writeUntilCompacted(steer, keysUpTo(keys + 2).slice(-3), false);
  let chunks = 0;
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], (envelope) => {
    if (!isChunk(envelope)) return true;
    chunks += 1;
    if (chunks === 1 || chunks > maxInterleavedChunks) return true;
    for (const oldChunk of oldChunks) {
      // The replies are lost, because each could start another stream of chunks.
      for (const reply of steer.act('deliver', steer.copy(oldChunk)).sent ?? []) {
        steer.act('drop', reply);
      }
    }
    return true;
  });
}

/** Writes each key, and goes on until A compacts an entry that C lacks. Returns the last requests to C, which are still in flight. */
function writeUntilCompacted(
  steer: Steering,
  keys: readonly string[],
  deliversToC: boolean,
): Envelope[] {
  const { run } = steer;
  for (let count = 0; count < maxWrites; count++) {
    const indexToCompactPast = Math.max(logAt(run, 'A').lastIncludedIndex, steer.lastIndex('C'));
    run.request('A', `${keys[count % keys.length]}=${run.steps}`);
    steer.fireHeartbeat('A');
    const requests = steer.waiting.filter(({ message }) => message.to === 'C');
    for (const envelope of requests) steer.delay(envelope);
    steer.deliverWithin(['A', 'B']);
    if (count + 1 >= keys.length && logAt(run, 'A').lastIncludedIndex > indexToCompactPast) {
      return requests;
    }
    for (const envelope of requests) steer.act(deliversToC ? 'deliver' : 'drop', envelope);
    steer.deliverWithin(['A', 'C']);
  }
  return missGoal('A takes no snapshot');
}

/** Drops the chunk that would complete the snapshot. Returns a delayed copy of each chunk, including that one. */
function sendAllButLastChunk(steer: Steering): Envelope[] {
  const { cluster } = steer.run;
  const chunks: Envelope[] = [];
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], (envelope) => {
    if (!isChunk(envelope)) return true;
    chunks.push(steer.copy(envelope));
    const before = cluster.stateOf('C');
    const after = cluster.ask(before, envelope.message)?.state;
    return after?.snapshot?.lastIncludedIndex === before.snapshot?.lastIncludedIndex;
  });
  return chunks;
}
