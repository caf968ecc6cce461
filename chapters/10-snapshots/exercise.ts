// Chapter 10, Snapshots. Replace each todo with the simplest code that could work, and save. If the
// network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 10          checks each save, and has hints
//   npx raft-notebook watch 10 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from installing.ts,
// sending.ts, and snapshots.ts, the solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import * as chapter9 from '../09-clients/clients.ts';
import * as finished from './finished.ts';
import { compactAfter, installed, restore } from './state.ts';
import type { Snapshots } from './state.ts';

const { rule } = rulesFor<Snapshots>();

// Snapshots are costly, so take one only when it lets the log discard at least compactAfter
// entries. You may wait for a few more. A Snapshot is { lastIncludedIndex, lastIncludedTerm,
// machine, sessions }. Save it and shorten the log on disk in one write: act.persist({ snapshot,
// log: { lastIncludedIndex, lastIncludedTerm } }).
export const compactLog = rule({
  name: 'compact-log',
  paper: '§7, Fig. 12, thesis §5.1.2',
  says: 'A node keeps its log short: it replaces entries with a snapshot.',
  on: 'any event',
  when: {
    'it is time to compact': (me, event) => todo('compact-log'),
  },
  then(me, event, act) {
    todo('compact-log');
  },
});

// A snapshot is sent as a list of pieces: its keys and sessions. install.data has the pieces of
// this chunk, and me.receiving.data those that are stored so far. An earlier rule starts
// me.receiving over, with no data, if it is null or the chunk is from a newer snapshot. Installing
// a snapshot sets it to null. A later rule tells the leader how much has arrived.
export const storeChunk = rule({
  name: 'store-chunk',
  paper: '§7, Fig. 13 InstallSnapshot 3',
  says: 'A follower puts a snapshot together from its chunks.',
  on: 'InstallSnapshot',
  when: {
    'the chunk fits': (me, install) => todo('store-chunk'),
  },
  then(me, install) {
    if (!me.receiving) return;
    me.receiving = { ...me.receiving, data: [...me.receiving.data, ...install.data] };
  },
});

// The next rule installs the snapshot, and removes the entries that it replaces.
export const discardLog = rule({
  name: 'discard-log',
  paper: '§7, Fig. 13 InstallSnapshot 6 and 7',
  says: 'A follower that is about to install a snapshot throws away its whole log, if it must.',
  on: 'InstallSnapshot',
  when: {
    'the log has to go': (me, install) => todo('discard-log'),
  },
  then(me) {
    me.log = me.log.upTo(me.log.lastIncludedIndex);
  },
});

export const skipOldSnapshot = rule({
  name: 'skip-old-snapshot',
  paper: '§7; added here and in etcd',
  says: 'A follower skips a snapshot that it does not need.',
  on: 'InstallSnapshot',
  when: {
    'does not need it': (me, install) => todo('skip-old-snapshot'),
  },
  then(me, install, act) {
    act.reply(installed(me, install));
  },
  last: true,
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
    finished.refuseStaleSnapshot,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    chapter8.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    finished.cancelReads,
    chapter9.grantVote,
    chapter3.countVote,
    chapter9.becomeLeader,
    finished.sendHeartbeats,
    chapter9.answerAgain,
    chapter9.readByLease,
    chapter9.readAlone,
    finished.readByIndex,
    finished.appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    finished.followSnapshotLeader,
    skipOldSnapshot,
    finished.beginSnapshot,
    storeChunk,
    finished.askForChunk,
    discardLog,
    finished.installSnapshot,
    finished.skipDiscarded,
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
    finished.catchUp,
    finished.noteSnapshotContact,
    finished.countSnapshot,
    finished.sendMore,
    chapter6.advanceCommitIndex,
    chapter9.applyCommitted,
    chapter9.answerReads,
    finished.postponeCompaction,
    compactLog,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.persist(fields)
//       Writes { field: value } to the disk, and of the log only what changes: { log: { from,
//       entries } } writes those entries from an index on and keeps any later ones, and { log: {
//       upTo } } deletes what follows an index.
//   me.log.compactedTo(lastIncludedIndex: number, lastIncludedTerm: number): Log
//       The log without the entries up to an index.
//   me.log.termAt(index: number): number | undefined
//       The term of the entry at an index, or undefined if there is none, but termAt(0) is 0 until
//       the log is compacted.
//   compactAfter: number
//       A node compacts its log once it can discard this many entries.
//   install.lastIncludedIndex: number
//       The index of the last entry that the snapshot replaces.
//   install.lastIncludedTerm: number
//       The term of the entry at lastIncludedIndex.
//   install.offset: number
//       The number of pieces of the snapshot that come before this chunk.
//   install.term: number
//       The current term of the sender.
//   me.commitIndex: number
//       The index of the last entry that is known to be committed (Fig. 2).
//   me.lastApplied: number
//       The index of the last entry that this node has applied (Fig. 2).
//   me.log.lastIncludedIndex: number
//       The index of the last discarded entry (§7), or 0 if there is none.
//   me.log.lastIncludedTerm: number
//       The term of the last discarded entry, or 0 if there is none.
//   me.log: Log
//       The entries that this node has stored.
//   me.machine: Readonly<Record<string, string>>
//       The state machine after lastApplied.
//   me.receiving: { term, lastIncludedIndex, lastIncludedTerm, data, configuration? } | null
//       The snapshot that this node is receiving from the leader.
//   me.sessions: Readonly<Record<string, { sequence, result }>>
//       The latest command of each client.
//   me.snapshot: Snapshot | null
//       Replaces the entries that the log has discarded.
