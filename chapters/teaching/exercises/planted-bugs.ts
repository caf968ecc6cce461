// Each chapter with an exercise has a bug.ts, a copy of a few rules with one mistake for the
// student to find. This file lists those mistakes, so don't read on if you want to find them
// yourself.

export interface PlantedBug {
  /** The exported names of the rules that bug.ts shows. */
  readonly rules: readonly string[];
  /** A piece of those rules' source text. In bug.ts, `wrong` replaces it. */
  readonly right: string;
  readonly wrong: string;
}

export const plantedBugs: Readonly<Record<string, PlantedBug>> = {
  '01-roles': {
    rules: ['startElection', 'followLeader'],
    right: "me.role = 'follower';\n    act.restartElectionTimer();",
    wrong: "me.role = 'follower';\n    act.restartHeartbeatTimer();",
  },
  '02-terms': {
    rules: ['adoptNewerTerm', 'refuseStaleLeader'],
    right: 'heartbeat.term < me.currentTerm',
    wrong: 'heartbeat.term <= me.currentTerm',
  },
  '03-voting': {
    rules: ['countVote', 'becomeLeader'],
    right: 'Math.floor((me.peers.length + 1) / 2) + 1',
    wrong: 'Math.floor(me.peers.length / 2) + 1',
  },
  '04-replication': {
    rules: ['advanceCommitIndex', 'learnCommitIndex'],
    right: 'me.peers.map((peer) => me.matchIndex[peer] ?? 0)',
    wrong: 'me.peers.map((peer) => me.nextIndex[peer] ?? 0)',
  },
  '05-conflict-backoff': {
    rules: ['checkConsistency', 'truncateConflict'],
    right: 'me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined',
    wrong: 'me.log.lastIndex > append.prevLogIndex',
  },
  '06-partitions': {
    rules: ['becomeLeader', 'advanceCommitIndex'],
    right: 'me.log.termAt(majorityIndex(me)) ===',
    wrong: 'me.log.lastTerm ===',
  },
  '07-prevote': {
    rules: ['startPreVote', 'countPreVote'],
    right: 'me.preVotesGranted = [me.id];',
    wrong: 'me.preVotesGranted = [];',
  },
  '08-persistence': {
    rules: ['adoptNewerTerm', 'grantVote', 'appendEntries'],
    right: 'me.votedFor = request.from;\n    act.persist({ votedFor: me.votedFor });',
    wrong: 'act.persist({ votedFor: me.votedFor });\n    me.votedFor = request.from;',
  },
  '09-clients': {
    rules: ['answerAgain', 'applyCommitted'],
    right: 'if (client !== undefined)',
    wrong: "if (client !== undefined && me.role === 'leader')",
  },
  '10-snapshots': {
    rules: ['skipOldSnapshot', 'discardLog', 'compactLog'],
    right: 'me.log.termAt(lastIncludedIndex) ?? 0',
    wrong: 'me.log.lastTerm',
  },
  '11-membership': {
    rules: ['useConfiguration', 'resign', 'compactLog'],
    right: '{ configuration } = latestConfiguration(me, lastIncludedIndex)',
    wrong: '{ configuration } = latestConfiguration(me)',
  },
  '12-paxos': {
    rules: ['promise', 'propose'],
    right: 'other.term - one.term',
    wrong: 'one.term - other.term',
  },
  '13-database': {
    rules: ['sendHeartbeats', 'readByIndex'],
    right: 'const round = isUnderWay ? me.round + 1 : me.round',
    wrong: 'const round = me.round',
  },
};
