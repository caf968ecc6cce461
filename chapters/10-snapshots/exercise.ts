// Chapter 10, Snapshots: write the rules yourself. Each todo names the rule that has the gap.
//
//   npm run watch -- 10             replays the chapter's runs each time you save
//   npm run hint -- 10              lists the gaps, and how to get a hint
//   npm run watch -- 10 --bug       afterward: checks bug.ts, which has a mistake to find
//
// One guard is missing, and no todo says where. If you fill in only the todos, a run will fail.
// Work out why, and add a condition to the `when` of the rule, under any name.
//
// To start over, delete this file and run: npm run generate -- exercises
//
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from installing.ts,
// sending.ts, and snapshots.ts, the solution. You may also export any other RaftNode instead: pure
// init and step, as in lib/node/contract.ts. The methods of `act` and `Log` are listed in
// docs/api.md, under "Write a node".
//
// Useful here:
//   import { replyTo } from '../09-clients/state.ts';
//   import { asksAgain, belongs, compactAfter, installed, isAnyCatchingUp, isComplete, mostKept, progress, sendNext, snapshotOf } from './state.ts';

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
import { whose } from '../09-clients/state.ts';
import { restore, startRound } from './state.ts';
import type { Snapshots } from './state.ts';

const { rule, refine } = rulesFor<Snapshots>();

// How a follower receives a snapshot chunk by chunk, and continues from it.

// Hints: npm run hint -- 10 refuse-stale-snapshot
export const refuseStaleSnapshot = rule({
  name: 'refuse-stale-snapshot',
  paper: '§5.1, Fig. 13 InstallSnapshot 1',
  says: 'Reject a snapshot from an older term. The reply carries the newer term.',
  on: 'InstallSnapshot',
  when: {
    'the snapshot has an older term': (me, install) => todo('refuse-stale-snapshot'),
  },
  then(me, install, act) {
    todo('refuse-stale-snapshot');
  },
  last: true,
});

// Treat a chunk as follow-leader treats a heartbeat: also set hearsLeader and leaderId, clear
// preVotesGranted, and restart the contact timer.
// Hints: npm run hint -- 10 follow-snapshot-leader
export const followSnapshotLeader = rule({
  name: 'follow-snapshot-leader',
  paper: '§5.2, §7, thesis §9.6',
  says: 'A node that gets a snapshot follows the leader that sent it, and resets its election timer.',
  on: 'InstallSnapshot',
  then(me, install, act) {
    todo('follow-snapshot-leader');
  },
});

// Hints: npm run hint -- 10 skip-old-snapshot
export const skipOldSnapshot = rule({
  name: 'skip-old-snapshot',
  paper: '§7',
  says: 'Skip a snapshot if everything in it is already committed here.',
  on: 'InstallSnapshot',
  when: {
    'everything in it is already committed here': (me, install) => todo('skip-old-snapshot'),
  },
  then(me, install, act) {
    todo('skip-old-snapshot');
  },
  last: true,
});

// A snapshot from a leader with a newer term counts as newer, even if it has the same
// lastIncludedIndex.
// Hints: npm run hint -- 10 begin-snapshot
export const beginSnapshot = rule({
  name: 'begin-snapshot',
  paper: '§7, Fig. 13 InstallSnapshot 2 and 5',
  says: 'Start receiving a new snapshot, and throw away any chunks of an older one.',
  on: 'InstallSnapshot',
  when: {
    'it is newer than the one being received': ({ receiving }, install) => todo('begin-snapshot'),
  },
  then(me, { term, lastIncludedIndex, lastIncludedTerm }) {
    todo('begin-snapshot');
  },
});

// Hints: npm run hint -- 10 store-chunk
export const storeChunk = rule({
  name: 'store-chunk',
  paper: '§7, Fig. 13 InstallSnapshot 3',
  says: 'Store a chunk if it is the next one.',
  on: 'InstallSnapshot',
  when: {
    'it belongs to the snapshot being received': (me, install) => todo('store-chunk'),
  },
  then(me, install) {
    todo('store-chunk');
  },
});

// Hints: npm run hint -- 10 ask-for-chunk
export const askForChunk = rule({
  name: 'ask-for-chunk',
  paper: '§7, Fig. 13 InstallSnapshot 4',
  says: 'As long as chunks are missing, tell the leader how much has arrived.',
  on: 'InstallSnapshot',
  when: {
    'chunks are missing': (me, install) => todo('ask-for-chunk'),
  },
  then(me, install, act) {
    todo('ask-for-chunk');
  },
  last: true,
});

// Hints: npm run hint -- 10 discard-log
export const discardLog = rule({
  name: 'discard-log',
  paper: '§7, Fig. 13 InstallSnapshot 6 and 7',
  says: 'Discard the whole log, unless it has the last entry of the snapshot. Then the entries after it stay.',
  on: 'InstallSnapshot',
  when: {
    'the log does not have the last entry of the snapshot': (me, install) => todo('discard-log'),
  },
  then(me) {
    todo('discard-log');
  },
});

// Write { snapshot, log } in one persist. Cut the log on disk, too: the write needs upTo as well as
// lastIncludedIndex and lastIncludedTerm. Otherwise, entries that discard-log deleted come back
// after a crash.
// Hints: npm run hint -- 10 install-snapshot
export const installSnapshot = rule({
  name: 'install-snapshot',
  paper: '§7, §8, Fig. 13 InstallSnapshot 5 and 8',
  says: 'Write the snapshot and the rest of the log to disk in one step, and continue from there.',
  on: 'InstallSnapshot',
  then(me, install, act) {
    todo('install-snapshot');
  },
});

// The reply reports success, with the last index of the snapshot as lastIndex.
// Hints: npm run hint -- 10 skip-discarded
export const skipDiscarded = rule({
  name: 'skip-discarded',
  paper: '§5.3, §7',
  says: 'If a message starts with entries that the snapshot covers, tell the leader to continue after the snapshot.',
  on: 'AppendEntries',
  when: {
    'the entries begin before the log does': (me, append) => todo('skip-discarded'),
  },
  then(me, append, act) {
    todo('skip-discarded');
  },
  last: true,
});

// How a leader sends a snapshot to a follower that needs entries it has discarded.

// Keeps the earlier conditions: is no longer the leader. `also` runs after the earlier action.
// Hints: npm run hint -- 10 cancel-reads
export const cancelReads = refine(chapter9.cancelReads, {
  says: 'A node that no longer leads turns away waiting reads, forgets its rounds, and stops sending snapshots.',
  also(me) {
    todo('cancel-reads');
  },
});

// Keeps the earlier conditions: is the leader. `then` replaces the earlier action.
// Hints: npm run hint -- 10 send-heartbeats
export const sendHeartbeats = refine(chapter9.sendHeartbeats, {
  paper: '§5.2, §5.3, §7, Fig. 2 Leaders 1 and 3, thesis §6.4',
  says: 'The leader begins a new round. Followers that need discarded entries get a snapshot instead.',
  then(me, timeout, act) {
    startRound(me, act);

    // The same code works with this chapter's functions. See what they do, and delete the next line.
    todo('send-heartbeats');
  },
});

// Do not add a read to the log. Instead, start a round of messages to check that you still lead.
// Keeps the earlier conditions: the client allows a read without the log; is the leader; an entry
// of its own term is committed. `then` replaces the earlier action.
// Hints: npm run hint -- 10 read-by-index
export const readByIndex = refine(chapter9.readByIndex, {
  then(me, request, act) {
    startRound(me, act);
    const { command } = request;
    const read = { command, ...whose(request), readIndex: me.commitIndex, round: me.round };
    me.waitingReads = [...me.waitingReads, read];

    // The same code works with this chapter's functions. See what they do, and delete the next line.
    todo('read-by-index');
  },
});

// The leader appends a command with the client's name and a sequence number, and sends the entry.
// Other nodes tell clients who leads.
// Keeps the earlier conditions: is the leader. `then` replaces the earlier action.
// Hints: npm run hint -- 10 append-command
export const appendCommand = refine(chapter9.appendCommand, {
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    // for (const peer of me.peers) sendEntries(me, peer, act);

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('append-command');
  },
});

// Hints: npm run hint -- 10 note-snapshot-contact
export const noteSnapshotContact = rule({
  name: 'note-snapshot-contact',
  paper: 'thesis §6.2',
  says: 'The leader also notes which followers reply to a chunk.',
  on: 'InstallSnapshotReply',
  when: {
    'is the leader': (me) => todo('note-snapshot-contact'),
    'the reply is from the current term': (me, reply) => todo('note-snapshot-contact'),
    'the follower is not on the list yet': (me, reply) => todo('note-snapshot-contact'),
  },
  then(me, reply) {
    todo('note-snapshot-contact');
  },
});

// Hints: npm run hint -- 10 count-snapshot
export const countSnapshot = rule({
  name: 'count-snapshot',
  paper: '§5.3, §7',
  says: 'Once a follower has installed a snapshot, the leader knows that it stores everything up to there.',
  on: 'InstallSnapshotReply',
  when: {
    'is the leader': (me) => todo('count-snapshot'),
    'the reply is from the current term': (me, reply) => todo('count-snapshot'),
    'the snapshot is installed': (me, reply) => todo('count-snapshot'),
    'it reports more than the leader knew': (me, reply) => todo('count-snapshot'),
  },
  then(me, { from, lastIncludedIndex }) {
    todo('count-snapshot');
  },
});

// Keeps the earlier conditions: the follower lacks entries. `then` replaces the earlier action.
// Hints: npm run hint -- 10 catch-up
export const catchUp = refine(chapter9.catchUp, {
  says: 'As long as a follower lacks entries, the leader sends more of them after each reply, or a snapshot if they have been discarded.',
  then(me, reply, act) {
    // sendEntries(me, reply.from, act);

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('catch-up');
  },
});

// Hints: npm run hint -- 10 send-more
export const sendMore = rule({
  name: 'send-more',
  paper: '§5.3, §7, Fig. 13',
  says: 'After the reply to a chunk, the leader sends the next one, or the entries after the snapshot.',
  on: 'InstallSnapshotReply',
  when: {
    'the follower lacks entries': (me, reply) => todo('send-more'),
    'it does not ask for the same chunk again': (me, reply) => todo('send-more'),
  },
  then(me, { from, lastIncludedIndex, offset }, act) {
    todo('send-more');
  },
});

// Hints: npm run hint -- 10 postpone-compaction
export const postponeCompaction = rule({
  name: 'postpone-compaction',
  paper: '§7, thesis §5.1.2',
  says: 'A leader keeps its log while a follower catches up from a snapshot, unless the log has become much larger than the snapshot.',
  on: 'any event',
  when: {
    'the log has enough applied entries': (me) => todo('postpone-compaction'),
    'a follower that got a snapshot lacks some of them': (me) => todo('postpone-compaction'),
    'the log is not too long yet': (me) => todo('postpone-compaction'),
  },
  then() {
    todo('postpone-compaction');
  },
  last: true,
});

// Chapter 10: snapshots. Each node replaces entries that it has applied by a snapshot of its state machine. A follower that needs
// such entries gets the snapshot instead.

// Hints: npm run hint -- 10 compact-log
export const compactLog = rule({
  name: 'compact-log',
  paper: '§7, Fig. 12, thesis §5.1.2',
  says: 'Take a snapshot of the state machine, write it to disk, and discard the entries that led to it.',
  on: 'any event',
  when: {
    'the log has enough applied entries': (me) => todo('compact-log'),
  },
  then(me, event, act) {
    todo('compact-log');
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
    refuseStaleSnapshot,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    chapter8.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    cancelReads,
    chapter9.grantVote,
    chapter3.countVote,
    chapter9.becomeLeader,
    sendHeartbeats,
    chapter9.answerAgain,
    chapter9.readByLease,
    chapter9.readAlone,
    readByIndex,
    appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    followSnapshotLeader,
    skipOldSnapshot,
    beginSnapshot,
    storeChunk,
    askForChunk,
    discardLog,
    installSnapshot,
    skipDiscarded,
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
    catchUp,
    noteSnapshotContact,
    countSnapshot,
    sendMore,
    chapter6.advanceCommitIndex,
    chapter9.applyCommitted,
    chapter9.answerReads,
    postponeCompaction,
    compactLog,
  ],
});
