// Runs in which every chunk of an older snapshot arrives after every chunk of a newer one from the same leader (Fig. 13).

import type { Run } from '../../cluster/run.ts';
import type { Envelope } from '../../cluster/step.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { logAt, miss, missedIn, oneRunOfEach } from '../trial.ts';

/** Nobody is asked to compact its log, so it may never happen. */
const mostWrites = 40;

/** A follower may start over with each old chunk, so they have to stop at some point. */
const mostCrossings = 8;

interface Crossing {
  /** The number of keys in the older snapshot. */
  readonly keys: number;
  /**
   * Whether C lacks only entries that are late. Some leaders finish a snapshot that they have begun, and give it up only if those
   * arrive. Others switch to the newer one anyway.
   */
  readonly isClose: boolean;
}

/** Most sizes of a chunk divide one of these numbers, so the older snapshot ends just where a chunk of the newer one does. */
const crossings: readonly Crossing[] = [2, 12].flatMap((keys) =>
  [true, false].map((isClose) => ({ keys, isClose })),
);

export const crossedSnapshots: ShortRun = {
  name: 'crossed-snapshots',
  ...oneRunOfEach(
    ...crossings.map((crossing) => ({
      size: 3,
      play: (run: Run) => missedIn(() => cross(new Steering(run), crossing)),
    })),
  ),
};

const isChunk = ({ message }: Envelope) => message.type === 'InstallSnapshot';

function cross(steer: Steering, { keys, isClose }: Crossing): void {
  steer.elect('A', 'B', 'C');
  const keysUpTo = (length: number) => Array.from({ length }, (_, place) => `k${place}`);
  const entries = writeUntilCompacted(steer, keysUpTo(keys), isClose);
  const oldChunks = sendAllButLastChunk(steer);
  // C doesn't hear that these are committed, so the older snapshot is still news to it.
  for (const envelope of isClose ? entries : []) steer.act('deliver', envelope);
  steer.talk(['A', 'C'], ({ message }) => message.to === 'A');
  // The next snapshot is longer, and differs in the last chunk of the older one.
  writeUntilCompacted(steer, keysUpTo(keys + 2).slice(-3), false);
  let chunks = 0;
  steer.beat('A');
  steer.talk(['A', 'C'], (envelope) => {
    if (!isChunk(envelope)) return true;
    chunks += 1;
    if (chunks === 1 || chunks > mostCrossings) return true;
    for (const old of oldChunks) {
      // The replies are lost, because each could start another stream of chunks.
      for (const reply of steer.act('deliver', steer.copy(old)).sent ?? [])
        steer.act('drop', reply);
    }
    return true;
  });
}

/** Clients write each key, and go on until A discards an entry that C lacks. Returns the last requests to C, which are late. */
function writeUntilCompacted(
  steer: Steering,
  keys: readonly string[],
  reachC: boolean,
): Envelope[] {
  const { run } = steer;
  for (let count = 0; count < mostWrites; count++) {
    const discarded = Math.max(logAt(run, 'A').lastIncludedIndex, steer.lastIndex('C'));
    run.request('A', `${keys[count % keys.length]}=${run.steps}`);
    steer.beat('A');
    const requests = steer.waiting.filter(({ message }) => message.to === 'C');
    for (const envelope of requests) steer.delay(envelope);
    steer.talk(['A', 'B']);
    if (count + 1 >= keys.length && logAt(run, 'A').lastIncludedIndex > discarded) return requests;
    for (const envelope of requests) steer.act(reachC ? 'deliver' : 'drop', envelope);
    steer.talk(['A', 'C']);
  }
  return miss('A takes no snapshot');
}

/** The chunk that would complete the snapshot is lost. Returns a late copy of each chunk, including that one. */
function sendAllButLastChunk(steer: Steering): Envelope[] {
  const { cluster } = steer.run;
  const chunks: Envelope[] = [];
  steer.beat('A');
  steer.talk(['A', 'C'], (envelope) => {
    if (!isChunk(envelope)) return true;
    chunks.push(steer.copy(envelope));
    const before = cluster.stateOf('C');
    const after = cluster.ask(before, envelope.message)?.state;
    return after?.snapshot?.lastIncludedIndex === before.snapshot?.lastIncludedIndex;
  });
  return chunks;
}
