// Chapter 9: clients. Sessions deduplicate commands, so a retry is not executed again. Reads can bypass the log and stay
// linearizable if the leader knows that it still leads: from a round of heartbeats (ReadIndex), or from a lease.

import { execute, noOp } from '../../lib/node/key-value.ts';
import type { ClientCommand, CommandResult } from '../../lib/node/contract.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { startLeading } from '../04-replication/state.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import type { Clients, ClientsState } from './state.ts';
import { confirmedRound, noEntry, replyTo, sendEntries, startRound, whose } from './state.ts';

const { rule, refine } = rulesFor<Clients>();

export const refuseStaleLeader = refine(chapter5.refuseStaleLeader, {
  then(me, append, act) {
    act.reply(replyTo(me, append, false, chapter5.hintFor(me, append)));
  },
});

export const cancelReads = rule({
  name: 'cancel-reads',
  paper: 'thesis §6.2, §6.4.1',
  says: 'A node that no longer leads turns away waiting reads and forgets its rounds.',
  on: 'any event',
  when: {
    'is no longer the leader': (me) => me.role !== 'leader' && me.round > 0,
  },
  then(me, event, act) {
    for (const read of me.waitingReads) act.answer(read.command, false, me.leaderId, whose(read));
    me.waitingReads = [];
    me.round = 0;
    me.roundAnswered = {};
  },
});

export const grantVote = refine(chapter8.grantVote, {
  paper: '§5.2, §5.4.1, Fig. 2 RequestVote 2, Persistent state, thesis §4.2.3, §6.4.1',
  says: 'Vote for the first candidate whose log is up to date, unless you have heard from a leader recently.',
  when: {
    'does not hear from a leader': (me) => !me.hearsLeader,
  },
});

export const becomeLeader = refine(chapter8.becomeLeader, {
  then(me, event, act) {
    const entry = { term: me.currentTerm, command: noOp };
    startLeading(me);
    me.heardFrom = [];
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    startRound(me, act);
    act.restartElectionTimer();
  },
});

export const sendHeartbeats = refine(chapter4.sendHeartbeats, {
  paper: '§5.2, §5.3, Fig. 2 Leaders 1 and 3, thesis §6.4',
  says: 'The leader starts a new round: a heartbeat to everyone, with any entries that they have not acknowledged yet.',
  then(me, timeout, act) {
    startRound(me, act);
  },
});

export const answerAgain = rule({
  name: 'answer-again',
  paper: '§8, thesis §6.3',
  says: 'If a command was executed before, answer at once with the same result.',
  on: 'ClientRequest',
  when: {
    'the command was executed before': (me, { client, sequence }) =>
      client !== undefined && sequence !== undefined && me.sessions[client]?.sequence === sequence,
  },
  then(me, request, act) {
    const result = me.sessions[request.client ?? '']?.result ?? null;
    act.answer(request.command, true, me.leaderId, { ...whose(request), result });
  },
  last: true,
});

/**
 * A confirmed round gives the leader a lease for this many heartbeat intervals. That is shorter than the shortest election
 * timeout, even if the clock of a follower runs almost 50% faster than the leader's.
 */
export const leaseRounds = 2;

/** True while no other node can have been elected, if all clocks run at about the same speed. */
export const holdsLease = (me: Readonly<ClientsState>): boolean =>
  confirmedRound(me) > 0 && me.round - confirmedRound(me) < leaseRounds;

/** True once a leader knows everything that was committed before its term (§5.4.2, §8). */
export const knowsCommitted = (me: Readonly<ClientsState>): boolean =>
  me.log.termAt(me.commitIndex) === me.currentTerm;

export const readByLease = rule({
  name: 'read-by-lease',
  paper: 'thesis §6.4.1',
  says: 'If a majority has replied to heartbeats that were sent recently, the leader may answer a read at once, because nobody else can lead yet.',
  on: 'ClientRequest',
  when: {
    'the client allows a read by lease': (me, request) => request.read === 'lease',
    'the leader holds a lease': (me) => holdsLease(me),
    'an entry of its own term is committed': (me) => knowsCommitted(me),
  },
  then(me, request, act) {
    // Every quorum has a node that refuses to vote until the lease is over (grant-vote), so no newer leader exists. If clocks
    // drift further than leaseRounds allows for, this read can be stale.
    const { result } = execute(me.machine, request.command);
    act.answer(request.command, true, me.id, { ...whose(request), result });
  },
  last: true,
});

export const readAlone = rule({
  name: 'read-alone',
  paper: 'thesis §6.4',
  says: 'A leader that is a majority by itself has nobody to wait for, and answers a read at once.',
  on: 'ClientRequest',
  when: {
    'the client allows a read without the log': (me, request) => request.read !== undefined,
    'is the only voter, and leads': (me) => me.role === 'leader' && me.peers.length === 0,
  },
  then(me, request, act) {
    const { result } = execute(me.machine, request.command);
    act.answer(request.command, true, me.id, { ...whose(request), result });
  },
  last: true,
});

export const readByIndex = rule({
  name: 'read-by-index',
  paper: '§8, thesis §6.4',
  says: 'Do not add a read to the log. Instead, start a round of messages to check that you still lead.',
  on: 'ClientRequest',
  when: {
    'the client allows a read without the log': (me, request) => request.read !== undefined,
    'is the leader': (me) => me.role === 'leader',
    'an entry of its own term is committed': (me) => knowsCommitted(me),
  },
  then(me, request, act) {
    // ReadIndex: this leader has committed an entry of its own term, so commitIndex covers all commits of earlier terms. Only a
    // newer leader could have committed more, and the new round is there to rule that out.
    startRound(me, act);
    const { command } = request;
    const read = { command, ...whose(request), readIndex: me.commitIndex, round: me.round };
    me.waitingReads = [...me.waitingReads, read];
  },
  last: true,
});

export const appendCommand = refine(chapter8.appendCommand, {
  says: "The leader appends a command with the client's name and a sequence number, and sends the entry. Other nodes tell clients who leads.",
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendEntries(me, peer, act);
  },
  otherwise(me, request, act) {
    act.answer(request.command, false, me.leaderId, whose(request));
  },
});

export const checkConsistency = refine(chapter5.checkConsistency, {
  then(me, append, act) {
    act.reply(replyTo(me, append, false, chapter5.hintFor(me, append)));
  },
});

export const acknowledge = refine(chapter5.acknowledge, {
  says: 'Tell the leader how far the logs match, and which round this reply is for.',
  then(me, append, act) {
    act.reply(replyTo(me, append, true));
  },
});

export const skipOldAcknowledgment = refine(chapter5.skipOldAcknowledgment, {
  says: 'The leader ignores a repeated acknowledgment, unless the follower is replying to a newer round than before.',
  when: {
    'the follower has replied to this round before': (me, reply) =>
      reply.round <= (me.roundAnswered[reply.from] ?? 0),
  },
});

export const noteRound = rule({
  name: 'note-round',
  paper: 'thesis §6.4',
  says: 'The leader notes the latest round that each follower has replied to, even if it rejected the entries.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the reply is for a later round than before': (me, reply) =>
      reply.round > (me.roundAnswered[reply.from] ?? 0),
  },
  then(me, reply) {
    me.roundAnswered = { ...me.roundAnswered, [reply.from]: reply.round };
  },
});

export const catchUp = refine(chapter5.catchUp, {
  then(me, reply, act) {
    sendEntries(me, reply.from, act);
  },
});

/** Gives a command from the log to the state machine. Returns the answer for its client, or undefined to send none. */
export function executeOnce(me: ClientsState, command: ClientCommand): CommandResult | undefined {
  const { client, sequence = 0 } = command;
  const session = client === undefined ? undefined : me.sessions[client];
  if (session && session.sequence > sequence) return undefined;
  if (session?.sequence === sequence) return { ...whose(command), result: session.result };
  const { store, result } = execute(me.machine, command.command);
  me.machine = store;
  if (client !== undefined) me.sessions = { ...me.sessions, [client]: { sequence, result } };
  return { ...whose(command), ...(client !== undefined && { result }) };
}

export const applyCommitted = refine(chapter4.applyCommitted, {
  paper: '§5.3, §8, Fig. 2 All Servers 1, Leaders 2, thesis §6.3',
  says: 'Apply committed entries in order, but execute each command of a client only once. The leader answers.',
  then(me, event, act) {
    do {
      me.lastApplied += 1;
      const entry = me.log.entryAt(me.lastApplied) ?? noEntry;
      const result = executeOnce(me, entry);
      act.apply(me.lastApplied, entry.command);
      const clientWaits =
        me.role === 'leader' && entry.term === me.currentTerm && entry.command !== noOp;
      if (clientWaits && result) act.answer(entry.command, true, me.id, result);
    } while (me.lastApplied < me.commitIndex);
  },
});

/** True if the oldest waiting read can be answered. */
const mayAnswer = (me: Readonly<ClientsState>): boolean => {
  const [oldest] = me.waitingReads;
  return (
    oldest !== undefined && oldest.round <= confirmedRound(me) && oldest.readIndex <= me.lastApplied
  );
};

export const answerReads = rule({
  name: 'answer-reads',
  paper: 'thesis §6.4',
  says: 'Answer a read once its readIndex is applied, and a majority has replied to a round that started after the read arrived.',
  on: 'any event',
  when: {
    'a majority has replied since the oldest read arrived': (me) => mayAnswer(me),
  },
  then(me, event, act) {
    // A quorum was still in this term after the read arrived, so no newer leader existed when it arrived. The state machine
    // has reached readIndex, so the result reflects every write that finished before the read began: it is linearizable.
    do {
      const [read, ...others] = me.waitingReads;
      me.waitingReads = others;
      if (!read) return;
      const { result } = execute(me.machine, read.command);
      act.answer(read.command, true, me.id, { ...whose(read), result });
    } while (mayAnswer(me));
  },
});

export const clients = nodeFromRules<Clients>({
  init: (id, peers, saved) => ({
    ...chapter8.persistence.init(id, peers, saved),
    // The node may have heard from a leader just before it crashed.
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
