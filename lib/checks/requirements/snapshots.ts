// Figure 13's requirement for the receiver of InstallSnapshot: it installs a snapshot that it
// needs.
//
// A follower has many good reasons not to: the snapshot is stale, a chunk is missing or out of
// order, or the work is deferred. So the check objects only if the run rules all of those out. It
// gets a node's step (`now`) and its previous step (`before`). `received.sender` is the sender's
// state at the time of sending, and `received.handled` is the event that made it send.

import { snapshotOf } from '../../node-readers/fields.ts';
import { messageField, startedTermOf } from '../../node-readers/messages.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Message, NodeId, NodeState, Snapshot } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { logOf } from '../../node/log.ts';
import type { Contradiction, Fact, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import { termOf } from '../steps.ts';
import { maxMissedChances, describeEntryAt } from './followers.ts';

/** What one follower has received since it last restarted or changed its term. */
interface Reception {
  /** The highest lastIncludedIndex so far. A snapshot that ends before it is stale. */
  newestIndex: number;
  /** Where the next chunk must begin. Undefined if the follower may lack an earlier one. */
  nextOffset?: number | undefined;
  uninstalled?: UninstalledSnapshot | undefined;
}

/** A snapshot that the follower needs, and that has arrived in full. */
interface UninstalledSnapshot {
  readonly snapshot: Snapshot;
  readonly arrival: Fact;
  missedChances: number;
  /** Whether the follower's own heartbeat timer has run out since the last missed chance. */
  hasTimerFired: boolean;
}

export const neededSnapshotsAreInstalled = everyStep({
  name: 'A follower installs a snapshot that it needs',
  paper: '§7, Fig. 13 InstallSnapshot 5 to 8',
  says: "A follower that lacks the last entry of its leader's snapshot installs the snapshot and discards its whole log, no matter how long that log is.",
  needsHistory: true,
  watch() {
    const receptions = new Map<NodeId, Reception>();

    return (now, before) => {
      const { node, state, event } = now;
      // A step without an event is a crash or a start.
      if (!event || !before || termOf(state) !== termOf(before.state)) {
        receptions.delete(node);
      }

      const reception = receptions.get(node) ?? { newestIndex: 0 };
      receptions.set(node, reception);

      // While a complete snapshot waits to be installed, count the chances that the node misses.
      // Otherwise, watch for the next snapshot to arrive.
      if (reception.uninstalled && needs(state, reception.uninstalled.snapshot)) {
        return countMissedChance(reception.uninstalled, now);
      }
      reception.uninstalled = before && recordArrival(reception, now, before.state);
      return undefined;
    };
  },
});

/** True if the node has the snapshot's last entry neither in its log nor in its own snapshot. */
function needs(state: NodeState, { lastIncludedIndex, lastIncludedTerm }: Snapshot): boolean {
  const coveredIndex = Math.max(snapshotOf(state)?.lastIncludedIndex ?? 0, state.commitIndex ?? 0);
  return (
    coveredIndex < lastIncludedIndex && !logOf(state).mayHold(lastIncludedIndex, lastIncludedTerm)
  );
}

/** The InstallSnapshot that the node handles in this step, if the leader of its term sent it. */
function findInstallFromLeader({ state, event, received }: NodeStep): Message | undefined {
  if (event?.type !== 'InstallSnapshot' || !isMessage(event) || !received) {
    return undefined;
  }

  const { sender } = received;
  const isFromLeader = sender.role === 'leader' && termOf(sender) === termOf(state);
  return isFromLeader && startedTermOf(event) === termOf(state) ? event : undefined;
}

/** Notes what arrives in this step. Returns a snapshot if it is now complete, but still needed. */
function recordArrival(
  reception: Reception,
  now: NodeStep,
  before: NodeState,
): UninstalledSnapshot | undefined {
  const { step, node, state, event, received } = now;
  const message = findInstallFromLeader(now);
  const snapshot = received && snapshotOf(received.sender);

  // Skip any step that doesn't bring a part of the current leader's newest snapshot.
  if (!message || !snapshot || snapshot.lastIncludedIndex < reception.newestIndex) {
    // A follower may throw its chunks away when it loses its leader, or gets a stray chunk.
    if (event && /^(InstallSnapshot|ElectionTimeout|ContactTimeout)$/.test(event.type)) {
      reception.nextOffset = undefined;
    }
    return undefined;
  }

  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  if (lastIncludedIndex > reception.newestIndex) {
    reception.newestIndex = lastIncludedIndex;
    reception.nextOffset = undefined;
  }

  // A leader may resend a chunk. If the follower ignores that duplicate, it still has the chunks so
  // far, so we keep expecting the same offset.
  const { nextOffset } = reception;
  const isOutOfOrder = nextOffset !== undefined && messageField(message, 'offset') !== nextOffset;
  if (isOutOfOrder && sameContent(state, before)) {
    return undefined;
  }

  const isLastChunk = addChunk(reception, message, snapshot);
  const isComplete = isLastChunk || hasCompleteSnapshot(message, snapshot);
  if (!isComplete || !needs(state, snapshot)) {
    return undefined;
  }

  // We can't look into chunks, so the sentence says only what their fields claim.
  const arrives = isLastChunk
    ? `${node} has received all chunks of leader ${message.from}'s snapshot, ending with one marked done`
    : `${node} receives a snapshot from its leader ${message.from}`;
  const followerEntry = describeEntryAt(logOf(state), lastIncludedIndex);
  const says = `${arrives}. ${node} needs the snapshot: its log has ${followerEntry}, where the snapshot ends with term ${lastIncludedTerm}`;
  return { snapshot, arrival: { step, says }, missedChances: 0, hasTimerFired: false };
}

/**
 * Follows chunks that have the fields of Figure 13, and returns true for the last of an unbroken
 * series. For example, after a chunk with offset 0 and 100 characters, the next needs offset 100.
 */
function addChunk(reception: Reception, message: Message, snapshot: Snapshot): boolean {
  const offset = messageField(message, 'offset');
  const data = messageField(message, 'data');
  const isInOrder = typeof offset === 'number' && (offset === 0 || offset === reception.nextOffset);
  const hasLength = typeof data === 'string' || Array.isArray(data);
  const isOfSnapshot =
    messageField(message, 'lastIncludedIndex') === snapshot.lastIncludedIndex &&
    messageField(message, 'lastIncludedTerm') === snapshot.lastIncludedTerm;

  if (!isInOrder || !hasLength || !isOfSnapshot) {
    reception.nextOffset = undefined;
    return false;
  }

  reception.nextOffset = offset + data.length;
  return messageField(message, 'done') === true;
}

/** True if a message has the whole snapshot, in one field of any name or spread over its fields. */
function hasCompleteSnapshot(message: Message, snapshot: Snapshot): boolean {
  const isChunk =
    Boolean(messageField(message, 'offset')) || messageField(message, 'done') === false;
  const misstatesEnd = (['lastIncludedIndex', 'lastIncludedTerm'] as const).some(
    (name) => name in message && messageField(message, name) !== snapshot[name],
  );
  if (isChunk || misstatesEnd) {
    return false;
  }

  return (
    Object.values(message).some((value) => sameContent(value, snapshot)) ||
    Object.entries(snapshot).every(([name, value]) =>
      sameContent(messageField(message, name), value),
    )
  );
}

/**
 * Counts the leader's heartbeats that bring another InstallSnapshot. A follower may defer its work
 * until its own heartbeat timer runs out, so while that timer runs, only one counts per interval.
 */
function countMissedChance(
  uninstalled: UninstalledSnapshot,
  now: NodeStep,
): Contradiction | undefined {
  const { node, event, received, isRunning } = now;
  if (event?.type === 'HeartbeatTimeout') {
    uninstalled.hasTimerFired = true;
  }

  const message = findInstallFromLeader(now);
  const mayBeDeferring = isRunning?.('heartbeat') && !uninstalled.hasTimerFired;
  const isSentAsHeartbeat = received?.handled?.type === 'HeartbeatTimeout';
  if (!message || !isSentAsHeartbeat || mayBeDeferring) {
    return undefined;
  }

  uninstalled.hasTimerFired = false;
  uninstalled.missedChances += 1;
  if (uninstalled.missedChances < maxMissedChances) {
    return undefined;
  }

  return [
    uninstalled.arrival,
    `${node} receives InstallSnapshot yet again, and still has not installed the snapshot`,
  ];
}
