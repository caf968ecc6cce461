// Exposes a follower that mixes the chunks of two snapshots, for example by completing a newer
// snapshot with the last chunk of an older one (Fig. 13). A leads, and C lags behind. Every chunk
// of the older snapshot reaches C again between the chunks of the newer snapshot. A `Steering`
// plays the network and the timers, and drops each message that a script neither delivers nor
// delays.

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { logAt, missGoal, catchMissedGoal, oneRunOfEach } from '../trial.ts';

/**
 * The most writes to send while waiting for a snapshot. Nodes decide for themselves when to
 * compact, and may never do so.
 */
const maxWrites = 40;

/**
 * A follower may restart the transfer at each stale chunk, so we stop injecting them after this
 * many new chunks.
 */
const maxInterleavedChunks = 8;

interface SnapshotCase {
  /** The number of keys in the older snapshot. */
  readonly keyCount: number;
  /**
   * Whether the entries that C lacks are only delayed, not lost. Some leaders abandon a snapshot in
   * progress only if the follower catches up by entries. Others switch to the newer snapshot
   * anyway.
   */
  readonly getsDelayedEntries: boolean;
}

/**
 * The older snapshot has 2 or 12 keys. Most chunk sizes, counted in keys, divide one of the two, so
 * that the older snapshot ends exactly at a chunk boundary of the newer one.
 */
const cases: readonly SnapshotCase[] = [2, 12].flatMap((keyCount) =>
  [true, false].map((getsDelayedEntries) => ({ keyCount, getsDelayedEntries })),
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

const listKeys = (length: number) => Array.from({ length }, (_, number) => `k${number}`);

function interleaveChunks(steer: Steering, { keyCount, getsDelayedEntries }: SnapshotCase): void {
  steer.elect('A', 'B', 'C');
  const delayedRequests = writeUntilCompacted(steer, listKeys(keyCount), {
    deliversToC: getsDelayedEntries,
  });
  const oldChunks = sendAllButLastChunk(steer);

  // In some cases, C gets the entries that it lacks, so that A may abandon the older snapshot. C
  // doesn't learn that those entries are committed, so it could still install that snapshot.
  if (getsDelayedEntries) {
    for (const request of delayedRequests) steer.act('deliver', request);
  }
  steer.deliverWithin(['A', 'C'], ({ message }) => message.to === 'A');

  // Overwrite the last key, and add two more. So the next snapshot is longer, and differs in the
  // last chunk of the older snapshot.
  writeUntilCompacted(steer, listKeys(keyCount + 2).slice(-3), { deliversToC: false });

  // A sends the newer snapshot. The old chunks arrive before each new chunk from the second up to
  // `maxInterleavedChunks`.
  let newChunkCount = 0;
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], (envelope) => {
    if (!isChunk(envelope)) return true;
    newChunkCount += 1;
    if (newChunkCount === 1 || newChunkCount > maxInterleavedChunks) return true;

    for (const oldChunk of oldChunks) {
      // The replies are lost, because each could start another stream of chunks.
      const replies = steer.act('deliver', steer.copy(oldChunk)).sent ?? [];
      for (const reply of replies) steer.act('drop', reply);
    }
    return true;
  });
}

/**
 * Writes each key, and goes on until A compacts an entry that C lacks. Returns the last requests to
 * C, which are still in flight. C gets the earlier requests only if `deliversToC` is set.
 */
function writeUntilCompacted(
  steer: Steering,
  keys: readonly string[],
  { deliversToC }: { deliversToC: boolean },
): Envelope[] {
  const { run } = steer;
  for (let count = 0; count < maxWrites; count++) {
    // We wait for a snapshot that this write causes, and that goes beyond the end of C's log.
    const indexToCompactPast = Math.max(logAt(run, 'A').lastIncludedIndex, steer.lastIndex('C'));
    run.request('A', `${keys[count % keys.length]}=${run.steps}`);
    steer.fireHeartbeat('A');

    const requests = steer.waiting.filter(({ message }) => message.to === 'C');
    for (const envelope of requests) steer.delay(envelope);
    steer.deliverWithin(['A', 'B']);

    const hasWrittenEachKey = count + 1 >= keys.length;
    if (hasWrittenEachKey && logAt(run, 'A').lastIncludedIndex > indexToCompactPast) {
      return requests;
    }

    for (const envelope of requests) steer.act(deliversToC ? 'deliver' : 'drop', envelope);
    steer.deliverWithin(['A', 'C']);
  }
  return missGoal('A takes no snapshot');
}

/**
 * Sends A's snapshot to C, but drops the chunk that would complete it. Returns a delayed copy of
 * every chunk, including the dropped chunk.
 */
function sendAllButLastChunk(steer: Steering): Envelope[] {
  const { cluster } = steer.run;
  const chunks: Envelope[] = [];
  steer.fireHeartbeat('A');
  steer.deliverWithin(['A', 'C'], (envelope) => {
    if (!isChunk(envelope)) return true;
    chunks.push(steer.copy(envelope));

    // Try the chunk out, and let it arrive only if it leaves C's snapshot as it is.
    const before = cluster.stateOf('C');
    const after = cluster.ask(before, envelope.message)?.state;
    return after?.snapshot?.lastIncludedIndex === before.snapshot?.lastIncludedIndex;
  });
  return chunks;
}
