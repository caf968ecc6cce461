// Chapter 9, Clients: write the rules yourself. Each todo names the rule that has the gap.
//
//   npm run watch -- 9             replays the chapter's runs each time you save
//   npm run hint -- 9              lists the gaps, and how to get a hint
//   npm run watch -- 9 --bug       afterward: checks bug.ts, which has a mistake to find
//
// One guard is missing, and no todo says where. If you fill in only the todos, a run will fail.
// Work out why, and add a condition to the `when` of the rule, under any name.
//
// To start over, delete this file and run: npm run generate -- exercises
//
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from clients.ts, the
// solution. You may also export any other RaftNode instead: pure init and step, as in
// lib/node/contract.ts. The methods of `act` and `Log` are listed in docs/api.md, under "Write a
// node".
//
// Useful here:
//   import { execute } from '../../lib/node/key-value.ts';
//   import { confirmedRound, noEntry, replyTo, sessionOf, startRound, whose } from './state.ts';

import { todo } from '../../lib/exercise/todo.ts';
import type { ClientCommand, CommandResult } from '../../lib/node/contract.ts';
import { noOp } from '../../lib/node/key-value.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { startLeading } from '../04-replication/state.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import { sendEntries } from './state.ts';
import type { Clients, ClientsState } from './state.ts';

const { rule, refine } = rulesFor<Clients>();

// Reject heartbeats and entries from an older term. The reply carries the newer term.
// Keeps the earlier conditions: the heartbeat has an older term. `then` replaces the earlier
// action.
// Hints: npm run hint -- 9 refuse-stale-leader
export const refuseStaleLeader = refine(chapter5.refuseStaleLeader, {
  then(me, append, act) {
    // act.reply({ ...replyTo(me, append, false), ...hintFor(me, append) });

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('refuse-stale-leader');
  },
});

// Hints: npm run hint -- 9 cancel-reads
export const cancelReads = rule({
  name: 'cancel-reads',
  paper: 'thesis §6.2, §6.4.1',
  says: 'A node that no longer leads turns away waiting reads and forgets its rounds.',
  on: 'any event',
  when: {
    'is no longer the leader': (me) => todo('cancel-reads'),
  },
  then(me, event, act) {
    todo('cancel-reads');
  },
});

// Keeps the earlier conditions: has not voted for another candidate this term; the candidate's log
// is at least as up to date. The earlier action stays.
// Hints: npm run hint -- 9 grant-vote
export const grantVote = refine(chapter8.grantVote, {
  paper: '§5.2, §5.4.1, Fig. 2 RequestVote 2, Persistent state, thesis §4.2.3, §6.4.1',
  says: 'Vote for the first candidate whose log is up to date, unless you have heard from a leader recently.',
  when: {
    'does not hear from a leader': (me) => todo('grant-vote'),
  },
});

// A candidate with votes from a majority becomes leader, and writes its term's first entry to disk
// before sending it.
// Keeps the earlier conditions: is a candidate; has votes from a majority. `then` replaces the
// earlier action.
// Hints: npm run hint -- 9 become-leader
export const becomeLeader = refine(chapter8.becomeLeader, {
  then(me, event, act) {
    const entry = { term: me.currentTerm, command: noOp };
    startLeading(me);
    me.heardFrom = [];
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    // for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
    act.restartElectionTimer();

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('become-leader');
  },
});

// Keeps the earlier conditions: is the leader. `then` replaces the earlier action.
// Hints: npm run hint -- 9 send-heartbeats
export const sendHeartbeats = refine(chapter4.sendHeartbeats, {
  paper: '§5.2, §5.3, Fig. 2 Leaders 1 and 3, thesis §6.4',
  says: 'The leader starts a new round: a heartbeat to everyone, with any entries that they have not acknowledged yet.',
  then(me, timeout, act) {
    // for (const peer of me.peers) sendEntries(me, peer, act);
    // act.restartHeartbeatTimer();

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('send-heartbeats');
  },
});

// Hints: npm run hint -- 9 answer-again
export const answerAgain = rule({
  name: 'answer-again',
  paper: '§8, thesis §6.3',
  says: 'If a command was executed before, answer at once with the same result.',
  on: 'ClientRequest',
  when: {
    'the command was executed before': (me, request) => todo('answer-again'),
  },
  then(me, request, act) {
    todo('answer-again');
  },
  last: true,
});

/**
 * A confirmed round gives the leader a lease for this many heartbeat intervals. That is shorter than the shortest election
 * timeout, even if the clock of a follower runs almost 50% faster than the leader's.
 */
export const leaseRounds = 2;

/** True while no other node can have been elected, if all clocks run at about the same speed. */
export const holdsLease = (me: Readonly<ClientsState>): boolean => todo('read-by-lease');

/** True once a leader knows everything that was committed before its term (§5.4.2, §8). */
export const knowsCommitted = (me: Readonly<ClientsState>): boolean => todo('read-by-lease');

// Hints: npm run hint -- 9 read-by-lease
export const readByLease = rule({
  name: 'read-by-lease',
  paper: 'thesis §6.4.1',
  says: 'If a majority has replied recently, the leader may answer a read at once, because nobody else can lead yet.',
  on: 'ClientRequest',
  when: {
    'the client allows a read by lease': (me, request) => todo('read-by-lease'),
    'the leader holds a lease': (me) => todo('read-by-lease'),
    'an entry of its own term is committed': (me) => todo('read-by-lease'),
  },
  then(me, request, act) {
    todo('read-by-lease');
  },
  last: true,
});

// Hints: npm run hint -- 9 read-alone
export const readAlone = rule({
  name: 'read-alone',
  paper: 'thesis §6.4',
  says: 'A leader that is a majority by itself has nobody to wait for, and answers a read at once.',
  on: 'ClientRequest',
  when: {
    'the client allows a read without the log': (me, request) => todo('read-alone'),
    'is the only voter, and leads': (me) => todo('read-alone'),
  },
  then(me, request, act) {
    todo('read-alone');
  },
  last: true,
});

// Hints: npm run hint -- 9 read-by-index
export const readByIndex = rule({
  name: 'read-by-index',
  paper: '§8, thesis §6.4',
  says: 'Do not add a read to the log. Instead, start a round of messages to check that you still lead.',
  on: 'ClientRequest',
  when: {
    'the client allows a read without the log': (me, request) => todo('read-by-index'),
    'is the leader': (me) => todo('read-by-index'),
  },
  then(me, request, act) {
    todo('read-by-index');
  },
  last: true,
});

// Keeps the earlier conditions: is the leader. `then` replaces the earlier action.
// Hints: npm run hint -- 9 append-command
export const appendCommand = refine(chapter8.appendCommand, {
  says: "The leader appends a command with the client's name and a sequence number, and sends the entry. Other nodes tell clients who leads.",
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendEntries(me, peer, act);

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('append-command');
  },
  otherwise(me, request, act) {
    // act.answer(request.command, false, me.leaderId);

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('append-command');
  },
});

// Reject entries if the log has no entry with prevLogTerm at prevLogIndex, and say what it has
// there.
// Keeps the earlier conditions: the log has no such entry. `then` replaces the earlier action.
// Hints: npm run hint -- 9 check-consistency
export const checkConsistency = refine(chapter5.checkConsistency, {
  then(me, append, act) {
    // act.reply({ ...replyTo(me, append, false), ...hintFor(me, append) });

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('check-consistency');
  },
});

// `then` replaces the earlier action.
// Hints: npm run hint -- 9 acknowledge
export const acknowledge = refine(chapter5.acknowledge, {
  says: 'Tell the leader how far the logs match, and which round this reply is for.',
  then(me, append, act) {
    // act.reply(Object.assign(replyTo(me, append, true), noHint));

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('acknowledge');
  },
});

// Keeps the earlier conditions: the reply acknowledges some entries; the leader knew that the
// follower has them. The earlier action stays.
// Hints: npm run hint -- 9 skip-old-acknowledgment
export const skipOldAcknowledgment = refine(chapter5.skipOldAcknowledgment, {
  says: 'If a follower acknowledges entries a second time, the leader does nothing, unless that is its first reply to a round.',
  when: {
    'the follower has replied to this round before': (me, reply) => todo('skip-old-acknowledgment'),
  },
});

// Hints: npm run hint -- 9 note-round
export const noteRound = rule({
  name: 'note-round',
  paper: 'thesis §6.4',
  says: 'The leader notes the latest round that each follower has replied to, even if it rejected the entries.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me) => todo('note-round'),
    'the reply is from the current term': (me, reply) => todo('note-round'),
    'the reply is for a later round than before': (me, reply) => todo('note-round'),
  },
  then(me, reply) {
    todo('note-round');
  },
});

// As long as a follower lacks entries, the leader sends more after each of its replies.
// Keeps the earlier conditions: the follower lacks entries. `then` replaces the earlier action.
// Hints: npm run hint -- 9 catch-up
export const catchUp = refine(chapter5.catchUp, {
  then(me, reply, act) {
    sendEntries(me, reply.from, act);

    // The same code works with this chapter's functions. See what they do, and delete the next line.
    todo('catch-up');
  },
});

/**
 * Executes a command from the log, unless it was executed before. Returns the result for the client, or undefined if the client
 * has already moved on to a later command.
 */
export function executeOnce(me: ClientsState, command: ClientCommand): CommandResult | undefined {
  todo('apply-committed');
}

// Keeps the earlier conditions: an entry is committed and not applied. `then` replaces the earlier
// action.
// Hints: npm run hint -- 9 apply-committed
export const applyCommitted = refine(chapter4.applyCommitted, {
  paper: '§5.3, §8, Fig. 2 All Servers 1, Leaders 2, thesis §6.3',
  says: 'Apply committed entries in order, but execute each command of a client only once. The leader answers.',
  then(me, event, act) {
    // do {
    //   me.lastApplied += 1;
    //   const { term, command } = me.log.entryAt(me.lastApplied) ?? noEntry;
    //   me.machine = applyCommand(me.machine, command);
    //   act.apply(me.lastApplied, command);
    //   const waiting = me.role === 'leader' && term === me.currentTerm && command !== noOp;
    //   if (waiting) act.answer(command, true, me.id);
    // } while (me.lastApplied < me.commitIndex);

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('apply-committed');
  },
});

// Hints: npm run hint -- 9 answer-reads
export const answerReads = rule({
  name: 'answer-reads',
  paper: 'thesis §6.4',
  says: 'Answer a read once a majority has replied to a round that started after the read arrived.',
  on: 'any event',
  when: {
    'a majority has replied since the oldest read arrived': (me) => todo('answer-reads'),
  },
  then(me, event, act) {
    todo('answer-reads');
  },
});

export const clients = nodeFromRules<Clients>({
  init: (id, peers, saved) => ({
    ...chapter8.persistence.init(id, peers, saved),
    // The node may have heard from a leader just before it crashed, and that leader may still have a lease.
    hearsLeader: saved !== undefined,
    sessions: {},
    round: 0,
    roundAnswered: {},
    waitingReads: [],
  }),
  rules: [
    chapter8.adoptNewerTerm,
    refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    chapter8.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    cancelReads,
    grantVote,
    chapter3.countVote,
    becomeLeader,
    sendHeartbeats,
    answerAgain,
    readByLease,
    readAlone,
    readByIndex,
    appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    checkConsistency,
    chapter8.truncateConflict,
    chapter8.appendEntries,
    acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    noteRound,
    chapter5.jumpBack,
    catchUp,
    chapter6.advanceCommitIndex,
    applyCommitted,
    answerReads,
  ],
});
