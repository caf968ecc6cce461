// Figure 2's requirements for the receiver of AppendEntries. Like all checks in this folder, they only explain a run that has
// failed.

import { messageField } from '../../meaning/messages.ts';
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
  readonly old: Log;
  readonly log: Log;
  /** Whether the request passes the consistency check: the old log has prevLogTerm at prevLogIndex. */
  readonly prevLogMatches: boolean;
  readonly success: boolean | undefined;
}

/** Judges the steps in which a node handles a request from the current leader. */
const onRequest = (judge: (request: HandledRequest, now: NodeStep) => string | false): Watch =>
  unlessCrashed((now, before): Contradiction | undefined => {
    const { node, state, event, received } = now;
    const request = parseAppendEntries(event, received?.sender);
    if (!request || !received || termOf(received.sender) < termOf(before)) return undefined;
    const old = logOf(before);
    // Skip a node's request to itself, and one that reaches into compacted entries, which designs handle differently.
    if (received.sender.id === node || request.prevLogIndex < old.lastIncludedIndex) {
      return undefined;
    }
    const prevLogMatches = old.mayHold(request.prevLogIndex, request.prevLogTerm);
    const does = judge(
      { ...request, old, log: logOf(state), prevLogMatches, success: findReplySuccess(now) },
      now,
    );
    if (does === false) return undefined;
    return [
      `the request from ${received.sender.id} has ${describeAppendRequest(request)}`,
      `${node} ${does}`,
    ];
  });

export const sayEntry = (log: Log, index: number) =>
  `${log.termAt(index) === undefined ? 'no entry' : `an entry of term ${log.termAt(index)}`} at index ${index}`;

export const mismatchIsRejected = everyStep({
  name: 'A request that does not match is rejected',
  paper: '§5.3, Fig. 2 AppendEntries 2',
  says: 'A follower rejects a request unless it has an entry of prevLogTerm at prevLogIndex.',
  needsHistory: true,
  breaks: onRequest(
    ({ success, prevLogMatches, old, prevLogIndex }) =>
      success === true &&
      !prevLogMatches &&
      `accepts it, although it has ${sayEntry(old, prevLogIndex)}`,
  ),
});

export const matchIsAccepted = everyStep({
  name: 'A request that matches is accepted',
  paper: '§5.3, Fig. 2 AppendEntries 2, Results',
  says: 'A follower accepts a request from the current leader if its log matches at prevLogIndex.',
  needsHistory: true,
  breaks: onRequest(
    ({ success, prevLogMatches, prevLogIndex }) =>
      success === false &&
      prevLogMatches &&
      `rejects it, although its log matches the leader's at index ${prevLogIndex}`,
  ),
});

export const conflictIsDeleted = everyStep({
  name: 'A conflicting entry is deleted',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'If a new entry has the same index as a stored one but another term, the follower deletes the stored entry and all after it.',
  needsHistory: true,
  breaks: onRequest(({ success, prevLogMatches, old, log, prevLogIndex, entries, end }) => {
    const index =
      success && prevLogMatches ? old.firstConflict(prevLogIndex + 1, entries) : undefined;
    if (index === undefined) return false;
    if (log.termAt(index) === old.termAt(index)) {
      return `accepts it and keeps ${sayEntry(old, index)}, where the leader's log has term ${entries[index - prevLogIndex - 1]?.term}`;
    }
    const keepsTail = log.lastIndex > end && log.termAt(end + 1) === old.termAt(end + 1);
    return keepsTail && `has a conflict at index ${index} and keeps ${sayEntry(old, end + 1)}`;
  }),
});

export const matchingEntriesAreKept = everyStep({
  name: 'An entry without a conflict is kept',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'A follower deletes entries only from a conflict on. A late request may end before entries that it has already acknowledged.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, state, event, received }, before) => {
    if (event?.type !== 'AppendEntries' || !received) return undefined;
    const old = logOf(before);
    const index = old.firstDifference(logOf(state));
    // If the log ends in the sender's term, it is a prefix of that leader's log, so none of the leader's requests conflicts with it.
    if (index > old.lastIndex || old.lastTerm !== termOf(received.sender)) return undefined;
    return [
      `the log of ${node} matches that of ${received.sender.id} up to index ${old.lastIndex}`,
      `${node} deletes its entries from index ${index} on, although nothing conflicts`,
    ];
  }),
});

export const newEntriesAreAppended = everyStep({
  name: 'Exactly the new entries are appended',
  paper: '§5.3, Fig. 2 AppendEntries 4',
  says: 'A follower that accepts a request appends the entries that it lacks, unchanged, and no others.',
  needsHistory: true,
  breaks: onRequest(
    ({ success, prevLogMatches, old, log, prevLogIndex, entries, end }, { received }) => {
      if (!success || !prevLogMatches || !received) return false;
      const offset = entries.findIndex(({ term }, i) => !log.mayHold(prevLogIndex + 1 + i, term));
      if (offset >= 0) {
        return `accepts it and then has ${sayEntry(log, prevLogIndex + 1 + offset)}, where the leader's log has term ${entries[offset]?.term}`;
      }
      // Detects entries that are appended twice. A follower may also append what it has buffered, so a longer log alone proves
      // nothing.
      const grewByAllEntries = log.lastIndex === old.lastIndex + entries.length;
      return (
        grewByAllEntries &&
        log.lastIndex > Math.max(end, old.lastIndex) &&
        `extends its log from index ${old.lastIndex} to ${log.lastIndex}, although those entries end at ${end} in the leader's log`
      );
    },
  ),
});

/**
 * Covers the requests that `onRequest` skips. A follower may reject or ignore a request that
 * begins inside its snapshot, but it must not store the entries at other indexes.
 */
export const entriesKeepTheirIndex = everyStep({
  name: 'An entry keeps its index',
  paper: '§5.3, §7, Fig. 2 AppendEntries 4',
  says: "A request may begin before the end of the follower's snapshot. Its first entry still belongs at prevLogIndex + 1, so the entries that the snapshot covers must not be appended again.",
  needsHistory: true,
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

/** A node may defer work, so an omission is reported only after this many missed chances in a row. */
export const maxMissedChances = 3;

/** Reports a node's omission once it has happened `maxMissedChances` times. A step for which `isDone` holds resets the count. */
const reportIfRepeated =
  (findOmission: Watch, isDone: (now: NodeStep, before?: NodeStep) => boolean) => (): Watch => {
    const counts = new Map<NodeId, number>();
    return (now, before) => {
      const omission = findOmission(now, before);
      const count = isDone(now, before) ? 0 : (counts.get(now.node) ?? 0) + (omission ? 1 : 0);
      counts.set(now.node, count);
      return count >= maxMissedChances ? omission : undefined;
    };
  };

export const requestsGetReplies = everyStep({
  name: 'A follower replies to its leader',
  paper: '§5.2, Fig. 2 Followers 1',
  says: 'A follower replies to AppendEntries, whether it accepts or rejects it.',
  needsHistory: true,
  watch: reportIfRepeated(
    onRequest(({ entries }) => entries.length > 0 && 'once again does not reply'),
    ({ effects }) => listSentMessages(effects).length > 0,
  ),
});

export const commitsAreLearned = everyStep({
  name: 'A follower learns what is committed',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'A follower that accepts a request raises its commitIndex to leaderCommit, or to the end of the request if that is lower.',
  needsHistory: true,
  watch: reportIfRepeated(
    onRequest(({ success, end }, { event, state: { commitIndex = 0 } }) => {
      const leaderCommit = Number(event && isMessage(event) && messageField(event, 'leaderCommit'));
      return (
        success === true &&
        commitIndex < Math.min(leaderCommit, end) &&
        `accepts it and leaves its commitIndex at ${commitIndex}, although leaderCommit is ${leaderCommit}`
      );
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
      const isChance =
        role === 'leader' ? now.event?.type === 'HeartbeatTimeout' : findReplySuccess(now);
      if (!isChance || lastApplied >= commitIndex) return undefined;
      return [`${id} has commitIndex ${commitIndex}`, `${id} leaves lastApplied at ${lastApplied}`];
    },
    ({ state }, before) => state.lastApplied !== before?.state.lastApplied,
  ),
});
