// Chapter 5, Conflict backoff. Replace each todo with the simplest code that could work, and save.
// If the network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 5          checks each save, and has hints
//   npx raft-notebook watch 5 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from
// conflict-backoff.ts, the solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { MessageOf } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { replyTo } from '../04-replication/state.ts';
import type { Replication, ReplicationState } from '../04-replication/state.ts';
import * as finished from './finished.ts';

export interface ConflictBackoff {
  state: ReplicationState;
  messages: Omit<Replication['messages'], 'AppendEntriesReply'> & {
    AppendEntriesReply: Replication['messages']['AppendEntriesReply'] & Hint;
  };
}

/** What a follower says about its log when it rejects entries. Both are 0 if it accepts them. */
export interface Hint {
  /** The term of its entry at prevLogIndex, or 0 if it has none there. */
  conflictTerm: number;
  /** Where the leader can try next, so that a repair takes one rejection per term, not per entry. */
  conflictIndex: number;
}

const { rule, refine } = rulesFor<ConflictBackoff>();

// The message has passed checkConsistency. Only delete here: the next rule appends. A Log never
// changes, so assign the new one to me.log.
export const truncateConflict = rule({
  name: 'truncate-conflict',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: "A follower makes room for the leader's entries.",
  on: 'AppendEntries',
  when: {
    'some of its entries have to go': (me, append) => todo('truncate-conflict'),
  },
  then(me, append) {
    todo('truncate-conflict');
  },
});

/** The hint with which a follower rejects entries. */
export function hintFor(
  me: Readonly<ReplicationState>,
  append: MessageOf<ConflictBackoff, 'AppendEntries'>,
): Hint {
  todo('check-consistency');
}

// The hint from hintFor should let the leader skip all that the follower lacks, or all of its
// entries of conflictTerm. Send the leader no further back than that, or it resends entries that
// the follower has.
export const checkConsistency = refine(chapter4.checkConsistency, {
  says: 'A follower that rejects entries helps the leader to find where their logs match.',
  then(me, append, act) {
    act.reply({ ...replyTo(me, append, false), ...hintFor(me, append) });
  },
});

type Me = Readonly<ReplicationState>;

type Reply = MessageOf<ConflictBackoff, 'AppendEntriesReply'>;

// Use the follower's hint to go back in one jump. This asks for more than the paper's jump past a
// whole term: if both logs have entries of conflictTerm, don't send the shared ones again.
export const jumpBack = rule({
  name: 'jump-back',
  paper: '§5.3, the optimization',
  says: 'After a rejection, the leader picks the next entry to send.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me: Me) => me.role === 'leader',
    'the reply is from the current term': (me: Me, reply: Reply) => reply.term === me.currentTerm,
    'the entries were rejected': (me: Me, reply: Reply) => !reply.success,
    'the reply is about the latest attempt': (me: Me, reply: Reply) =>
      reply.prevLogIndex + 1 === me.nextIndex[reply.from],
    'the leader has to go back': (me, reply) => todo('jump-back'),
  },
  then(me, reply) {
    todo('jump-back');
  },
});

export const conflictBackoff = nodeFromRules<ConflictBackoff>({
  init: chapter4.replication.init,
  rules: [
    chapter4.adoptNewerTerm,
    finished.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter4.startElection,
    chapter4.requestVotes,
    chapter4.grantVote,
    chapter3.countVote,
    chapter4.becomeLeader,
    chapter4.sendHeartbeats,
    chapter4.appendCommand,
    chapter4.followLeader,
    checkConsistency,
    truncateConflict,
    chapter4.appendEntries,
    finished.acknowledge,
    chapter4.learnCommitIndex,
    finished.skipOldAcknowledgment,
    chapter4.countAcknowledgment,
    jumpBack,
    finished.catchUp,
    chapter4.advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   me.log.firstConflict(index: number, entries: readonly Entry[]): number | undefined
//       The first index at which this log has another term than the given entries, the first of
//       which belongs at `index`.
//   me.log.firstIndexOf(term: number): number
//       The first index with an entry of this term, or 0.
//   me.log.lastIndexOf(term: number): number
//       The last index of this term, or 0.
//   me.log.termAt(index: number): number | undefined
//       The term of the entry at an index, or undefined if there is none, but termAt(0) is 0 until
//       the log is compacted.
//   me.log.upTo(index: number): Log
//       A new log with the entries up to and including an index.
//   append.entries: readonly Entry[]
//       The entries to store, if any.
//   append.from: NodeId
//       The node that sent this message.
//   append.prevLogIndex: number
//       The index just before the entries.
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.log.lastIndex: number
//       The index of the last entry, or 0 if there has never been one.
//   me.log: Log
//       The entries that this node has stored.
//   me.matchIndex: Record<NodeId, number>
//       On a leader, for each peer: the index of the last entry that the peer is known to store.
//   me.nextIndex: Record<NodeId, number>
//       On a leader, for each peer: the index of the next entry to send.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   reply.from: NodeId
//       The node that sent this message.
//   reply.prevLogIndex: number
//       The prevLogIndex of the message that this is a reply to.
//   reply.success: boolean
//       True if the follower has accepted the entries.
//   reply.term: number
//       The current term of the sender.
