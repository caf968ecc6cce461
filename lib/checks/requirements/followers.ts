// Figure 2's requirements for the receiver of AppendEntries. Like all properties in this folder,
// they only explain a run that has already failed, by pointing to the step with the mistake.
// A request is read against its sender's log at the time of sending (see requests.ts). That gives
// its `entries` and its `end`, the index of its last entry. `received.sender` is the sender's state
// at that time. A property returns two sentences that show the mistake, or undefined if the step is
// fine.

import { messageField } from '../../node-readers/messages.ts';
import type { NodeId } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { listSentMessages } from '../effects.ts';
import { allowBufferedEntries } from '../properties/follower.ts';
import type { Contradiction, NodeStep, Watch } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { termOf } from '../steps.ts';
import type { AppendRequest } from './requests.ts';
import { parseAppendEntries, describeAppendRequest, findReplySuccess } from './requests.ts';

interface HandledRequest extends AppendRequest {
  /** The follower's log before and after the step. */
  readonly oldLog: Log;
  readonly log: Log;
  /** Whether the old log passes the consistency check, by having prevLogTerm at prevLogIndex. */
  readonly prevLogMatches: boolean;
  /** Whether the follower's reply accepts the request. Undefined if it doesn't say. */
  readonly success: boolean | undefined;
}

/** Says what the follower does wrong, as a phrase to follow its name, or returns undefined. */
type FindMistake = (request: HandledRequest, now: NodeStep) => string | undefined;

/** Judges the steps in which a node handles a request from the current leader. */
const onRequest = (findMistake: FindMistake): Watch =>
  unlessCrashed((now, before): Contradiction | undefined => {
    const { node, state, event, received } = now;
    const request = parseAppendEntries(event, received?.sender);
    if (!request || !received) return undefined;
    if (termOf(received.sender) < termOf(before)) return undefined;
    if (received.sender.id === node) return undefined;

    // Designs differ in how they handle a request that reaches into compacted entries.
    const oldLog = logOf(before);
    if (request.prevLogIndex < oldLog.lastIncludedIndex) return undefined;

    const prevLogMatches = oldLog.mayHold(request.prevLogIndex, request.prevLogTerm);
    const mistake = findMistake(
      { ...request, oldLog, log: logOf(state), prevLogMatches, success: findReplySuccess(now) },
      now,
    );
    if (mistake === undefined) return undefined;
    return [
      `the request from ${received.sender.id} has ${describeAppendRequest(request)}`,
      `${node} ${mistake}`,
    ];
  });

export function describeEntryAt(log: Log, index: number): string {
  const term = log.termAt(index);
  const entry = term === undefined ? 'no entry' : `an entry of term ${term}`;
  return `${entry} at index ${index}`;
}

export const mismatchIsRejected = everyStep({
  name: 'A request that does not match is rejected',
  paper: '§5.3, Fig. 2 AppendEntries 2',
  says: 'A follower rejects a request if its log has no entry at prevLogIndex whose term is prevLogTerm.',
  needsHistory: true,
  breaks: onRequest(({ success, prevLogMatches, oldLog, prevLogIndex }) => {
    if (success !== true || prevLogMatches) return undefined;
    return `accepts the request, although its log has ${describeEntryAt(oldLog, prevLogIndex)}`;
  }),
});

export const matchIsAccepted = everyStep({
  name: 'A request that matches is accepted',
  paper: '§5.3, Fig. 2 AppendEntries 2, Results',
  says: 'A follower accepts a request from the current leader if their logs match at prevLogIndex.',
  needsHistory: true,
  breaks: onRequest(({ success, prevLogMatches, prevLogIndex }) => {
    if (success !== false || !prevLogMatches) return undefined;
    return `rejects the request, although its log matches the leader's at index ${prevLogIndex}`;
  }),
});

export const conflictIsDeleted = everyStep({
  name: 'A conflicting entry is deleted',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'If an existing entry conflicts with a new one (same index but different terms), the follower deletes the existing entry and all that follow it.',
  needsHistory: true,
  breaks: onRequest(({ success, prevLogMatches, oldLog, log, prevLogIndex, entries, end }) => {
    if (!success || !prevLogMatches) return undefined;
    const index = oldLog.firstConflict(prevLogIndex + 1, entries);
    if (index === undefined) return undefined;

    if (log.termAt(index) === oldLog.termAt(index)) {
      const leaderTerm = entries[index - prevLogIndex - 1]?.term;
      return `accepts the request and keeps ${describeEntryAt(oldLog, index)}, where the leader's log has term ${leaderTerm}`;
    }

    // The conflicting entry was replaced, but the old entries after the request must go, too.
    const keepsTail = log.lastIndex > end && log.termAt(end + 1) === oldLog.termAt(end + 1);
    if (!keepsTail) return undefined;
    return `has a conflict at index ${index} and keeps ${describeEntryAt(oldLog, end + 1)}`;
  }),
});

export const matchingEntriesAreKept = everyStep({
  name: 'An entry without a conflict is kept',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'A follower deletes only a conflicting entry and those that follow it. Entries beyond the end of a request do not conflict with it: the request may have been delayed, and the follower may already have acknowledged those entries.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, state, event, received }, before) => {
    if (event?.type !== 'AppendEntries' || !received) return undefined;
    const oldLog = logOf(before);
    const index = oldLog.firstDifference(logOf(state));
    if (index > oldLog.lastIndex) return undefined;

    // A log that ends in the sender's term is a prefix of that leader's log, so none of the
    // leader's requests conflicts with it. Any other log may have a real conflict.
    if (oldLog.lastTerm !== termOf(received.sender)) return undefined;
    return [
      `the log of ${node} matches that of ${received.sender.id} up to index ${oldLog.lastIndex}`,
      `${node} deletes its entries from index ${index} on, although nothing conflicts`,
    ];
  }),
});

export const newEntriesAreAppended = everyStep({
  name: 'Exactly the new entries are appended',
  paper: '§5.3, Fig. 2 AppendEntries 4',
  says: 'A follower that accepts a request appends the entries that it lacks, unchanged, and no others.',
  needsHistory: true,
  breaks: onRequest(({ success, prevLogMatches, oldLog, log, prevLogIndex, entries, end }) => {
    if (!success || !prevLogMatches) return undefined;

    const offset = entries.findIndex(({ term }, i) => !log.mayHold(prevLogIndex + 1 + i, term));
    if (offset >= 0) {
      const stored = describeEntryAt(log, prevLogIndex + 1 + offset);
      return `accepts the request and then has ${stored}, where the leader's log has term ${entries[offset]?.term}`;
    }

    // Look for entries that are appended twice. A follower may also append what it has buffered, so
    // a longer log alone proves nothing.
    const grewByAllEntries = log.lastIndex === oldLog.lastIndex + entries.length;
    const isTooLong = log.lastIndex > Math.max(end, oldLog.lastIndex);
    if (!grewByAllEntries || !isTooLong) return undefined;
    return `extends its log from index ${oldLog.lastIndex} to ${log.lastIndex}, although the request's entries end at index ${end} in the leader's log`;
  }),
});

/**
 * Covers the requests that `onRequest` skips. A follower may reject or ignore a request that
 * begins inside its snapshot, but it must not store the entries at other indexes.
 */
export const entriesKeepTheirIndex = everyStep({
  name: 'An entry keeps its index',
  paper: '§5.3, §7, Fig. 2 AppendEntries 4',
  says: "A request can begin before the end of the follower's snapshot. The request's first entry still belongs at prevLogIndex + 1, so the entries that the snapshot covers must not be appended again.",
  needsHistory: true,
  // The wrapper excuses a follower that appends entries that it had buffered from earlier requests.
  watch: allowBufferedEntries(
    unlessCrashed(({ node, state, event, received }, before) => {
      const request = parseAppendEntries(event, received?.sender);
      if (!request || !received || state.role === 'leader') return undefined;

      const oldLog = logOf(before);
      if (request.prevLogIndex >= oldLog.lastIncludedIndex) return undefined;

      const { lastIndex } = logOf(state);
      if (lastIndex <= Math.max(oldLog.lastIndex, request.end)) return undefined;

      return [
        `${node} has discarded its entries up to index ${oldLog.lastIncludedIndex}, and the request from ${received.sender.id} has ${describeAppendRequest(request)}`,
        `${node} extends its log to index ${lastIndex}, although that request ends at index ${request.end}`,
      ];
    }),
  ),
});

/**
 * A node may defer work, so an omission is reported only after this many missed chances in a row.
 */
export const maxMissedChances = 3;

/**
 * Reports a node's omission once it has happened `maxMissedChances` times. A step for which
 * `isDone` holds resets the count.
 */
const reportIfRepeated =
  (findOmission: Watch, isDone: (now: NodeStep, before?: NodeStep) => boolean) => (): Watch => {
    const counts = new Map<NodeId, number>();
    return (now, before) => {
      const omission = findOmission(now, before);
      let count = counts.get(now.node) ?? 0;
      if (isDone(now, before)) count = 0;
      else if (omission) count += 1;
      counts.set(now.node, count);
      return count >= maxMissedChances ? omission : undefined;
    };
  };

export const requestsGetReplies = everyStep({
  name: 'A follower replies to its leader',
  paper: '§5.2, Fig. 2 Followers 1',
  says: 'A follower replies to AppendEntries, whether it accepts or rejects the request.',
  needsHistory: true,
  // Every request with entries counts as an omission, and any message from the follower resets the
  // count. So only a follower that stays silent reaches the limit.
  watch: reportIfRepeated(
    onRequest(({ entries }) => (entries.length > 0 ? 'once again does not reply' : undefined)),
    ({ effects }) => listSentMessages(effects).length > 0,
  ),
});

export const commitsAreLearned = everyStep({
  name: 'A follower learns what is committed',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'A follower that accepts a request raises its commitIndex to min(leaderCommit, prevLogIndex + the number of entries in the request).',
  needsHistory: true,
  watch: reportIfRepeated(
    onRequest(({ success, end }, { event, state: { commitIndex = 0 } }) => {
      if (success !== true || !event || !isMessage(event)) return undefined;

      // Without a field of this name, the value is NaN, and the comparison is false.
      const leaderCommit = Number(messageField(event, 'leaderCommit'));
      const lagsBehind = commitIndex < Math.min(leaderCommit, end);
      if (!lagsBehind) return undefined;
      return `accepts the request and leaves its commitIndex at ${commitIndex}, although leaderCommit is ${leaderCommit}`;
    }),
    ({ state }, before) => state.commitIndex !== before?.state.commitIndex,
  ),
});

export const commitsAreApplied = everyStep({
  name: 'A committed entry is applied',
  paper: '§5.3, Fig. 2 All Servers 1',
  says: 'A node applies entries until lastApplied has reached commitIndex.',
  watch: reportIfRepeated(
    (now) => {
      const { id, role, commitIndex = 0, lastApplied = 0 } = now.state;
      // A leader gets a chance at each heartbeat, and a follower with each request that it accepts.
      const isChanceToApply =
        role === 'leader' ? now.event?.type === 'HeartbeatTimeout' : findReplySuccess(now);
      if (!isChanceToApply || lastApplied >= commitIndex) return undefined;
      return [`${id} has commitIndex ${commitIndex}`, `${id} leaves lastApplied at ${lastApplied}`];
    },
    ({ state }, before) => state.lastApplied !== before?.state.lastApplied,
  ),
});
