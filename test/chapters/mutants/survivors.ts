// A mutant is a correct answer to an exercise with one small edit. This file lists the survivors,
// which the grader still accepts, and says why; survivors.nightly.ts checks that the list is exact.
// An "equivalent" mutant takes the same steps as the answer, and a "legal" one differs in a way
// that Raft and the exercise allow. The reasons were written by a language model.

const newerTermAdopted =
  "Equivalent: adopt-newer-term runs first, so the reply's term is never greater.";
const noLaterEntry = 'Equivalent: no entry has a later term than the node that stores it.';
const sameCommitIndex = 'Equivalent: it sets commitIndex to the value that it already has.';
const noMatchIndex =
  'Equivalent: in this chapter, only a leader has a matchIndex, so the result is 0 anyway.';
const noNegativeTerm = 'Equivalent: no term is negative.';
const sameSnapshotTerm =
  'Equivalent: after refuse-stale-snapshot and begin-snapshot, both terms are the current one.';
const noNewerChunk =
  'Equivalent: if the chunk is of a newer snapshot, begin-snapshot has already switched to that one.';
const needlessSnapshot =
  'Legal: it installs a snapshot of the very state that it has. The lesson allows that.';
const jointIsCommitted =
  'Legal: the joint configuration must still be committed, which is all that §6 asks for.';
const timerKeepsRunning =
  'Legal: prepare keeps the timer running. The node may only compete with another proposer sooner.';
const readsAnswered =
  'Equivalent: the latest round is confirmed, so answer-reads has left only the reads that wait for the next one.';

/**
 * By chapter and mutant, whose name is `<place>: <original code> → <edit>`. The prefix `student`
 * marks a mutant of the answer in attacks/students/. The others are mutants of our solution.
 */
export const survivors: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '02-terms': {
    "adoptNewerTerm.then: me.role === 'leader' → true":
      'Legal: a follower or a candidate restarts its timer, too, which only postpones its next election.',
  },
  '03-voting': {
    'adoptNewerTerm.also: me.votesGranted = []; → deleted':
      "Legal: only a candidate's votes count, and start-election resets them.",
    'grantVote.when: me.votedFor === request.from → false':
      'Legal: a refusal is always safe, as the lesson says, although Figure 2 grants a repeated request. It is the correct variant second-copy-refused of the zoo.',
    'countVote.when: reply.term === me.currentTerm → >=': newerTermAdopted,
  },
  '04-replication': {
    'appendEntries.when: lastIndexOf(append) > me.log.lastIndex → >=':
      'Equivalent: refuse-conflict has let the entries through, so it replaces the end of the log with the same entries.',
    'countAcknowledgment.when: reply.term === me.currentTerm → >=': newerTermAdopted,
    'countAcknowledgment.when: reply.lastIndex > (me.matchIndex[reply.from] ?? 0) → >=':
      'Equivalent: it sets matchIndex and nextIndex to the values that they already have.',
    "majorityIndex: if (me.role !== 'leader') return 0; → deleted": noMatchIndex,
    "majorityIndex: me.role !== 'leader' → false": noMatchIndex,
    'learnCommitIndex.when: Math.min(append.leaderCommit, lastIndexOf(append)) > me.commitIndex → >=':
      sameCommitIndex,
    'isUpToDate: candidate.lastLogTerm === log.lastTerm → >=':
      'Equivalent: a greater term has already been accepted, before the ||.',
    'student isUpToDate: candidate.lastLogTerm > log.lastTerm → >=':
      'Equivalent: equal terms take the other branch.',
  },
  '05-conflict-backoff': {
    'hintFor: conflictTerm === 0 → <=': noNegativeTerm,
    'truncateConflict.then: append.prevLogIndex + 1 → append.prevLogIndex (again)':
      'Equivalent: the rule fires only if there is a conflict, so the value after ?? is never used.',
    'jumpBack.then: conflictTerm === 0 → false': 'Equivalent: lastIndexOf(0) is 0, too.',
    'jumpBack.then: conflictTerm === 0 → <=': noNegativeTerm,
  },
  '06-partitions': {
    'becomeLeader.then: me.heardFrom = []; → deleted':
      'Equivalent: restart-election-timer emptied the list when the election began, and only a leader adds to it.',
    'advanceCommitIndex.when: majorityIndex(me) > me.commitIndex → true':
      "Equivalent: the entry must still be from the current term, and a leader's majorityIndex never falls.",
    'advanceCommitIndex.when: majorityIndex(me) > me.commitIndex → >=': sameCommitIndex,
    'advanceCommitIndex.when: me.log.termAt(majorityIndex(me)) === me.currentTerm → >=':
      noLaterEntry,
  },
  '07-prevote': {
    'countPreVote.when: reply.nextTerm === me.currentTerm + 1 → >=':
      "Equivalent: a node's term never falls, so it has not asked about a term beyond the next one.",
  },
  '09-clients': {
    'knowsCommitted: me.log.termAt(me.commitIndex) === me.currentTerm → >=': noLaterEntry,
    'noteRound.when: reply.term === me.currentTerm → >=': newerTermAdopted,
    'executeOnce: client === undefined → false':
      'Equivalent, unless a client is named “undefined”: the lookup finds no session.',
    'executeOnce: client !== undefined → true (again)':
      'Legal: the answer to a command without a client has the result, too, as the exercise suggests.',
    'student readByIndex.when: me.log.termAt(me.commitIndex) === me.currentTerm → >=': noLaterEntry,
    'student readByLease.when: me.log.termAt(me.commitIndex) === me.currentTerm → >=': noLaterEntry,
  },
  '10-snapshots': {
    'skipOldSnapshot.when: install.lastIncludedIndex <= me.commitIndex → <': needlessSnapshot,
    'storeChunk.when: receiving?.term === install.term → true': sameSnapshotTerm,
    'storeChunk.when: receiving?.term === install.term → receiving != null': sameSnapshotTerm,
    'storeChunk.when: receiving?.term === install.term → <=': sameSnapshotTerm,
    'storeChunk.when: receiving?.term === install.term → >=': sameSnapshotTerm,
    'storeChunk.when: receiving.lastIncludedIndex === install.lastIncludedIndex → <=': noNewerChunk,
    'compactLog.when: me.lastApplied - me.log.lastIncludedIndex >= compactAfter → >':
      'Legal: it compacts one entry later, and the exercise lets it wait for a few more.',
    'student storeChunk.when: install.lastIncludedIndex === me.receiving?.lastIncludedIndex → >=':
      noNewerChunk,
    'student skipOldSnapshot.when: install.lastIncludedIndex <= me.lastApplied → <':
      needlessSnapshot,
  },
  '11-membership': {
    'beginChange.when: me.log.termAt(me.commitIndex) === me.currentTerm → >=': noLaterEntry,
    'leaveJoint.when: me.log.termAt(me.commitIndex) === me.currentTerm → true': jointIsCommitted,
    'leaveJoint.when: me.log.termAt(me.commitIndex) → me.log.lastTerm': jointIsCommitted,
    'leaveJoint.when: me.log.termAt(me.commitIndex) === me.currentTerm → <=': jointIsCommitted,
    'leaveJoint.when: me.log.termAt(me.commitIndex) === me.currentTerm → >=': noLaterEntry,
  },
  '12-paxos': {
    'adoptNewerTerm.then: act.restartElectionTimer(); → deleted': timerKeepsRunning,
    'countPromise.when: reply.term === me.currentTerm → >=': newerTermAdopted,
    'accept.then: act.restartElectionTimer(); → deleted': timerKeepsRunning,
    'countAcceptance.when: reply.term === me.currentTerm → >=': newerTermAdopted,
  },
  '13-database': {
    'appendCommand.then: me.nextIndex[peer] === me.log.lastIndex → >=':
      'Equivalent: the log has just grown by one entry, so no nextIndex is beyond its end.',
    'catchUp.when: reply.round === me.round → >=':
      "Equivalent: a reply from the current term can't be for a round that the leader has not started.",
    'student readByIndex.then: confirmedRound(me) === me.round → >=':
      'Equivalent: no round is confirmed before it starts.',
    "student beginReadRound.when: me.role === 'leader' → true":
      'Equivalent: on any other node, cancel-reads has turned away all waiting reads.',
    'student beginReadRound.when: read.round > me.round → true': readsAnswered,
    'student beginReadRound.when: read.round > me.round → >=': readsAnswered,
  },
};
