// Chapter 11, Membership: write the rules yourself. Each todo names the rule that has the gap.
//
//   npm run watch -- 11             replays the chapter's runs each time you save
//   npm run hint -- 11              lists the gaps, and how to get a hint
//   npm run watch -- 11 --bug       afterward: checks bug.ts, which has a mistake to find
//
// One guard is missing, and no todo says where. If you fill in only the todos, a run will fail.
// Work out why, and add a condition to the `when` of the rule, under any name.
//
// To start over, delete this file and run: npm run generate -- exercises
//
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from changes.ts,
// elections.ts, majorities.ts, transfer.ts, and membership.ts, the solution. You may also export
// any other RaftNode instead: pure init and step, as in lib/node/contract.ts. The methods of `act`
// and `Log` are listed in docs/api.md, under "Write a node".
//
// Useful here:
//   import { stopLeading } from '../04-replication/state.ts';
//   import { sendNext } from '../10-snapshots/state.ts';
//   import { appendConfiguration, becomeCandidate, caughtUp, commandOf, difference, holdsLease, isMajority, isSettled, isVoter, mayLead, newcomers, roundFor, tookTooLong } from './state.ts';

import { todo } from '../../lib/exercise/todo.ts';
import { execute } from '../../lib/node/key-value.ts';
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
import * as chapter10 from '../10-snapshots/snapshots.ts';
import { foundation, latestConfiguration, majorityIndex, mayAnswer, receivers } from './state.ts';
import type { Membership, MembershipState } from './state.ts';

const { rule, refine } = rulesFor<Membership>();

// How the cluster changes its configuration, from the request until the new configuration is committed.

// Hints: npm run hint -- 11 begin-change
export const beginChange = rule({
  name: 'begin-change',
  paper: '§6, thesis §4.1 (corrected in 2015), §4.2.1, §3.10',
  says: 'The leader accepts one change at a time. First, it sends its log to the new nodes.',
  on: 'ChangeConfiguration',
  when: {
    'is the leader': (me) => todo('begin-change'),
    'the latest configuration is committed': (me) => todo('begin-change'),
    'leadership is not being transferred': (me) => todo('begin-change'),
  },
  then(me, { voters }, act) {
    todo('begin-change');
  },
  otherwise(me, { voters }, act) {
    todo('begin-change');
  },
});

// Hints: npm run hint -- 11 note-slow-round
export const noteSlowRound = rule({
  name: 'note-slow-round',
  paper: 'thesis §4.2.1',
  says: "If the leader's election timer runs out during a catch-up round, the leader notes that.",
  on: 'ElectionTimeout',
  when: {
    'a change waits for its new nodes': (me) => todo('note-slow-round'),
  },
  then(me) {
    todo('note-slow-round');
  },
});

// Hints: npm run hint -- 11 begin-next-round
export const beginNextRound = rule({
  name: 'begin-next-round',
  paper: 'thesis §4.2.1',
  says: 'If a catch-up round took too long, the new nodes have missed more entries by now, so they get another round.',
  on: 'any event',
  when: {
    'the catch-up round is over, but it took too long': (me) => todo('begin-next-round'),
  },
  then(me) {
    todo('begin-next-round');
  },
});

// Hints: npm run hint -- 11 change-one
export const changeOne = rule({
  name: 'change-one',
  paper: 'thesis §4.1, Fig. 4.1',
  says: 'To add or remove one node, the leader just appends the new configuration.',
  on: 'any event',
  when: {
    'the new nodes of a change have caught up': (me) => todo('change-one'),
    'one node is added or removed': (me) => todo('change-one'),
    'leadership is not being transferred': (me) => todo('change-one'),
  },
  then(me, event, act) {
    todo('change-one');
  },
});

// Hints: npm run hint -- 11 enter-joint
export const enterJoint = rule({
  name: 'enter-joint',
  paper: '§6, thesis §4.3',
  says: 'For any other change, the leader first appends a joint configuration: the old voters and the new ones.',
  on: 'any event',
  when: {
    'the new nodes of a change have caught up': (me) => todo('enter-joint'),
    'leadership is not being transferred': (me) => todo('enter-joint'),
  },
  then(me, event, act) {
    todo('enter-joint');
  },
});

// Hints: npm run hint -- 11 leave-joint
export const leaveJoint = rule({
  name: 'leave-joint',
  paper: '§6, thesis §4.3',
  says: 'Once the joint configuration is committed, the leader appends one with only the new voters.',
  on: 'any event',
  when: {
    'is the leader': (me) => todo('leave-joint'),
    'the configuration is joint': (me) => todo('leave-joint'),
    'an entry of its own term is committed': (me) => todo('leave-joint'),
    'the latest configuration is committed': (me) => todo('leave-joint'),
    'leadership is not being transferred': (me) => todo('leave-joint'),
  },
  then(me, event, act) {
    todo('leave-joint');
  },
});

// Hints: npm run hint -- 11 use-configuration
export const useConfiguration = rule({
  name: 'use-configuration',
  paper: '§6, thesis §4.1',
  says: 'Use the latest configuration in the log, whether or not it is committed.',
  on: 'any event',
  when: {
    'the latest configuration is not the one in use': (me) => todo('use-configuration'),
  },
  then(me, event, act) {
    todo('use-configuration');
  },
});

// Hints: npm run hint -- 11 resign
export const resign = rule({
  name: 'resign',
  paper: '§6, thesis §4.2.2',
  says: 'A leader that has removed itself steps down, but only once its removal is committed.',
  on: 'any event',
  when: {
    'is the leader': (me) => todo('resign'),
    'is not a voter': (me) => todo('resign'),
    'the latest configuration is committed': (me) => todo('resign'),
  },
  then(me) {
    todo('resign');
  },
});

// Which nodes may start an election when members change, and which candidates a voter ignores.

// Hints: npm run hint -- 11 disregard-candidate
export const disregardCandidate = rule({
  name: 'disregard-candidate',
  paper: '§6, thesis §4.2.3',
  says: 'A node that leads or hears from a leader ignores candidates and their newer terms.',
  on: 'RequestVote',
  when: {
    'the request has a newer term': (me, request) => todo('disregard-candidate'),
    'leads or hears from a leader': (me) => todo('disregard-candidate'),
    'the leader did not ask for this election': (me, request) => todo('disregard-candidate'),
  },
  then() {
    todo('disregard-candidate');
  },
  last: true,
});

// Keeps the earlier conditions: is not the leader. The earlier action stays.
// Hints: npm run hint -- 11 start-pre-vote
export const startPreVote = refine(chapter7.startPreVote, {
  paper: 'thesis §9.6, §4.2.2',
  says: 'A node whose election timer runs out asks the others whether they would vote for it, unless it knows that it was removed.',
  when: {
    'is a voter, or its removal may not be committed yet': (me) => todo('start-pre-vote'),
  },
});

// A pre-candidate that would win starts a new term and votes for itself. It writes both to disk
// before it asks for votes.
// Keeps the earlier conditions: a majority would vote for it. `then` replaces the earlier action.
// Hints: npm run hint -- 11 start-election
export const startElection = refine(chapter8.startElection, {
  when: {
    'a majority would vote for it': (me) => todo('start-election'),
  },
  then(me, event, act) {
    // me.role = 'candidate';
    // me.currentTerm += 1;
    // me.votedFor = me.id;
    // me.votesGranted = [me.id];
    // me.preVotesGranted = [];
    // act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor });
    // act.restartElectionTimer();
    // act.broadcast({
    //   type: 'RequestVote',
    //   term: me.currentTerm,
    //   lastLogIndex: me.log.lastIndex,
    //   lastLogTerm: me.log.lastTerm,
    // });

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('start-election');
  },
});

// `also` runs after the earlier action.
// Hints: npm run hint -- 11 restart-election-timer
export const restartElectionTimer = refine(chapter6.restartElectionTimer, {
  paper: 'thesis §6.2, §4.2.3',
  says: 'After an election timeout, every node restarts its timer and assumes that it no longer hears from a leader.',
  also(me) {
    todo('restart-election-timer');
  },
});

// Keeps the earlier conditions: has not voted for another candidate this term; the candidate's log
// is at least as up to date; does not hear from a leader. The earlier action stays.
// Hints: npm run hint -- 11 grant-vote
export const grantVote = refine(chapter9.grantVote, {
  says: 'Vote for the first candidate whose log is up to date, unless you hear from a leader that did not ask for this election.',
  when: {
    'does not hear from a leader': (me, request) => todo('grant-vote'),
  },
});

// Rules of earlier chapters that count a majority. From now on, they need a majority of each group of voters.

// A leader that has not heard from a majority for an election timeout becomes a follower.
// Keeps the earlier conditions: is the leader; has not heard from a majority. The earlier action
// stays.
// Hints: npm run hint -- 11 step-down
export const stepDown = refine(chapter6.stepDown, {
  when: {
    'has not heard from a majority': (me) => todo('step-down'),
  },
});

// A candidate with votes from a majority becomes leader, and writes its term's first entry to disk
// before sending it.
// Keeps the earlier conditions: is a candidate; has votes from a majority. The earlier action
// stays.
// Hints: npm run hint -- 11 become-leader
export const becomeLeader = refine(chapter9.becomeLeader, {
  when: {
    'has votes from a majority': (me) => todo('become-leader'),
  },
});

// Once a majority has stored an entry from the current term, the leader commits it and all entries
// before it.
// Keeps the earlier conditions: a majority has stored an uncommitted entry from the current term.
// `then` replaces the earlier action.
// Hints: npm run hint -- 11 advance-commit-index
export const advanceCommitIndex = refine(chapter6.advanceCommitIndex, {
  paper: '§5.3, §5.4.2, §6, Fig. 2 Leaders 4, thesis §4.2.2, §4.3',
  when: {
    'a majority has stored an uncommitted entry from the current term': (me) =>
      todo('advance-commit-index'),
    // Otherwise a follower that is the only voter would be a majority by itself.
    'is the leader': (me) => todo('advance-commit-index'),
  },
  then(me) {
    me.commitIndex = majorityIndex(me);

    // The same code works with this chapter's functions. See what they do, and delete the next line.
    todo('advance-commit-index');
  },
});

// A leader that is a majority by itself has nobody to wait for, and answers a read at once.
// Keeps the earlier conditions: the client allows a read without the log; is the only voter, and
// leads. The earlier action stays.
// Hints: npm run hint -- 11 read-alone
export const readAlone = refine(chapter9.readAlone, {
  when: {
    'is the only voter, and leads': (me) => todo('read-alone'),
  },
});

// Answer a read once a majority has replied to a round that started after the read arrived.
// Keeps the earlier conditions: a majority has replied since the oldest read arrived. `then`
// replaces the earlier action.
// Hints: npm run hint -- 11 answer-reads
export const answerReads = refine(chapter9.answerReads, {
  when: {
    'a majority has replied since the oldest read arrived': (me) => todo('answer-reads'),
  },
  then(me, event, act) {
    do {
      const [read, ...others] = me.waitingReads;
      me.waitingReads = others;
      if (!read) return;
      const { result } = execute(me.machine, read.command);
      act.answer(read.command, true, me.id, { ...whose(read), result });
    } while (mayAnswer(me));

    // The same code works with this chapter's functions. See what they do, and delete the next line.
    todo('answer-reads');
  },
});

// How a leader hands over leadership to another node.

// Hints: npm run hint -- 11 obey-timeout-now
export const obeyTimeoutNow = rule({
  name: 'obey-timeout-now',
  paper: 'thesis §3.10, §4.2.3',
  says: 'When the leader asks for it, start an election at once, and tell the voters that the leader wants it.',
  on: 'TimeoutNow',
  when: {
    'the leader of the current term asks': (me, request) => todo('obey-timeout-now'),
    'is a voter, or its removal may not be committed yet': (me) => todo('obey-timeout-now'),
  },
  then(me, request, act) {
    todo('obey-timeout-now');
  },
});

// Hints: npm run hint -- 11 abort-transfer
export const abortTransfer = rule({
  name: 'abort-transfer',
  paper: 'thesis §3.10',
  says: 'If a transfer takes longer than an election timeout, the leader gives it up and accepts commands again.',
  on: 'ElectionTimeout',
  when: {
    'leadership is being transferred': (me) => todo('abort-transfer'),
  },
  then(me, timeout, act) {
    todo('abort-transfer');
  },
});

// If a majority has replied recently, the leader may answer a read at once, because nobody else can
// lead yet.
// Keeps the earlier conditions: the client allows a read by lease; the leader holds a lease; an
// entry of its own term is committed. The earlier action stays.
// Hints: npm run hint -- 11 read-by-lease
export const readByLease = refine(chapter9.readByLease, {
  paper: 'thesis §6.4.1, §3.10',
  when: {
    'the leader holds a lease': (me) => todo('read-by-lease'),
    'has not sent TimeoutNow in this term': (me) => todo('read-by-lease'),
  },
});

// The leader appends a command with the client's name and a sequence number, and sends the entry.
// Other nodes tell clients who leads.
// Keeps the earlier conditions: is the leader. The earlier action stays.
// Hints: npm run hint -- 11 append-command
export const appendCommand = refine(chapter10.appendCommand, {
  paper: '§5.3, §8, Fig. 2 Leaders 2, Persistent state, thesis §3.10',
  when: {
    'leadership is not being transferred': (me) => todo('append-command'),
  },
  otherwise(me, request, act) {
    // act.answer(request.command, false, me.leaderId, whose(request));

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('append-command');
  },
});

// Hints: npm run hint -- 11 transfer-leadership
export const transferLeadership = rule({
  name: 'transfer-leadership',
  paper: 'thesis §3.10',
  says: 'A leader that hands over stops accepting commands, and sends the next leader the entries that it lacks.',
  on: 'TransferLeadership',
  when: {
    'is the leader': (me) => todo('transfer-leadership'),
    'the next leader is another voter': (me, { target }) => todo('transfer-leadership'),
    'leadership is not being transferred': (me) => todo('transfer-leadership'),
  },
  then(me, { target }, act) {
    todo('transfer-leadership');
  },
  otherwise(me, { target }, act) {
    todo('transfer-leadership');
  },
});

// Hints: npm run hint -- 11 send-timeout-now
export const sendTimeoutNow = rule({
  name: 'send-timeout-now',
  paper: 'thesis §3.10, §6.4.1',
  says: 'Once the next leader has the whole log, the current one gives up its lease and sends TimeoutNow.',
  on: 'any event',
  when: {
    'is handing over and has not sent TimeoutNow yet': (me) => todo('send-timeout-now'),
    'the next leader stores the whole log': (me) => todo('send-timeout-now'),
  },
  then(me, event, act) {
    todo('send-timeout-now');
  },
});

// Chapter 11: membership. The log says who the voters are, and a leader can hand over to another node. With this chapter, the
// list of rules is complete.

// Keeps the earlier conditions: is no longer the leader. `also` runs after the earlier action.
// Hints: npm run hint -- 11 cancel-reads
export const cancelReads = refine(chapter10.cancelReads, {
  says: 'A node that no longer leads gives up its lease, turns away waiting reads, and drops requested changes.',
  also(me) {
    todo('cancel-reads');
  },
});

// Keeps the earlier conditions: it is newer than the one being received. `then` replaces the
// earlier action.
// Hints: npm run hint -- 11 begin-snapshot
export const beginSnapshot = refine(chapter10.beginSnapshot, {
  paper: '§7, Fig. 13 InstallSnapshot 2 and 5, thesis Fig. 5.3',
  says: 'Start receiving a new snapshot, with the configuration that belongs to it.',
  then(me, { term, lastIncludedIndex, lastIncludedTerm, configuration = me.configuration }) {
    // me.receiving = { term, lastIncludedIndex, lastIncludedTerm, data: [] };

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('begin-snapshot');
  },
});

// Keeps the earlier conditions: the log has enough applied entries. `then` replaces the earlier
// action.
// Hints: npm run hint -- 11 compact-log
export const compactLog = refine(chapter10.compactLog, {
  paper: '§7, Fig. 12, thesis §5.1',
  says: 'Take a snapshot of the state machine and the configuration, write it to disk, and discard the entries.',
  then(me, event, act) {
    const lastIncludedIndex = me.lastApplied;
    const lastIncludedTerm = me.log.termAt(lastIncludedIndex) ?? 0;
    const { machine, sessions } = me;
    me.snapshot = { lastIncludedIndex, lastIncludedTerm, machine, sessions };
    me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
    act.persist({ snapshot: me.snapshot, log: { lastIncludedIndex, lastIncludedTerm } });

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('compact-log');
  },
});

export const membership = nodeFromRules<Membership>({
  init(id, peers, saved) {
    const before = chapter10.snapshots.init(id, peers, saved);
    const everyone = [[id, ...peers].sort()];
    const me: MembershipState = {
      ...before,
      snapshot: before.snapshot ?? foundation(everyone),
      configuration: everyone,
      change: null,
      transfer: null,
      leaseGivenUp: false,
    };
    me.configuration = latestConfiguration(me).configuration;
    me.peers = receivers(me);
    return me;
  },
  rules: [
    disregardCandidate,
    chapter8.adoptNewerTerm,
    chapter9.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter10.refuseStaleSnapshot,
    startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    startElection,
    obeyTimeoutNow,
    stepDown,
    abortTransfer,
    noteSlowRound,
    restartElectionTimer,
    cancelReads,
    grantVote,
    chapter3.countVote,
    becomeLeader,
    chapter10.sendHeartbeats,
    chapter9.answerAgain,
    readByLease,
    readAlone,
    chapter10.readByIndex,
    appendCommand,
    beginChange,
    transferLeadership,
    chapter7.followLeader,
    chapter7.loseContact,
    chapter10.followSnapshotLeader,
    chapter10.skipOldSnapshot,
    beginSnapshot,
    chapter10.storeChunk,
    chapter10.askForChunk,
    chapter10.discardLog,
    chapter10.installSnapshot,
    chapter10.skipDiscarded,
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
    chapter10.catchUp,
    chapter10.noteSnapshotContact,
    chapter10.countSnapshot,
    chapter10.sendMore,
    advanceCommitIndex,
    chapter9.applyCommitted,
    answerReads,
    beginNextRound,
    changeOne,
    enterJoint,
    leaveJoint,
    useConfiguration,
    resign,
    sendTimeoutNow,
    chapter10.postponeCompaction,
    compactLog,
  ],
});
