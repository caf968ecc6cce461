// Checks that followers are passive: only a leader's RPCs extend or truncate a follower's log, or
// advance its commitIndex. A check returns two sentences that contradict each other, or undefined
// if all is well (see ../property.ts). `received.sender` is the sender's state at the time of
// sending, and `lost` is the state that a node would have reached, had it not crashed during the
// step. A node "resigns" if it stops leading because it is outside its own configuration (§6).
// `before` is the node's previous step; `unlessCrashed` passes only that step's state.

import type { NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import type { Log } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { lastSnapshotIndex } from '../committed.ts';
import { listSentMessages } from '../effects.ts';
import type { NodeStep, Watch } from '../property.ts';
import { everyStep, unlessCrashed } from '../property.ts';
import { hasResigned, isFromLeader, termOf } from '../steps.ts';

/**
 * Invariant: a follower never raises its commitIndex beyond the highest that it has heard of
 * (§5.3). Only a leader commits.
 */
export const followersNeverCommitAhead = everyStep({
  name: 'A follower commits only what its leader has committed',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'A node that is not the leader never raises its commitIndex above the highest commitIndex of the leaders that it has heard from.',
  needsHistory: true,
  watch() {
    /**
     * The highest commitIndex that each node has heard of. The node may commit up to there in a
     * later step.
     */
    const heardCommitIndexes = new Map<NodeId, number>();

    return unlessCrashed(({ node, state, event, received }, before) => {
      if (!event) return undefined;

      // A message that was not sent during the run has no known sender to compare with.
      if (isMessage(event) && !received) return undefined;

      // Use the sender's real commitIndex, because the leaderCommit in its message may be wrong.
      const heardIndex = Math.max(
        heardCommitIndexes.get(node) ?? 0,
        received?.sender.commitIndex ?? 0,
      );
      heardCommitIndexes.set(node, heardIndex);

      const { role, commitIndex = 0 } = state;
      if (role === 'leader' || before.role === 'leader') return undefined;

      const { commitIndex: oldCommitIndex = 0 } = before;
      const highestAllowed = Math.max(oldCommitIndex, heardIndex, lastSnapshotIndex(before));
      if (commitIndex <= highestAllowed) return undefined;

      // This is a violation. The rest only chooses its wording.
      const commitsSnapshot =
        event.type === 'InstallSnapshot' && lastSnapshotIndex(state) === commitIndex;
      if (received && commitsSnapshot) {
        const { id, commitIndex: committed = 0 } = received.sender;
        return [
          `${id} had committed only up to index ${committed} when it sent InstallSnapshot`,
          `${node} ends up with a snapshot up to index ${commitIndex}, and treats all of it as committed`,
        ];
      }

      const hears = `${node} is a ${role} and has received no message from a node with a commitIndex above ${heardIndex}`;
      return [hears, `${node} raises its commitIndex to ${commitIndex}`];
    });
  },
});

/**
 * Wraps a check so that it excuses a follower that buffers entries and appends them in a later
 * step. Such a follower's log has new entries, and is a prefix of its leader's. The result is a
 * property's `watch` function.
 */
export const allowBufferedEntries = (check: Watch) => (): Watch => {
  const leaderLogsByTerm = new Map<number, Log>();

  return (now, before) => {
    const { state } = now;
    const memory = now.lost ?? state;
    if (memory.role === 'leader') leaderLogsByTerm.set(termOf(memory), logOf(memory));

    const contradiction = check(now, before);
    if (!contradiction || !before || state.role === 'leader') return contradiction;

    const log = logOf(state);
    const leaderLog = leaderLogsByTerm.get(termOf(state));
    // `firstDifference` is past the end of a log exactly if that log is a prefix of the other.
    const hasNewEntries = log.firstDifference(logOf(before.state)) <= log.lastIndex;
    const isPrefixOfLeaderLog = leaderLog && log.firstDifference(leaderLog) > log.lastIndex;
    return hasNewEntries && isPrefixOfLeaderLog ? undefined : contradiction;
  };
};

/**
 * Invariant: every entry is created by a leader (§5.3). Log Matching needs an index and a term to
 * identify one entry.
 */
export const onlyLeadersCreateEntries = everyStep({
  name: 'Only a leader creates entries',
  paper: '§5.3, Fig. 2 Leaders 2',
  says: 'A node that is not the leader appends only entries that a leader has sent to it.',
  watch: allowBufferedEntries((now, before) => {
    const { node, state, event } = now;
    if (!before || !event) return undefined;
    if (state.role === 'leader' || isFromLeader(now)) return undefined;

    const { lastIndex, lastTerm } = logOf(state);
    if (lastIndex <= logOf(before.state).lastIndex) return undefined;

    // Excuse a leader that appends an entry and steps down in the same step.
    if (before.state.role === 'leader' && termOf(before.state) >= lastTerm) return undefined;
    if (hasResigned(before.state, state)) return undefined;

    // This is a violation, and the rest only chooses its wording. A candidate may have won and
    // stepped down at once, which neither of its two states shows.
    const term = termOf(state);
    const mayHaveLedBriefly =
      before.state.role === 'candidate' &&
      state.role === 'follower' &&
      termOf(before.state) === term;
    if (mayHaveLedBriefly) {
      return [
        `the candidate ${node} appends entry ${lastIndex}, as it would on winning term ${term}`,
        `${node} steps down in the same step`,
      ];
    }
    return [
      `${node} is a ${state.role} and handles ${event.type}`,
      `the log of ${node} grows to index ${lastIndex}`,
    ];
  }),
});

/**
 * Explains why a node sent a leader's message, if it has won and stepped down within this step. No
 * state shows it as the leader then, so a report that called it a follower, or said that it was not
 * elected, would hide what has happened.
 */
function describeBriefLeadership(
  before: NodeState | undefined,
  state: NodeState,
  event: NodeStep['event'],
) {
  const { id, role, configuration } = state;
  const isCountingVotes = before?.role === 'candidate' && event?.type === 'RequestVoteReply';
  if (!isCountingVotes) return undefined;
  if (role !== 'follower' || termOf(before) !== termOf(state)) return undefined;

  const although = configuration?.flat().includes(id) ? ', although it is a voter' : '';
  return `${id} becomes leader in term ${termOf(state)} and steps down in the same step${although}`;
}

/**
 * Invariant: only the elected leader of a term sends entries in that term. A follower can't verify
 * who was elected.
 */
export const entriesComeFromLeaders = everyStep({
  name: 'Entries come from the leader of their term',
  paper: '§5.1, §5.3',
  says: 'A node sends entries only in a term in which it was elected leader.',
  watch() {
    /** The elections that were won, as `leader term`. */
    const leaders = new Set<string>();

    return (now, before) => {
      const { node, event, effects } = now;
      const state = now.lost ?? now.state;
      const term = termOf(state);
      const hasLed = state.role === 'leader' || (before && hasResigned(before.state, state));
      if (hasLed) leaders.add(`${node} ${term}`);

      // A leader may send entries, and then step down into a newer term in the same step.
      if (!before || before.state.role === 'leader') return undefined;
      if (leaders.has(`${node} ${term}`)) return undefined;

      // Any nonempty list counts as entries, whatever the node calls that field.
      const request = listSentMessages(effects).find(
        (message) =>
          message.type === 'AppendEntries' &&
          Object.values(message).some((value) => Array.isArray(value) && value.length > 0),
      );
      if (!request) return undefined;

      const roleFact =
        describeBriefLeadership(before.state, state, event) ??
        `${node} was not elected in term ${term}`;
      return [roleFact, `${node} sends entries to ${request.to}`];
    };
  },
});

export const onlyLeadersReplicate = everyStep({
  name: 'Only a leader sends entries',
  paper: '§5.1, §5.2',
  says: 'Followers are passive. A node replicates its log and sends heartbeats only while it is the leader.',
  breaks({ node, state, event, effects = [] }, before) {
    const { role, currentTerm } = state;
    if (role === 'leader' || before?.state.role === 'leader' || !event) return undefined;

    const request = listSentMessages(effects).find(
      ({ type }) => type === 'AppendEntries' || type === 'InstallSnapshot',
    );
    if (!request) return undefined;
    if (before && hasResigned(before.state, state)) return undefined;

    const roleFact =
      describeBriefLeadership(before?.state, state, event) ??
      `${node} is a ${role} in term ${currentTerm}`;
    return [roleFact, `${node} sends ${request.type} to ${request.to}`];
  },
});

/**
 * Invariant: only a leader's conflicting entry or snapshot truncates a log (§5.3, §7). By Log
 * Matching, if the sender's log held an entry, the two logs agree up to there, so nothing in its
 * message can conflict with that entry or with an earlier one. Any other entry may be deleted, even
 * while the follower rejects the message.
 */
export const onlyConflictsTruncate = everyStep({
  name: 'Only a conflict deletes entries',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'A node deletes entries only if its leader sends conflicting entries. Otherwise, the node could delete a committed entry.',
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
    const deletes = `${node} handles ${event.type} and deletes that entry`;
    if (!isFromLeader(now)) return [stores, deletes];

    // An entry that a snapshot covers may be discarded.
    if (index <= lastSnapshotIndex(state)) return undefined;

    const senderHadEntry = received && logOf(received.sender).termAt(index) === deletedEntry.term;
    if (!senderHadEntry) return undefined;

    return [`${stores}, and so did ${received.sender.id} when it sent ${event.type}`, deletes];
  }),
});

/**
 * Invariant: commitIndex is at most the last index of the log or the snapshot. Otherwise, whatever
 * is appended next looks committed.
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
  says: 'A running node does not lower its commitIndex just because a message carries a lower value.',
  needsHistory: true,
  breaks: unlessCrashed(({ node, state, received, restarted }, before) => {
    const { commitIndex = 0 } = state;
    const { commitIndex: oldCommitIndex = 0 } = before;
    if (restarted || commitIndex >= oldCommitIndex) return undefined;

    // Excuse the harmless case in which Figure 2, taken literally, lowers commitIndex: a request
    // has a higher leaderCommit, but its last entry is below commitIndex.
    if ((received?.sender.commitIndex ?? 0) > oldCommitIndex) return undefined;

    return [
      `${node} has commitIndex ${oldCommitIndex}`,
      `${node} lowers its commitIndex to ${commitIndex}`,
    ];
  }),
});
