// Chapter 4: replication. The leader appends commands to its log and copies it to the others. An entry that a majority has
// stored is committed, and every node applies it (chapter 6 is stricter).
//
// Until chapter 8, a node has no disk, so the invariants in these files hold only as long as no node restarts.

import { Log } from '../../lib/node/log.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as committing from './committing.ts';
import * as comparing from './comparing.ts';
import * as knownLeader from './known-leader.ts';
import type { Replication } from './state.ts';
import * as storing from './storing.ts';

export * from './storing.ts';
export * from './committing.ts';
export * from './comparing.ts';
export * from './known-leader.ts';

export const replication = nodeFromRules<Replication>({
  init: (id, peers) => ({
    ...chapter3.voting.init(id, peers),
    leaderId: null,
    log: Log.empty,
    commitIndex: 0,
    lastApplied: 0,
    machine: {},
    nextIndex: {},
    matchIndex: {},
  }),
  rules: [
    knownLeader.adoptNewerTerm,
    knownLeader.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    knownLeader.startElection,
    comparing.requestVotes,
    comparing.grantVote,
    chapter3.countVote,
    storing.becomeLeader,
    storing.sendHeartbeats,
    storing.appendCommand,
    knownLeader.followLeader,
    storing.checkConsistency,
    storing.refuseConflict,
    storing.appendEntries,
    storing.acknowledge,
    committing.learnCommitIndex,
    storing.countAcknowledgment,
    committing.advanceCommitIndex,
    committing.applyCommitted,
  ],
});
