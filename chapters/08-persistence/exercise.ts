// Chapter 8, Persistence. Replace each todo with the simplest code that could work, and save. If
// the network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 8          checks each save, and has hints
//   npx raft-notebook watch 8 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from persistence.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { sendEntries } from '../04-replication/state.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import type { PreVote } from '../07-prevote/prevote.ts';
import * as finished from './finished.ts';

const { refine } = rulesFor<Persistence>();

/**
 * The state and the messages stay the same. But a node can now crash at any point, even in the middle of a rule, and it restarts
 * with only what it has written to its disk. Writes are slow, so it writes only what it must.
 */
export type Persistence = PreVote;

// The rule already has this code:
//   on: 'RequestVote',
//   when: {
//     'has not voted for another candidate this term': (me, request) =>
//       me.votedFor === null || me.votedFor === request.from,
//     "the candidate's log is at least as up to date": (me, request) => isUpToDate(request, me.log),
//   },
//   otherwise(me, request, act) {
//     act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: false });
//   },
// Your `then` replaces the earlier one.
export const grantVote = refine(chapter4.grantVote, {
  says: 'A node gives a candidate its vote.',
  then(me, request, act) {
    me.votedFor = request.from;
    act.restartElectionTimer();
    act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('grant-vote');
  },
});

// The rule already has this code:
//   on: 'any message',
//   when: {
//     'the message has a newer term': (me, message) => message.term > me.currentTerm,
//   },
//   then(me, message, act) {
//     if (me.role === 'leader') act.restartElectionTimer();
//     me.currentTerm = message.term;
//     me.role = 'follower';
//   },
//   also(me) {
//     me.votedFor = null;
//     me.votesGranted = [];
//   },
//   also(me) {
//     stopLeading(me);
//   },
//   also(me) {
//     me.heardFrom = [];
//   },
//   also(me) {
//     me.preVotesGranted = [];
//   },
// `also` runs after that, so write only what is new, if anything.
export const adoptNewerTerm = refine(chapter7.adoptNewerTerm, {
  says: 'A node that sees a newer term adopts it, becomes a follower, and may vote again.',
  also(me, message, act) {
    todo('adopt-newer-term');
  },
});

// The rule already has this code:
//   on: 'AppendEntries',
//   when: {
//     'there are entries beyond the end of the log': (me, append) =>
//       lastIndexOf(append) > me.log.lastIndex,
//   },
//   then(me, append) {
//     me.log = me.log.upTo(append.prevLogIndex).append(append.entries);
//   },
// `also` runs after that, so write only what is new, if anything.
export const appendEntries = refine(chapter4.appendEntries, {
  says: "A follower appends the leader's entries.",
  also(me, append, act) {
    todo('append-entries');
  },
});

// The rule already has this code:
//   on: 'AppendEntries',
//   when: {
//     'an entry conflicts with the log': (me, append) =>
//       me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined,
//   },
//   then(me, append) {
//     const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries);
//     me.log = me.log.upTo((conflict ?? append.prevLogIndex + 1) - 1);
//   },
// `also` runs after that, so write only what is new, if anything.
export const truncateConflict = refine(chapter5.truncateConflict, {
  says: "A follower gives up the entries that conflict with the leader's.",
  also(me, append, act) {
    todo('truncate-conflict');
  },
});

// The rule already has this code:
//   on: 'ClientRequest',
//   when: {
//     'is the leader': (me) => me.role === 'leader',
//   },
//   otherwise(me, request, act) {
//     act.answer(request.command, false, me.leaderId);
//   },
// Your `then` replaces the earlier one.
export const appendCommand = refine(chapter4.appendCommand, {
  says: "The leader appends a client's command to its log, and replicates it.",
  then(me, request, act) {
    me.log = me.log.append([{ term: me.currentTerm, command: request.command }]);
    for (const peer of me.peers) sendEntries(me, peer, act);

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('append-command');
  },
});

export const persistence = nodeFromRules<Persistence>({
  // What is not on the disk starts fresh after a crash.
  init: (id, peers, saved) => ({ ...chapter7.preVote.init(id, peers), ...saved }),
  rules: [
    adoptNewerTerm,
    chapter5.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter7.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    finished.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    grantVote,
    chapter3.countVote,
    finished.becomeLeader,
    chapter4.sendHeartbeats,
    appendCommand,
    chapter7.followLeader,
    chapter7.loseContact,
    chapter5.checkConsistency,
    truncateConflict,
    appendEntries,
    chapter5.acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    chapter5.skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    chapter5.jumpBack,
    chapter5.catchUp,
    chapter6.advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.persist(fields)
//       Writes { field: value } to the disk, and of the log only what changes: { log: { from,
//       entries } } writes those entries from an index on and keeps any later ones, and { log: {
//       upTo } } deletes what follows an index.
//   act.reply({ type: 'RequestVoteReply', term, voteGranted })
//       Sends a message back to the sender.
//   act.restartElectionTimer()
//       Starts the election timer from the beginning.
//   me.log.append(entries: readonly Entry[]): Log
//       A new log with these entries at its end, each of them a { term, command }.
//   sendEntries(me, peer: NodeId, act)
//       Sends a peer the entries from its nextIndex on.
//   append.entries: readonly Entry[]
//       The entries to store, if any.
//   append.prevLogIndex: number
//       The index just before the entries.
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.log.lastIndex: number
//       The index of the last entry, or 0 if there has never been one.
//   me.log: Log
//       The entries that this node has stored.
//   me.peers: readonly NodeId[]
//       The nodes to which this node sends messages: all others in the cluster, in alphabetical
//       order.
//   me.votedFor: NodeId | null
//       The candidate that has this node's vote, or null if none (Fig. 2).
//   request.command: string
//       What the state machine is to do, such as `x=1`.
//   request.from: NodeId
//       The node that sent this message.
