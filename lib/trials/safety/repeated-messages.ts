// Exposes a node that mishandles an old message once the entries that it is about are in a
// snapshot (§7). For example, an AppendEntries with prevLogIndex 0 passes the consistency check on
// every log, but its entries don't belong after the snapshot.
//
// The network keeps a copy of every message. After a follower installs a snapshot, and again after
// the followers restart, each node gets the oldest and the newest message of each kind once more.
// A `Steering` plays the network and the timers. `missGoal` ends the script without a failure.

import type { Envelope } from '../../cluster/step.ts';
import { messageEntriesOf, mayBeRejection } from '../../node-readers/messages.ts';
import type { Message } from '../../node/contract.ts';
import { Steering } from '../drivers/steering.ts';
import type { ShortRun } from '../trial.ts';
import { logAt, missGoal, catchMissedGoal, firstNodeIds } from '../trial.ts';

const everyone = firstNodeIds(3);

/** The most writes to send while waiting for a snapshot. A node may never compact its log. */
const maxWrites = 60;

/** The most heartbeats to send while waiting for C to install the snapshot. */
const maxHeartbeats = 20;

export const repeatedMessages: ShortRun = {
  name: 'repeated-messages',
  runs: 1,
  ignoresAbilities: true,
  nodes: () => everyone,
  play: (run) => catchMissedGoal(() => repeatAfterSnapshot(new Steering(run))),
};

function repeatAfterSnapshot(steer: Steering): void {
  const { run } = steer;
  const copies: Envelope[] = [];

  steer.elect('A', 'B', 'C');
  leaveCBehind(steer, copies);
  sendSnapshotToC(steer, copies);
  repeatEachKind(steer, copies);

  for (const follower of ['B', 'C']) {
    run.crash(follower);
    run.restart(follower);
  }
  repeatEachKind(steer, copies);

  // A mistake may show only when the followers apply what they have appended.
  steer.append('A');
  for (let count = 0; count < 2; count++) {
    steer.fireHeartbeat('A');
    steer.deliverWithin(everyone);
  }
}

/** C gets the first write. Then it gets nothing, until A has discarded an entry that C lacks. */
function leaveCBehind(steer: Steering, copies: Envelope[]): void {
  const isBehindSnapshot = () => logAt(steer.run, 'A').lastIncludedIndex > steer.lastIndex('C');

  for (let count = 0; !isBehindSnapshot(); count++) {
    if (count === maxWrites) missGoal('A takes no snapshot');

    const reachesC = count === 0;
    steer.append('A');
    steer.fireHeartbeat('A');
    deliverAndKeep(steer, copies, ({ to }) => reachesC || to !== 'C');
  }
}

/** Stops as soon as C has installed the snapshot, because later entries could hide a mistake. */
function sendSnapshotToC(steer: Steering, copies: Envelope[]): void {
  const lastIndexBefore = steer.lastIndex('C');
  const hasInstalled = () => logAt(steer.run, 'C').lastIncludedIndex > lastIndexBefore;

  for (let count = 0; !hasInstalled(); count++) {
    if (count === maxHeartbeats) missGoal('C installs no snapshot');

    steer.fireHeartbeat('A');
    deliverAndKeep(steer, copies, () => !hasInstalled());
  }
}

/**
 * Delivers the messages that `arrives` allows. Every message is also kept in flight and added to
 * `copies`: a delivered one as a duplicate, and an undelivered one as the original.
 */
function deliverAndKeep(
  steer: Steering,
  copies: Envelope[],
  arrives: (message: Message) => boolean,
): void {
  steer.deliverWithin(everyone, (envelope) => {
    const isDelivered = arrives(envelope.message);
    copies.push(isDelivered ? steer.copy(envelope) : steer.delay(envelope));
    return isDelivered;
  });
}

/** Delivers the oldest and the newest copy of each kind. The replies to them are lost. */
function repeatEachKind(steer: Steering, copies: readonly Envelope[]): void {
  const kinds = copies.map(({ message }) => kindOf(message));
  const chosen = copies.filter(({ message }, position) => {
    const kind = kindOf(message);
    return position === kinds.indexOf(kind) || position === kinds.lastIndexOf(kind);
  });

  for (const envelope of chosen) {
    steer.act('deliver', steer.copy(envelope));
    steer.dropWaiting();
  }
}

/** Tells apart messages that take different paths through a node, as heartbeats and entries do. */
function kindOf(message: Message): string {
  const { type, from, to } = message;
  const hasEntries = (messageEntriesOf(message)?.length ?? 0) > 0;
  return [type, from, to, hasEntries, mayBeRejection(message)].join(' ');
}
