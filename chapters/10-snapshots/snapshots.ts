// Chapter 10: snapshots. Each node compacts its log: it replaces the entries that it has applied with a snapshot of its state
// machine. A follower that needs compacted entries gets the leader's snapshot instead (InstallSnapshot).
//
// Invariant: a snapshot covers only committed entries, so compaction never discards an entry that might still be truncated.

import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import * as chapter9 from '../09-clients/clients.ts';
import * as installing from './installing.ts';
import * as sending from './sending.ts';
import type { Snapshots } from './state.ts';
import { compactAfter, restore } from './state.ts';

export * from './installing.ts';
export * from './sending.ts';

const { rule } = rulesFor<Snapshots>();

export const compactLog = rule({
  name: 'compact-log',
  paper: '§7, Fig. 12, thesis §5.1.2',
  says: 'Take a snapshot of the state machine, write it to disk, and discard the entries that led to it.',
  on: 'any event',
  when: {
    'the log has enough applied entries': (me) =>
      me.lastApplied - me.log.lastIncludedIndex >= compactAfter,
  },
  then(me, event, act) {
    const lastIncludedIndex = me.lastApplied;
    const lastIncludedTerm = me.log.termAt(lastIncludedIndex) ?? 0;
    const { machine, sessions } = me;
    me.snapshot = { lastIncludedIndex, lastIncludedTerm, machine, sessions };
    me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
    act.persist({ snapshot: me.snapshot, log: { lastIncludedIndex, lastIncludedTerm } });
  },
});

export const snapshots = nodeFromRules<Snapshots>({
  init(id, peers, saved) {
    const fresh = chapter9.clients.init(id, peers, saved);
    const me = { ...fresh, snapshot: null, receiving: null, sending: {}, nextChunk: {} };
    if (saved?.snapshot) restore(me, saved.snapshot);
    return me;
  },
  rules: [
    chapter8.adoptNewerTerm,
    chapter9.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    installing.refuseStaleSnapshot,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    chapter8.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    sending.cancelReads,
    chapter9.grantVote,
    chapter3.countVote,
    chapter9.becomeLeader,
    sending.sendHeartbeats,
    chapter9.answerAgain,
    chapter9.readByLease,
    chapter9.readAlone,
    sending.readByIndex,
    sending.appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    installing.followSnapshotLeader,
    installing.skipOldSnapshot,
    installing.beginSnapshot,
    installing.storeChunk,
    installing.askForChunk,
    installing.discardLog,
    installing.installSnapshot,
    installing.skipDiscarded,
    chapter9.checkConsistency,
    chapter8.truncateConflict,
    chapter8.appendEntries,
    chapter9.acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    chapter9.skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    chapter9.noteRound,
    chapter5.jumpBack,
    sending.catchUp,
    sending.noteSnapshotContact,
    sending.countSnapshot,
    sending.sendMore,
    chapter6.advanceCommitIndex,
    chapter9.applyCommitted,
    chapter9.answerReads,
    sending.postponeCompaction,
    compactLog,
  ],
});
