// Checks durability: what a node promises is on stable storage first, a crash between two writes is
// safe, and a restart recovers everything. A check returns two sentences that contradict each
// other, or undefined if all is well (see ../property.ts). A disk's `synced` part, also called
// `saved`, survives a crash; `latest` adds the lazy writes, which don't. `memory` is the state that
// a step computes. If the node crashes during the step, that state is in `lost`.

import { voteOf } from '../../node-readers/fields.ts';
import {
  isGrantedVote,
  isPreVote,
  mayBeRefusal,
  startedTermOf,
  successOf,
} from '../../node-readers/messages.ts';
import type { Message, NodeId, NodeState, Saved, Write } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { afterWrite } from '../../node/disk.ts';
import { Log, logOf } from '../../node/log.ts';
import { watchWritesBeforeSends } from '../effects.ts';
import type { Contradiction, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import {
  listStepConfigurations,
  groupsOf,
  intersectsEveryQuorum,
  describeVoterCount,
} from '../quorums.ts';
import { commitsAsLeader, formatLogEnd, termOf } from '../steps.ts';

/**
 * The log that a node would recover from a disk. If the log lacks the snapshot's last entry, the
 * snapshot replaces it, even before the write that discards it.
 */
function recoverLog(saved: Saved): Log {
  const log = logOf(saved);
  const { lastIncludedIndex = 0, lastIncludedTerm = 0 } = saved.snapshot ?? {};
  const fitsSnapshot =
    lastIncludedIndex <= log.lastIncludedIndex || log.mayHold(lastIncludedIndex, lastIncludedTerm);
  return fitsSnapshot ? log : Log.empty.compactedTo(lastIncludedIndex, lastIncludedTerm);
}

/**
 * Invariant: the term, vote, and entries that a message vouches for are durable before it is sent
 * (Fig. 2), so no crash undoes them.
 */
export const persistedBeforePromised = everyStep({
  name: 'Nothing is promised before it is written',
  paper: '§5, Fig. 2 Persistent state',
  says: 'Before a node votes, acknowledges entries, or sends a message as the leader, it persists the state that the action relies on (term, vote, and entries).',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, memory, saved, stateBefore) => {
    if (promisesNothing(message, memory, stateBefore ?? memory)) return undefined;
    return describeMissingState(message, memory, saved);
  }),
});

export const termIsWrittenFirst = everyStep({
  name: 'A term is written before it is sent',
  paper: 'Fig. 2 Persistent state, thesis §3.8',
  says: 'A node persists its term before it replies to a request, even if it rejects the request.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, _, saved) =>
    isReply(message) ? describeMissingTerm(message, saved) : undefined,
  ),
});

/**
 * Figure 2 requires a write only before a node responds. For safety, a candidate's own vote must be
 * durable only before it acts as leader, which `persistedBeforePromised` checks.
 */
export const ownVoteIsWrittenFirst = everyStep({
  name: 'A candidate writes its own vote',
  paper: 'Fig. 2 Persistent state, Candidates 1; our own addition',
  says: 'A candidate persists its term and its vote for itself before it asks for votes.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, memory, saved) =>
    message.type === 'RequestVote' ? describeMissingState(message, memory, saved) : undefined,
  ),
});

/**
 * Rejections and pre-votes promise nothing. Neither does a candidate's request, because a crash
 * ends its candidacy.
 */
function promisesNothing(message: Message, memory: NodeState, before: NodeState): boolean {
  const { type } = message;
  if (type === 'RequestVote') return true;

  // The role may be `candidate` or `pre-candidate`.
  if (memory.role.endsWith('candidate') && !isReply(message)) return true;

  // Figure 13 has no `success`, so a node with one struct for all messages may acknowledge a
  // snapshot and leave it false.
  if (type === 'InstallSnapshotReply' && installsSnapshot(before, memory)) return false;

  // A reply without `success` is not a refusal if the node has stored entries.
  if (type === 'AppendEntriesReply' && successOf(message) === undefined) {
    const log = logOf(memory);
    const hasStoredEntries = logOf(before).firstDifference(log) <= log.lastIndex;
    if (hasStoredEntries) return false;
  }

  return type.includes('PreVote') || isPreVote(message) || mayBeRefusal(message);
}

/**
 * A follower's own snapshot covers only what it knew to be committed, so a snapshot that reaches
 * further is from the leader.
 */
const installsSnapshot = (before: NodeState, after: NodeState): boolean =>
  (after.snapshot?.lastIncludedIndex ?? 0) >
  Math.max(before.commitIndex ?? 0, before.snapshot?.lastIncludedIndex ?? 0);

/** Names the term on the disk, if it is older than the message's term. */
const describeMissingTerm = (message: Message, { currentTerm = 0 }: Saved): string | undefined =>
  (startedTermOf(message) ?? 0) > currentTerm ? `term ${currentTerm}` : undefined;

/**
 * Describes what the disk holds instead of the state that a message relies on, to complete the
 * sentence "A has … on its disk". Undefined if that state is durable.
 */
function describeMissingState(
  message: Message,
  memory: NodeState,
  saved: Saved,
): string | undefined {
  const missingTerm = describeMissingTerm(message, saved);
  if (missingTerm !== undefined) return missingTerm;
  if (isPreVote(message)) return undefined;

  return describeMissingVote(message, memory, saved) ?? describeMissingLog(message, memory, saved);
}

function describeMissingVote(
  message: Message,
  memory: NodeState,
  saved: Saved,
): string | undefined {
  // A candidate's request and a leader's AppendEntries rely on the sender's vote for itself, and a
  // granted vote relies on its vote for the recipient.
  const { type, from, to } = message;
  const reliesOnVoteForItself =
    type === 'RequestVote' || (type === 'AppendEntries' && memory.votedFor === from);
  if (!reliesOnVoteForItself && !isGrantedVote(message)) return undefined;

  const requiredVote = reliesOnVoteForItself ? from : to;
  const savedVote = voteOf(saved);
  if (savedVote === requiredVote) return undefined;

  const { currentTerm = 0 } = saved;
  return `a vote for ${savedVote ?? 'nobody'} in term ${currentTerm}`;
}

function describeMissingLog(message: Message, memory: NodeState, saved: Saved): string | undefined {
  const { type } = message;
  const acknowledgesEntries = type === 'AppendEntriesReply' && successOf(message);
  // Figure 13's reply has no `success`, so any reply counts, except a leader's. A leader only ever
  // refuses a snapshot, and may still be writing its own entries (thesis §10.2.1).
  const acknowledgesSnapshot = type === 'InstallSnapshotReply' && memory.role !== 'leader';
  if (!acknowledgesEntries && !acknowledgesSnapshot) return undefined;

  const inMemory = logOf(memory);
  const onDisk = recoverLog(saved);
  // By Log Matching, two logs that end with the same index and term are the same.
  const isSame = inMemory.lastIndex === onDisk.lastIndex && inMemory.lastTerm === onDisk.lastTerm;
  return isSame
    ? undefined
    : `a log that ends at ${formatLogEnd(onDisk)}, instead of ${formatLogEnd(inMemory)},`;
}

/**
 * Invariant: every quorum has a node on which a committed entry is durable (thesis §3.8). Only
 * synced writes count.
 */
export const committedIsOnDisk = everyStep({
  name: 'A committed entry is on disk',
  paper: '§5.3, thesis §3.8, §10.2.1',
  says: 'A leader commits an entry only when the entry is on enough disks that no crash can undo the commit.',
  isAboutDisks: true,
  watch() {
    const durableLogs = new Map<NodeId, Log>();

    return (now, before) => {
      const { node, state, diskAfter, restarted } = now;
      if (!diskAfter) return undefined;
      durableLogs.set(node, recoverLog(diskAfter.synced));

      const { commitIndex = 0 } = state;
      if (!before || restarted || !commitsAsLeader(now, before)) return undefined;
      if (commitIndex <= (before.state.commitIndex ?? 0)) return undefined;

      // Skip a discarded entry: without its term, we can't tell which disks have it.
      if (commitIndex < logOf(state).lastIncludedIndex) return undefined;

      const term = logOf(state).termAt(commitIndex);
      const durableReplicas = new Set<NodeId>();
      for (const [id, log] of durableLogs) {
        if (log.mayHold(commitIndex, term)) durableReplicas.add(id);
      }

      const isDurable = listStepConfigurations(now, before).some((groups) =>
        intersectsEveryQuorum(groups, durableReplicas),
      );
      if (isDurable) return undefined;

      const share = describeVoterCount(groupsOf(state), 'disks', durableReplicas);
      return [
        `${share} would still hold the entry at index ${commitIndex} after a crash`,
        `${node} commits up to index ${commitIndex}`,
      ];
    };
  },
});

/**
 * Invariant: a restart recovers the persistent state of Figure 2. Writing it is useless unless the
 * node reads it back.
 */
export const startsFromDisk = everyStep({
  name: 'A node restarts from its disk',
  paper: '§5.2, Fig. 2 Persistent state, thesis §3.8',
  says: 'After a crash, a node has the term, the vote, and the log that are on its disk.',
  isAboutDisks: true,
  breaks({ node, state, diskAfter, restarted }, before) {
    if (!restarted || !diskAfter) return undefined;

    const { synced } = diskAfter;
    const { currentTerm = 0, votedFor } = synced;
    const holds = `the disk of ${node} holds`;
    if (termOf(state) < currentTerm) {
      return [`${holds} term ${currentTerm}`, `${node} restarts in term ${termOf(state)}`];
    }

    // Compare votes only if the node had voted in this term. A design may keep an older vote on
    // disk, tagged with its term.
    const hasVoted = before?.state.votedFor && termOf(before.state) === termOf(state);
    if (hasVoted && votedFor && state.votedFor !== votedFor) {
      const vote = voteOf(state) ?? 'nobody';
      return [`${holds} a vote for ${votedFor}`, `${node} restarts with a vote for ${vote}`];
    }

    return checkRecoveredLog(node, logOf(state), synced);
  },
});

function checkRecoveredLog(node: NodeId, log: Log, saved: Saved): Contradiction | undefined {
  const savedLog = logOf(saved);
  const index = log.firstDifference(savedLog);
  const areLogsEqual = log.lastIndex === savedLog.lastIndex && index > log.lastIndex;
  if (areLogsEqual) return undefined;

  // The logs may differ if the node crashed after it wrote a snapshot, and before it discarded the
  // log that the snapshot replaces.
  const { snapshot } = saved;
  if (snapshot && !savedLog.mayHold(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm)) {
    return undefined;
  }

  return [
    `the disk of ${node} holds ${describeEntryAt(savedLog, index)} at index ${index}`,
    `${node} restarts with ${describeEntryAt(log, index)} there`,
  ];
}

function describeEntryAt(log: Log, index: number): string {
  const entry = log.entryAt(index);
  return entry ? `${entry.command ?? 'an entry'} of term ${entry.term}` : 'no entry';
}

export const restartsAsFollower = everyStep({
  name: 'A node restarts as a follower',
  paper: '§5.2, Fig. 4',
  says: 'A node is a follower when it starts, including after a crash.',
  breaks: ({ node, state: { role }, restarted }) =>
    restarted && role !== 'follower' ? [`${node} restarts`, `${node} is a ${role}`] : undefined,
});

/**
 * Yields a step's synced writes, each with the disk that a crash right after it would leave. This
 * lets one run check all those crash points without crashing.
 */
function* listSyncedWrites({
  effects = [],
  diskBefore,
}: NodeStep): Generator<{ fields: Write; disk: Saved }> {
  let disk = diskBefore;
  for (const effect of effects) {
    if (!disk || effect.type !== 'persist') continue;
    disk = afterWrite(disk, effect);
    if (!effect.lazily) yield { fields: effect.fields, disk: disk.synced };
  }
}

/**
 * Invariant: a durable entry that a step keeps stays durable throughout that step. The node may
 * have acknowledged it.
 */
export const entriesStayOnDisk = everyStep({
  name: 'An entry stays on disk',
  paper: '§5.3, Fig. 2 Persistent state',
  says: 'A node can crash after any write, so it never deletes an entry from its disk only to write it again.',
  isAboutDisks: true,
  breaks(now) {
    const { node, diskBefore, diskAfter } = now;
    if (!diskBefore || diskBefore === diskAfter) return undefined;

    const log = logOf(now.lost ?? now.state);
    // The step keeps the durable entries that its final log still has. Compaction may remove them.
    const lastKeptIndex = logOf(diskBefore.synced).firstDifference(log) - 1;
    if (lastKeptIndex <= log.lastIncludedIndex) return undefined;

    for (const { disk } of listSyncedWrites(now)) {
      const { lastIndex } = logOf(disk);
      if (lastIndex >= lastKeptIndex) continue;
      return [
        `${node} keeps its entries up to index ${lastKeptIndex}`,
        `if ${node} crashes between two writes, its log on disk ends at index ${lastIndex}`,
      ];
    }
    return undefined;
  },
});

/**
 * Invariant: a vote stays durable as long as its term is the one on disk. Otherwise, a crash lets
 * the node vote twice in a term.
 */
export const voteStaysOnDisk = everyStep({
  name: 'A vote stays on disk',
  paper: '§5.2, Fig. 2 Persistent state',
  says: 'A node can crash after any write, so it writes the next term before it clears its vote, or does both in one write.',
  isAboutDisks: true,
  breaks(now, before) {
    const { votedFor, currentTerm } = before?.state ?? {};
    const hasNewTerm = (now.lost ?? now.state).currentTerm !== currentTerm;
    if (!votedFor || !hasNewTerm) return undefined;

    // A vote that was never written can't be deleted too early.
    if (now.diskBefore?.latest.votedFor !== votedFor) return undefined;

    for (const { disk } of listSyncedWrites(now)) {
      // Once the next term is durable, the old vote may go.
      if (disk.currentTerm !== currentTerm) return undefined;
      if (disk.votedFor === votedFor) continue;
      return [
        `${now.node} has voted for ${votedFor} in term ${currentTerm}`,
        `${now.node} deletes this vote from its disk before it writes the next term`,
      ];
    }
    return undefined;
  },
});

/**
 * Invariant: a durable commitIndex covers only durable entries. Otherwise, a restarted node could
 * apply stale ones.
 */
export const commitIndexNeedsEntries = everyStep({
  name: 'commitIndex is not ahead of the disk',
  paper: '§5.3, Fig. 2 Persistent state; our own addition',
  says: 'A node can crash after any write, so a commitIndex on its disk must never cover entries that are not yet on that disk.',
  isAboutDisks: true,
  breaks(now) {
    const log = logOf(now.lost ?? now.state);
    for (const { disk } of listSyncedWrites(now)) {
      const { commitIndex = 0 } = disk;
      const lastMatchingIndex = recoverLog(disk).firstDifference(log) - 1;
      if (commitIndex <= lastMatchingIndex) continue;
      return [
        `the disk of ${now.node} holds the right entries only up to index ${lastMatchingIndex}`,
        `${now.node} writes commitIndex ${commitIndex}`,
      ];
    }
    return undefined;
  },
});

/**
 * Invariant: terms never decrease along the log on disk. A write can break that by overwriting
 * entries without truncating the rest.
 */
export const logOnDiskIsInOrder = everyStep({
  name: 'The log on disk is in order',
  paper: '§5.3, Fig. 2 Persistent state',
  says: 'A node can crash after any write, so the log on its disk must always be in order: no entry may have an older term than the entry before it.',
  isAboutDisks: true,
  breaks(now) {
    for (const { fields, disk } of listSyncedWrites(now)) {
      const { from = 0, entries } = fields.log ?? {};
      if (!entries?.length) continue;

      const log = logOf(disk);
      const lastWrittenIndex = from + entries.length - 1;
      const term = log.termAt(lastWrittenIndex) ?? 0;
      // If no entry follows the written ones, the two terms are taken to be equal.
      const nextTerm = log.termAt(lastWrittenIndex + 1) ?? term;
      if (nextTerm >= term) continue;

      return [
        `${now.node} writes an entry of term ${term} at index ${lastWrittenIndex}`,
        `the next entry on the disk of ${now.node} has term ${nextTerm}`,
      ];
    }
    return undefined;
  },
});
