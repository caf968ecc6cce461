// The attacks on a follower that puts a snapshot together from its chunks (Fig. 13). A snapshot is
// sent as a list of pieces, one for each key and each session, and a chunk has a few of them. See
// lib/chapter/attack.ts for how to read an attack.

import {
  deliverNewest,
  electA,
  exchangeNewest,
  three,
} from '../../../../lib/chapter/attack-moves.ts';
import type { Attack } from '../../../../lib/chapter/attack.ts';
import { beaten, failsJob } from '../../../../lib/chapter/attack.ts';
import type { Hint } from '../../../../lib/chapter/task.ts';
import type { Run } from '../../../../lib/cluster/run.ts';
import type { ClientCommand } from '../../../../lib/node/contract.ts';
import { valueAt } from '../../../09-clients/teaching/attacks/moves.ts';
import { piecesPerChunk } from '../../state.ts';

/** How many pieces of a snapshot C has collected. */
function countPieces(run: Run): number {
  const data: unknown = Reflect.get(Object(Reflect.get(run.stateOf('C'), 'receiving')), 'data');
  return Array.isArray(data) ? data.length : 0;
}

function commitWithoutC(run: Run, ...requests: (ClientCommand | string)[]): void {
  for (const request of requests) {
    run.request('A', request);
    run.settle('A', 'B');
  }
}

/**
 * Gives A a snapshot whose first chunk is on its way to C. Three keys and three sessions make six
 * pieces, or three chunks. The entries that A has sent to C are still in flight.
 */
function leaveCBehind(run: Run): void {
  electA(run);
  run.prologue(() =>
    commitWithoutC(
      run,
      { command: 'x=1', client: 'Ann', sequence: 1 },
      { command: 'y=2', client: 'Ben', sequence: 1 },
      { command: 'z=3', client: 'Cleo', sequence: 1 },
    ),
  );
  run.timeout('A', 'heartbeat');
}

/** Lets A send whatever C asks for. Returns whether C ends up with a snapshot. */
function finishTransfer(run: Run): boolean {
  run.dropAll();
  run.timeout('A', 'heartbeat');
  // A follower that stores the wrong chunks can keep the exchange going forever.
  for (let hop = 0; hop < 10; hop++) run.deliverAll();
  return Boolean(run.stateOf('C').snapshot);
}

/** Finishes the transfer, and describes a value that C then has wrong. Returns false if none is. */
function installDamaged(run: Run): string | false {
  if (!finishTransfer(run)) return false;

  const wrongKey = ['x', 'y', 'z'].find((key) => valueAt(run, 'C', key) !== valueAt(run, 'A', key));
  if (wrongKey === undefined) return false;

  const installed = valueAt(run, 'C', wrongKey);
  const committed = valueAt(run, 'A', wrongKey);
  return `It installs the result, and holds ${installed} for ${wrongKey}, although ${wrongKey}=${committed} is committed.`;
}

/** Checks the ordinary job of store-chunk: an undisturbed transfer has to finish. */
function expectTransfer(run: Run): void {
  if (!finishTransfer(run)) {
    failsJob({
      network: 'A sends C each chunk that it asks for, and the network delivers it.',
      node: `Your C gets stuck with ${countPieces(run)} of the snapshot's 6 pieces.`,
      risk: 'The rule is too strict, and C cannot catch up.',
    });
  }
}

function deliverFirstChunk(run: Run): void {
  deliverNewest(run, 'InstallSnapshot', 'A', 'C');
  if (countPieces(run) === 0) {
    failsJob({
      network: "C has fallen behind, and gets the first chunk of A's snapshot.",
      node: 'Your C does not store it.',
      risk: 'The rule is too strict, and C cannot catch up.',
    });
  }
}

const jobHints: Hint = [
  'This is the very chunk that C needs next. Which part of your condition turns it down?',
  'A follower writes each chunk at its offset (Fig. 13, step 3). The offset counts the pieces before the chunk, so it starts at 0.',
  'The condition must hold if the chunk has the term and lastIncludedIndex of me.receiving, and `install.offset === me.receiving.data.length`.',
];

export const misplacedChunk: Attack = {
  name: 'a chunk that arrives twice, or too early',
  rule: 'store-chunk',
  nodes: three,
  targets: ['C'],
  shows: { stores: true },
  play(run) {
    leaveCBehind(run);
    // C gets the first chunk, and then its copy. It should still have only one chunk's pieces.
    run.duplicate('InstallSnapshot', 'A', 'C');
    deliverFirstChunk(run);
    run.roundTrip('InstallSnapshot', 'A', 'C');
    if (countPieces(run) > piecesPerChunk) {
      beaten({
        network:
          'A sends C a snapshot in three chunks, and the network delivers the first one twice.',
        node: 'Your C stores both copies.',
        risk: 'One of them takes the place of the chunk with z=3.',
        harm() {
          run.deliver('InstallSnapshotReply', 'C', 'A');
          return installDamaged(run);
        },
      });
    }

    // C's reply has made A send the second chunk, which arrives after C has lost the first.
    run.crash('C');
    run.restart('C');
    run.deliver('InstallSnapshot', 'A', 'C');
    if (countPieces(run) > 0) {
      beaten({
        network:
          "C restarts, and so loses the first chunk of A's snapshot. Then the second one arrives.",
        node: 'Your C stores it as the beginning.',
        risk: 'It takes the place of the chunk with x=1 and y=2.',
        harm: () => installDamaged(run),
      });
    }
    expectTransfer(run);
  },
  hints: [
    'Where in the snapshot does this chunk belong, and where did the follower put it?',
    'A chunk goes at its offset (Fig. 13, step 3). Our follower can only append, so it takes just the chunk that begins where its data ends. The leader then sends what is missing.',
    'Add `install.offset === me.receiving?.data.length` to the condition.',
  ],
  jobHints,
};

export const foreignChunk: Attack = {
  name: 'a late chunk of another snapshot',
  rule: 'store-chunk',
  nodes: three,
  targets: ['C'],
  shows: { stores: true },
  play(run) {
    leaveCBehind(run);
    deliverFirstChunk(run);
    run.deliver('InstallSnapshotReply', 'C', 'A');

    // The delayed entries reach C after all, so A never finishes sending this snapshot.
    exchangeNewest(run, 'AppendEntries', 'A', 'C');

    // A starts sending a newer snapshot. Then the old snapshot's second chunk arrives.
    commitWithoutC(run, 'z=4', 'z=5', 'z=6', 'z=7');
    run.timeout('A', 'heartbeat');
    deliverFirstChunk(run);
    run.deliver('InstallSnapshot', 'A', 'C');
    if (countPieces(run) > piecesPerChunk) {
      beaten({
        network:
          "The network holds a chunk of A's snapshot up to index 4 until C is receiving the one up to index 8.",
        node: 'Your C mixes the two.',
        risk: 'Its copy now has z=3, although z=7 is committed.',
        harm: () => installDamaged(run),
      });
    }
    expectTransfer(run);
  },
  hints: [
    'Which snapshot is this chunk from, and which one is the follower putting together?',
    'Each chunk names its snapshot (Fig. 13). A chunk of an older one may arrive late, even with the right offset. A mix of the two can lack a committed write.',
    'Add `me.receiving?.term === install.term && me.receiving.lastIncludedIndex === install.lastIncludedIndex` to the condition.',
  ],
  jobHints,
};
