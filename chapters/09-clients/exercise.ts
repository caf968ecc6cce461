// Chapter 9, Clients. Replace each todo with the simplest code that could work, and save. If the
// network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 9          checks each save, and has hints
//   npx raft-notebook watch 9 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from clients.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import type { ClientCommand, CommandResult } from '../../lib/node/contract.ts';
import { execute, noOp } from '../../lib/node/key-value.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import * as finished from './finished.ts';
import { confirmedRound, noEntry, startRound, whose } from './state.ts';
import type { Clients, ClientsState } from './state.ts';

const { rule, refine } = rulesFor<Clients>();

/** Gives a command from the log to the state machine. Returns the answer for its client, or undefined to send none. */
export function executeOnce(me: ClientsState, command: ClientCommand): CommandResult | undefined {
  todo('apply-committed');
}

// In executeOnce, update me.machine and the client's session, and return { ...whose(command),
// result }. Assign a new object to me.sessions. A command without a client has no session. A client
// that sends its next command is done with all earlier ones, so return undefined for those. Until
// then, it may still be waiting for an answer. The finished rule answer-again answers a request
// that has the number of its client's session.
export const applyCommitted = refine(chapter4.applyCommitted, {
  says: 'Every node applies the committed entries in order, and the leader answers.',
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

// A round is one AppendEntries to every peer, with a number that the replies repeat. Add { command,
// ...whose(request), readIndex, round } to the end of me.waitingReads. You choose the two numbers:
// the finished rule answer-reads answers once that index is applied, and a majority has replied to
// that round or a later one. A read that this rule does not take is handled like a write.
export const readByIndex = rule({
  name: 'read-by-index',
  paper: '§8, thesis §6.4',
  says: 'The leader takes a read without adding it to the log.',
  on: 'ClientRequest',
  when: {
    'the client allows a read without the log': (me, request) => request.read !== undefined,
    'is the leader': (me) => me.role === 'leader',
    'can take the read': (me, request) => todo('read-by-index'),
  },
  then(me, request, act) {
    todo('read-by-index');
  },
  last: true,
});

export const noteRound = rule({
  name: 'note-round',
  paper: 'thesis §6.4',
  says: 'The leader notes the latest round that each follower has replied to.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply counts': (me, reply) => todo('note-round'),
    'the reply is for a later round than before': (me, reply) =>
      reply.round > (me.roundAnswered[reply.from] ?? 0),
  },
  then(me, reply) {
    me.roundAnswered = { ...me.roundAnswered, [reply.from]: reply.round };
  },
});

/**
 * A confirmed round gives the leader a lease for this many heartbeat intervals. That is shorter than the shortest election
 * timeout, even if the clock of a follower runs almost 50% faster than the leader's.
 */
export const leaseRounds = 2;

/** True while no other node can have been elected, if all clocks run at about the same speed. */
export const holdsLease = (me: Readonly<ClientsState>): boolean =>
  confirmedRound(me) > 0 && me.round - confirmedRound(me) < leaseRounds;

export const readByLease = rule({
  name: 'read-by-lease',
  paper: 'thesis §6.4.1',
  says: 'A leader with a lease answers a read at once.',
  on: 'ClientRequest',
  when: {
    'the client allows a read by lease': (me, request) => request.read === 'lease',
    'may answer at once': (me, request) => todo('read-by-lease'),
  },
  then(me, request, act) {
    const { result } = execute(me.machine, request.command);
    act.answer(request.command, true, me.id, { ...whose(request), result });
  },
  last: true,
});

// The rule already has this code:
//   on: 'RequestVote',
//   when: {
//     'has not voted for another candidate this term': (me, request) =>
//       me.votedFor === null || me.votedFor === request.from,
//     "the candidate's log is at least as up to date": (me, request) => isUpToDate(request, me.log),
//   },
//   then(me, request, act) {
//     me.votedFor = request.from;
//     act.persist({ votedFor: me.votedFor });
//     act.restartElectionTimer();
//     act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });
//   },
//   otherwise(me, request, act) {
//     act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: false });
//   },
export const grantVote = refine(chapter8.grantVote, {
  says: 'A node answers a candidate, in a cluster whose leaders use leases.',
  when: {
    'is free to vote': (me) => todo('grant-vote'),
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
    finished.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    chapter8.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    finished.cancelReads,
    grantVote,
    chapter3.countVote,
    finished.becomeLeader,
    finished.sendHeartbeats,
    finished.answerAgain,
    readByLease,
    finished.readAlone,
    readByIndex,
    finished.appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    finished.checkConsistency,
    chapter8.truncateConflict,
    chapter8.appendEntries,
    finished.acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    finished.skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    noteRound,
    chapter5.jumpBack,
    finished.catchUp,
    chapter6.advanceCommitIndex,
    applyCommitted,
    finished.answerReads,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   confirmedRound(me): number
//       The latest round that a majority has replied to, the leader itself included. 0 if there is
//       none.
//   execute(store, command: string): { store, result }
//       Executes a command, and returns the new store and what the client is told.
//   me.log.termAt(index: number): number | undefined
//       The term of the entry at an index, or undefined if there is none, but termAt(0) is 0 until
//       the log is compacted.
//   startRound(me, act)
//       Starts a new round: adds 1 to me.round, and sends every peer an AppendEntries with that
//       number.
//   whose({ command, client?, sequence?, read? }): { client?, sequence? }
//       The client and the sequence number of a command, for its entry in the log and for the
//       answer.
//   command.client: string | undefined
//       The name of the client, if it has a session.
//   command.command: string
//       What the state machine is to do, such as `x=1`.
//   command.sequence: number | undefined
//       The client numbers its commands from 1.
//   me.commitIndex: number
//       The index of the last entry that is known to be committed (Fig. 2).
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.hearsLeader: boolean
//       True from a leader's message until the contact timer runs out; from chapter 9 on, also
//       after a restart; false on a leader.
//   me.machine: Readonly<Record<string, string>>
//       The state machine after lastApplied.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   me.round: number
//       On a leader: the number of the latest round that it has started; each heartbeat starts one.
//   me.roundAnswered: Readonly<Record<NodeId, number>>
//       On a leader: the latest round that each follower has replied to.
//   me.sessions: Readonly<Record<string, { sequence, result }>>
//       The latest command of each client.
//   me.waitingReads: readonly { readIndex, round, command, client?, sequence?, read? }[]
//       On a leader: the reads that wait for an answer, oldest first.
//   reply.from: NodeId
//       The node that sent this message.
//   reply.round: number
//       The round of the message that this is a reply to.
//   reply.term: number
//       The current term of the sender.
//   request.client: string | undefined
//       The name of the client, if it has a session.
//   request.command: string
//       What the state machine is to do, such as `x=1`.
//   request.read: 'index' | 'lease' | undefined
//       How a read may be answered without an entry in the log (thesis §6.4).
//   request.sequence: number | undefined
//       The client numbers its commands from 1.
