// Checks durability: what a node promises is on stable storage first, a crash between two writes is safe, and a restart recovers
// it all.

import { voteOf } from '../../meaning/fields.ts';
import {
  isGrantedVote,
  isPreVote,
  mayBeRefusal,
  startedTermOf,
  successOf,
} from '../../meaning/messages.ts';
import type { Message, NodeId, NodeState, Saved, Write } from '../../node/contract.ts';
import { isReply } from '../../node/contract.ts';
import { afterWrite } from '../../node/disk.ts';
import { Log, logOf } from '../../node/log.ts';
import { watchWritesBeforeSends } from '../effects.ts';
import type { NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import {
  listStepConfigurations,
  groupsOf,
  intersectsEveryQuorum,
  describeVoterCount,
} from '../quorums.ts';
import { commitsAsLeader, formatLogEnd, termOf } from '../steps.ts';

/**
 * The log that a node would recover from a disk. If the log lacks the snapshot's last entry, the snapshot replaces it, even before
 * the write that discards it.
 */
function durableLog(saved: Saved): Log {
  const log = logOf(saved);
  const { lastIncludedIndex: end = 0, lastIncludedTerm: term = 0 } = saved.snapshot ?? {};
  return end <= log.lastIncludedIndex || log.mayHold(end, term)
    ? log
    : Log.empty.compactedTo(end, term);
}

/**
 * Invariant: the term, vote, and entries that a message vouches for are durable before it is sent (Fig. 2), so no crash undoes
 * them.
 */
export const persistedBeforePromised = everyStep({
  name: 'Nothing is promised before it is written',
  paper: '§5, Fig. 2 Persistent state',
  says: 'A node votes, acknowledges entries, or speaks as the leader only when the term, the vote, and the entries that it relies on are durable on its disk.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, memory, saved, old) =>
    promisesNothing(message, memory, old) ? undefined : sayMissingState(message, memory, saved),
  ),
});

export const termIsWrittenFirst = everyStep({
  name: 'A term is written before it is sent',
  paper: 'Fig. 2 Persistent state, thesis §3.8',
  says: 'A node persists its term before it replies to a request, even if it refuses.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, _, saved) =>
    isReply(message) ? sayMissingTerm(message, saved) : undefined,
  ),
});

/**
 * Figure 2 requires a write only before a node responds. For safety, a candidate's own vote must be durable only before it acts as
 * leader, which `persistedBeforePromised` checks.
 */
export const ownVoteIsWrittenFirst = everyStep({
  name: 'A candidate writes its own vote',
  paper: 'Fig. 2 Persistent state, Candidates 1; our own addition',
  says: 'A candidate persists its term and its vote for itself before it asks for votes.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, memory, saved) =>
    message.type === 'RequestVote' ? sayMissingState(message, memory, saved) : undefined,
  ),
});

/** Rejections and pre-votes promise nothing. Neither does a candidate's request, because a crash ends its candidacy. */
function promisesNothing(message: Message, memory: NodeState, old = memory): boolean {
  const { type } = message;
  if (type === 'RequestVote' || (memory.role.endsWith('candidate') && !isReply(message))) {
    return true;
  }
  // Figure 13 has no `success`, so a node with one struct for all messages may acknowledge a snapshot and leave it false.
  if (type === 'InstallSnapshotReply' && installsSnapshot(old, memory)) return false;
  // A reply without `success` is no refusal if the node has stored entries.
  const isSilent = type === 'AppendEntriesReply' && successOf(message) === undefined;
  if (isSilent && logOf(old).firstDifference(logOf(memory)) <= logOf(memory).lastIndex) {
    return false;
  }
  return type.includes('PreVote') || isPreVote(message) || mayBeRefusal(message);
}

/** A follower's own snapshot covers only what it knew to be committed, so a later one is from the leader. */
const installsSnapshot = (old: NodeState, { snapshot }: NodeState): boolean =>
  (snapshot?.lastIncludedIndex ?? 0) >
  Math.max(old.commitIndex ?? 0, old.snapshot?.lastIncludedIndex ?? 0);

const sayMissingTerm = (message: Message, { currentTerm = 0 }: Saved): string | undefined =>
  (startedTermOf(message) ?? 0) > currentTerm ? `term ${currentTerm}` : undefined;

/** Describes what the disk holds instead of the state that a message relies on. Undefined if that state is durable. */
function sayMissingState(message: Message, memory: NodeState, saved: Saved): string | undefined {
  const { currentTerm = 0 } = saved;
  const votedFor = voteOf(saved);
  const missingTerm = sayMissingTerm(message, saved);
  if (missingTerm !== undefined || isPreVote(message)) return missingTerm;
  const { type, from, to } = message;
  const reliesOnOwnVote =
    type === 'RequestVote' || (type === 'AppendEntries' && memory.votedFor === from);
  const reliesOnVote = reliesOnOwnVote || isGrantedVote(message);
  if (reliesOnVote && votedFor !== (reliesOnOwnVote ? from : to)) {
    return `a vote for ${votedFor ?? 'nobody'} in term ${currentTerm}`;
  }
  const acknowledges =
    (type === 'AppendEntriesReply' && successOf(message)) ||
    // A leader only ever refuses a snapshot, and may still be writing its own entries (thesis §10.2.1).
    (type === 'InstallSnapshotReply' && memory.role !== 'leader');
  if (!acknowledges) return undefined;
  const inMemory = logOf(memory);
  const onDisk = durableLog(saved);
  // By Log Matching, two logs that end with the same index and term are the same.
  const isSame = inMemory.lastIndex === onDisk.lastIndex && inMemory.lastTerm === onDisk.lastTerm;
  return isSame
    ? undefined
    : `a log that ends at ${formatLogEnd(onDisk)}, instead of ${formatLogEnd(inMemory)},`;
}

/** Invariant: every quorum has a node on which a committed entry is durable (thesis §3.8). Only synced writes count. */
export const committedIsOnDisk = everyStep({
  name: 'A committed entry is on disk',
  paper: '§5.3, thesis §3.8, §10.2.1',
  says: 'A leader commits only entries that are on enough disks that no crash can undo them.',
  isAboutDisks: true,
  watch() {
    const disks = new Map<NodeId, Log>();
    return (now, before) => {
      const { node, state, diskAfter, restarted } = now;
      if (!diskAfter) return undefined;
      disks.set(node, durableLog(diskAfter.synced));
      const { commitIndex = 0 } = state;
      const oldCommit = before?.state.commitIndex ?? 0;
      if (!commitsAsLeader(now, before) || !before || restarted || commitIndex <= oldCommit) {
        return undefined;
      }
      const term = logOf(state).termAt(commitIndex);
      // Skip a discarded entry: without its term, we can't tell which disks have it.
      if (commitIndex < logOf(state).lastIncludedIndex) return undefined;
      const durableReplicas = new Set(
        [...disks].flatMap(([id, log]) => (log.mayHold(commitIndex, term) ? [id] : [])),
      );
      const groups = listStepConfigurations(now, before);
      if (groups.some((each) => intersectsEveryQuorum(each, durableReplicas))) return undefined;
      const share = describeVoterCount(groupsOf(state), 'disks', durableReplicas);
      return [
        `${share} would keep the entry at ${commitIndex} in a crash`,
        `${node} commits up to ${commitIndex}`,
      ];
    };
  },
});

/** Invariant: a restart recovers the persistent state of Figure 2. Writing it is useless unless the node reads it back. */
export const startsFromDisk = everyStep({
  name: 'A node restarts from its disk',
  paper: '§5.2, Fig. 2 Persistent state, thesis §3.8',
  says: 'After a crash, a node has the term, the vote, and the log that are on its disk.',
  isAboutDisks: true,
  breaks({ node, state, diskAfter, restarted }, before) {
    if (!restarted || !diskAfter) return undefined;
    const { synced } = diskAfter;
    const { currentTerm = 0, votedFor, snapshot } = synced;
    const holds = `the disk of ${node} holds`;
    if (termOf(state) < currentTerm) {
      return [`${holds} term ${currentTerm}`, `${node} restarts in term ${termOf(state)}`];
    }
    // Compare votes only if the node had voted in this term. A design may keep an older vote on disk, tagged with its term.
    const hasVoted = before?.state.votedFor && termOf(before.state) === termOf(state);
    if (hasVoted && votedFor && state.votedFor !== votedFor) {
      const vote = voteOf(state) ?? 'nobody';
      return [`${holds} a vote for ${votedFor}`, `${node} restarts with a vote for ${vote}`];
    }
    const log = logOf(state);
    const savedLog = logOf(synced);
    const isSame =
      log.lastIndex === savedLog.lastIndex && log.firstDifference(savedLog) > log.lastIndex;
    // The logs may differ if the node crashed after it wrote a snapshot, and before it discarded the log that the snapshot replaces.
    const isReplaced =
      snapshot && !savedLog.mayHold(snapshot.lastIncludedIndex, snapshot.lastIncludedTerm);
    if (isSame || isReplaced) return undefined;
    const index = log.firstDifference(savedLog);
    const sayEntry = (from: Log) => {
      const entry = from.entryAt(index);
      return entry ? `${entry.command ?? 'an entry'} of term ${entry.term}` : 'no entry';
    };
    return [
      `${holds} ${sayEntry(savedLog)} at ${index}`,
      `${node} restarts with ${sayEntry(log)} there`,
    ];
  },
});

export const restartsAsFollower = everyStep({
  name: 'A node restarts as a follower',
  paper: '§5.2, Fig. 4',
  says: 'A node is a follower when it starts, also after a crash.',
  breaks: ({ node, state: { role }, restarted }) =>
    restarted && role !== 'follower' ? [`${node} restarts`, `${node} is ${role}`] : undefined,
});

/** A step's synced writes, each with what a crash right after it would leave. So one run checks all these crash points. */
function* writesIn({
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

/** Invariant: a durable entry that a step keeps stays durable throughout that step. The node may have acknowledged it. */
export const entriesStayOnDisk = everyStep({
  name: 'An entry stays on disk',
  paper: '§5.3, Fig. 2 Persistent state',
  says: 'A node may crash after any write, so it never deletes an entry from its disk only to write it again.',
  isAboutDisks: true,
  breaks(now) {
    const { node, diskBefore, diskAfter } = now;
    if (!diskBefore || diskBefore === diskAfter) return undefined;
    const log = logOf(now.lost ?? now.state);
    const lastKeptIndex = logOf(diskBefore.synced).firstDifference(log) - 1;
    if (lastKeptIndex <= log.lastIncludedIndex) return undefined;
    for (const { disk } of writesIn(now)) {
      const { lastIndex } = logOf(disk);
      if (lastIndex >= lastKeptIndex) continue;
      return [
        `${node} keeps its entries up to ${lastKeptIndex}`,
        `if ${node} crashes between two writes, its log on disk ends at ${lastIndex}`,
      ];
    }
    return undefined;
  },
});

/** Invariant: a vote stays durable as long as its term is the one on disk. Otherwise, a crash lets the node vote twice in a term. */
export const voteStaysOnDisk = everyStep({
  name: 'A vote stays on disk',
  paper: '§5.2, Fig. 2 Persistent state',
  says: 'A node may crash after any write, so it writes the next term before it deletes its vote, or both at once.',
  isAboutDisks: true,
  breaks(now, before) {
    const { votedFor, currentTerm } = before?.state ?? {};
    const hasNewTerm = (now.lost ?? now.state).currentTerm !== currentTerm;
    if (!votedFor || !hasNewTerm || now.diskBefore?.latest.votedFor !== votedFor) return undefined;
    for (const { disk } of writesIn(now)) {
      if (disk.currentTerm !== currentTerm) return undefined;
      if (disk.votedFor === votedFor) continue;
      return [
        `${now.node} has voted for ${votedFor} in term ${currentTerm}`,
        `${now.node} deletes this vote on its disk before it writes the next term`,
      ];
    }
    return undefined;
  },
});

/** Invariant: a durable commitIndex covers only durable entries. Otherwise, a restarted node could apply stale ones. */
export const commitIndexNeedsEntries = everyStep({
  name: 'commitIndex is not ahead of the disk',
  paper: '§5.3, Fig. 2 Persistent state; our own addition',
  says: 'A node may crash after any write. If it writes its commitIndex, the entries up to there are already on disk.',
  isAboutDisks: true,
  breaks(now) {
    const log = logOf(now.lost ?? now.state);
    for (const { disk } of writesIn(now)) {
      const { commitIndex = 0 } = disk;
      const end = durableLog(disk).firstDifference(log) - 1;
      if (commitIndex <= end) continue;
      return [
        `the disk of ${now.node} holds the right entries up to ${end}`,
        `${now.node} writes the commitIndex ${commitIndex}`,
      ];
    }
    return undefined;
  },
});

/** Invariant: terms never decrease along the log on disk. A write can break that by overwriting entries without truncating the rest. */
export const logOnDiskIsInOrder = everyStep({
  name: 'The log on disk is in order',
  paper: '§5.3, Fig. 2 Persistent state',
  says: 'A node may crash after any write, so no write may leave an entry in front of one from an older term.',
  isAboutDisks: true,
  breaks(now) {
    for (const { fields, disk } of writesIn(now)) {
      const { from = 0, entries } = fields.log ?? {};
      if (!entries?.length) continue;
      const log = logOf(disk);
      const last = from + entries.length - 1;
      const term = log.termAt(last) ?? 0;
      const nextTerm = log.termAt(last + 1) ?? term;
      if (nextTerm >= term) continue;
      return [
        `${now.node} writes an entry of term ${term} at ${last}`,
        `the entry after it on the disk of ${now.node} is of term ${nextTerm}`,
      ];
    }
    return undefined;
  },
});
