// Checks that followers are passive: only a leader's RPCs extend or truncate a follower's log, or advance its commitIndex.

import type { NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { lastSnapshotIndex } from '../committed.ts';
import { listSentMessages } from '../effects.ts';
import type { NodeStep, Watch } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { hasResigned, isFromLeader, termOf } from '../steps.ts';

/** Invariant: a follower never raises its commitIndex beyond the highest that it has heard of (§5.3). Only a leader commits. */
export const followersNeverCommitAhead = everyStep({
  name: 'A follower commits only what its leader has committed',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'A node that does not lead raises its commitIndex no further than the commitIndex of a leader whose message it has received.',
  needsHistory: true,
  watch() {
    /** The highest commitIndex that each node has heard of. The node may commit up to there in a later step. */
    const heardCommitIndex = new Map<NodeId, number>();
    return unlessCrashed(({ node, state, event, received }, before) => {
      const { role, commitIndex = 0 } = state;
      const { role: oldRole, commitIndex: oldCommit = 0 } = before;
      if (!event || (isMessage(event) && !received)) return undefined;
      // Use the sender's real commitIndex, because the leaderCommit in its message may be wrong.
      const heardIndex = Math.max(
        heardCommitIndex.get(node) ?? 0,
        received?.sender.commitIndex ?? 0,
      );
      heardCommitIndex.set(node, heardIndex);
      if (role === 'leader' || oldRole === 'leader') return undefined;
      if (commitIndex <= Math.max(oldCommit, heardIndex, lastSnapshotIndex(before))) {
        return undefined;
      }
      if (
        received &&
        lastSnapshotIndex(state) === commitIndex &&
        event.type === 'InstallSnapshot'
      ) {
        const { id, commitIndex: committed = 0 } = received.sender;
        return [
          `${id} had committed only up to ${committed} when it sent InstallSnapshot`,
          `${node} ends up with a snapshot up to ${commitIndex}, and takes all of it as committed`,
        ];
      }
      const hears = `${node} is ${role}, and no message has reached it from a node with a commitIndex above ${heardIndex}`;
      return [hears, `${node} raises its commitIndex to ${commitIndex}`];
    });
  },
});

/** Excuses a follower that buffers entries and appends them in a later step. Its log is then a prefix of its leader's. */
export const allowBufferedEntries = (judge: Watch) => (): Watch => {
  const leaderLogs = new Map<number, Log>();
  return (now, before) => {
    const { state, lost: memory = state } = now;
    if (memory.role === 'leader') leaderLogs.set(termOf(memory), logOf(memory));
    const contradiction = judge(now, before);
    if (!contradiction || !before || state.role === 'leader') return contradiction;
    const log = logOf(state);
    const leaderLog = leaderLogs.get(termOf(state));
    const hasNewEntries = log.firstDifference(logOf(before.state)) <= log.lastIndex;
    return hasNewEntries && leaderLog && log.firstDifference(leaderLog) > log.lastIndex
      ? undefined
      : contradiction;
  };
};

/** Invariant: every entry is created by a leader (§5.3). Log Matching needs an index and a term to identify one entry. */
export const onlyLeadersCreateEntries = everyStep({
  name: 'Only a leader creates entries',
  paper: '§5.3, Fig. 2 Leaders 2',
  says: 'The log of a node that doesn’t lead grows only by what a leader sends.',
  watch: allowBufferedEntries((now, before) => {
    const { node, state, event } = now;
    if (state.role === 'leader' || !event || isFromLeader(now)) return undefined;
    const { lastIndex } = logOf(state);
    // Excuse a leader that appends an entry and steps down in the same step.
    if (before?.state.role === 'leader' && termOf(before.state) >= logOf(state).lastTerm) {
      return undefined;
    }
    if (!before || lastIndex <= logOf(before.state).lastIndex) return undefined;
    if (hasResigned(before.state, state)) return undefined;
    const term = termOf(state);
    // It may have won and stepped down at once, which neither of its two states shows.
    if (
      before.state.role === 'candidate' &&
      state.role === 'follower' &&
      termOf(before.state) === term
    ) {
      return [
        `the candidate ${node} appends entry ${lastIndex}, as it would on winning term ${term}`,
        `${node} steps down in the same step`,
      ];
    }
    return [
      `${node} is ${state.role} and handles ${event.type}`,
      `the log of ${node} grows to ${lastIndex}`,
    ];
  }),
});

/**
 * For a node that sends what only a leader sends: says so if it has won and stepped down within this step. No state shows it as
 * the leader then, so to call it a follower, or to say that it was not elected, would hide what has happened.
 */
function sayBriefLead(before: NodeState | undefined, state: NodeState, event: NodeStep['event']) {
  const { id, role, configuration } = state;
  const isCounting = before?.role === 'candidate' && event?.type === 'RequestVoteReply';
  if (!isCounting || role !== 'follower' || termOf(before) !== termOf(state)) return undefined;
  const although = configuration?.flat().includes(id) ? ', although it is a voter' : '';
  return `${id} takes the lead in term ${termOf(state)} and steps down in the same step${although}`;
}

/** Invariant: only the elected leader of a term sends entries in that term. A follower can't verify who was elected. */
export const entriesComeFromLeaders = everyStep({
  name: 'Entries come from the leader of their term',
  paper: '§5.1, §5.3',
  says: 'A node sends entries only in a term in which it was elected.',
  watch() {
    const leaders = new Set<string>();
    return ({ node, state: after, lost: state = after, event, effects }, before) => {
      const term = termOf(state);
      const hasLed = state.role === 'leader' || (before && hasResigned(before.state, state));
      if (hasLed) leaders.add(`${node} ${term}`);
      if (!before || before.state.role === 'leader' || leaders.has(`${node} ${term}`)) {
        return undefined;
      }
      const request = listSentMessages(effects).find(
        (message) =>
          message.type === 'AppendEntries' &&
          Object.values(message).some((value) => Array.isArray(value) && value.length > 0),
      );
      if (!request) return undefined;
      const saysRole =
        sayBriefLead(before.state, state, event) ?? `${node} was not elected in term ${term}`;
      return [saysRole, `${node} sends entries to ${request.to}`];
    };
  },
});

export const onlyLeadersReplicate = everyStep({
  name: 'Only a leader sends entries',
  paper: '§5.1, §5.2',
  says: 'Followers are passive. A node replicates its log and sends heartbeats only while it leads.',
  breaks({ node, state, event, effects = [] }, before) {
    const { role, currentTerm } = state;
    if (role === 'leader' || before?.state.role === 'leader' || !event) return undefined;
    const request = listSentMessages(effects).find(
      ({ type }) => type === 'AppendEntries' || type === 'InstallSnapshot',
    );
    if (!request || (before && hasResigned(before.state, state))) return undefined;
    const saysRole =
      sayBriefLead(before?.state, state, event) ?? `${node} is ${role} in term ${currentTerm}`;
    return [saysRole, `${node} sends ${request.type} to ${request.to}`];
  },
});

/**
 * Invariant: only a leader's conflicting entry or snapshot truncates a log (§5.3, §7). By Log Matching, if the sender's log
 * held an entry, the two logs agree up to there, so nothing in its message can conflict with that entry or with an earlier one.
 * Any other entry may be deleted, even while the follower rejects the message.
 */
export const onlyConflictsTruncate = everyStep({
  name: 'Only a conflict deletes entries',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'A node deletes entries only if its leader sends others. Otherwise, it could delete one that is committed.',
  needsHistory: true,
  watch: allowBufferedEntries((now, before) => {
    const { node, state, event, received } = now;
    if (!before || !event || before.state.log === state.log) return undefined;
    // `snapshotKeepsLogSuffix` checks what a snapshot may delete.
    if (event.type === 'InstallSnapshot') return undefined;
    const oldLog = logOf(before.state);
    const index = oldLog.firstDifference(logOf(state));
    const deletedEntry = oldLog.entryAt(index);
    if (!deletedEntry) return undefined;
    const stores = `${node} stores an entry of term ${deletedEntry.term} at index ${index}`;
    const deletes = `${node} handles ${event.type} and deletes it`;
    if (!isFromLeader(now)) return [stores, deletes];
    if (
      index <= lastSnapshotIndex(state) ||
      !received ||
      logOf(received.sender).termAt(index) !== deletedEntry.term
    ) {
      return undefined;
    }
    return [`${stores}, and so did ${received.sender.id} when it sent ${event.type}`, deletes];
  }),
});

/**
 * Invariant: commitIndex is at most the last index of the log or the snapshot. Otherwise, whatever is appended next looks
 * committed.
 */
export const commitIsInLog = everyStep({
  name: 'A committed entry is in the log',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'The commitIndex of a node is never beyond the end of its log.',
  breaks({ node, state }) {
    const { commitIndex = 0, snapshot } = state;
    const { lastIndex } = logOf(state);
    if (commitIndex <= Math.max(lastIndex, snapshot?.lastIncludedIndex ?? 0)) return undefined;
    return [`${node}'s log ends at index ${lastIndex}`, `${node} has commitIndex ${commitIndex}`];
  },
});

export const commitIndexOnlyGrows = everyStep({
  name: 'commitIndex only grows',
  paper: 'Fig. 2 commitIndex, AppendEntries 5',
  says: 'A running node does not lower its commitIndex because a message has a lower one.',
  needsHistory: true,
  breaks: unlessCrashed(
    ({ node, state: { commitIndex = 0 }, received, restarted }, { commitIndex: oldCommit = 0 }) => {
      if (restarted || commitIndex >= oldCommit) return undefined;
      // Excuse the harmless case in which Figure 2, taken literally, lowers commitIndex: a request has a higher leaderCommit,
      // but its last entry is below commitIndex.
      if ((received?.sender.commitIndex ?? 0) > oldCommit) return undefined;
      return [`${node} has commitIndex ${oldCommit}`, `${node} lowers it to ${commitIndex}`];
    },
  ),
});
