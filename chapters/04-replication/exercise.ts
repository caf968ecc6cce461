// Chapter 4, Replication. Replace each todo with the simplest code that could work, and save. If
// the network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 4          checks each save, and has hints
//   npx raft-notebook watch 4 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from storing.ts,
// committing.ts, comparing.ts, known-leader.ts, and replication.ts, the solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { Log } from '../../lib/node/log.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { majority } from '../03-voting/voting.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as finished from './finished.ts';
import { lastIndexOf, replyTo } from './state.ts';
import type { Replication, ReplicationState } from './state.ts';

const { rule, refine } = rulesFor<Replication>();

// Indexes start at 1. A heartbeat is an AppendEntries without entries.
export const checkConsistency = rule({
  name: 'check-consistency',
  paper: '§5.3, Fig. 2 AppendEntries 2',
  says: "A follower rejects entries that don't fit onto its log.",
  on: 'AppendEntries',
  when: {
    "the entries don't fit": (me, append) => todo('check-consistency'),
  },
  then(me, append, act) {
    act.reply(replyTo(me, append, false));
  },
  last: true,
});

// A Log never changes, so assign the new one to me.log. By now, refuseConflict has rejected any
// message that has a different entry than the log at the same index.
export const appendEntries = rule({
  name: 'append-entries',
  paper: '§5.3, Fig. 2 AppendEntries 4',
  says: 'A follower stores the entries that it has accepted.',
  on: 'AppendEntries',
  when: {
    'there is something to store': (me, append) => todo('append-entries'),
  },
  then(me, append) {
    todo('append-entries');
  },
});

export const countAcknowledgment = rule({
  name: 'count-acknowledgment',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'The leader keeps track of what its followers store.',
  on: 'AppendEntriesReply',
  when: {
    'the reply counts': (me, reply) => todo('count-acknowledgment'),
  },
  then(me, reply) {
    me.matchIndex = { ...me.matchIndex, [reply.from]: reply.lastIndex };
    me.nextIndex = { ...me.nextIndex, [reply.from]: reply.lastIndex + 1 };
  },
});

/** On a leader: the highest index that a quorum is known to store. 0 on other nodes. */
export function majorityIndex(me: ReplicationState): number {
  todo('advance-commit-index');
}

export const advanceCommitIndex = rule({
  name: 'advance-commit-index',
  paper: '§5.3, Fig. 2 Leaders 4',
  says: 'The leader decides which entries are committed.',
  on: 'any event',
  when: {
    'a majority has stored an uncommitted entry': (me) => majorityIndex(me) > me.commitIndex,
  },
  then(me) {
    me.commitIndex = majorityIndex(me);
  },
});

export const learnCommitIndex = rule({
  name: 'learn-commit-index',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'A follower finds out from its leader which entries are committed.',
  on: 'AppendEntries',
  when: {
    'there is something to learn': (me, append) => todo('learn-commit-index'),
  },
  then(me, append) {
    todo('learn-commit-index');
  },
});

interface Candidate {
  /** The index of its last entry. */
  readonly lastLogIndex: number;
  /** The term of its last entry. */
  readonly lastLogTerm: number;
}

/** True if the log of a candidate is at least as up to date as this one (§5.4.1). */
export const isUpToDate = (candidate: Candidate, log: Log): boolean => todo('grant-vote');

export const grantVote = refine(chapter3.grantVote, {
  says: 'Besides all that it checks in chapter 3, a voter now compares logs.',
  when: {
    "the candidate's log is at least as up to date": (me, request) => isUpToDate(request, me.log),
  },
});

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
    finished.adoptNewerTerm,
    finished.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    finished.startElection,
    finished.requestVotes,
    grantVote,
    chapter3.countVote,
    finished.becomeLeader,
    finished.sendHeartbeats,
    finished.appendCommand,
    finished.followLeader,
    checkConsistency,
    finished.refuseConflict,
    appendEntries,
    finished.acknowledge,
    learnCommitIndex,
    countAcknowledgment,
    advanceCommitIndex,
    finished.applyCommitted,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   lastIndexOf(message): number
//       The index of the last entry in a message, or prevLogIndex if it has none.
//   majority(me): number
//       The size of a quorum: the fewest nodes that are a majority of the cluster.
//   me.log.append(entries: readonly Entry[]): Log
//       A new log with these entries at its end, each of them a { term, command }.
//   me.log.termAt(index: number): number | undefined
//       The term of the entry at an index, or undefined if there is none, but termAt(0) is 0 until
//       the log is compacted.
//   me.log.upTo(index: number): Log
//       A new log with the entries up to and including an index.
//   append.entries: readonly Entry[]
//       The entries to store, if any.
//   append.leaderCommit: number
//       The leader's commitIndex.
//   append.prevLogIndex: number
//       The index just before the entries.
//   append.prevLogTerm: number
//       The term of the leader's entry at prevLogIndex.
//   me.commitIndex: number
//       The index of the last entry that is known to be committed (Fig. 2).
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.log.lastIndex: number
//       The index of the last entry, or 0 if there has never been one.
//   me.log.lastTerm: number
//       The term of the last entry, or 0 if there has never been one.
//   me.log: Log
//       The entries that this node has stored.
//   me.matchIndex: Record<NodeId, number>
//       On a leader, for each peer: the index of the last entry that the peer is known to store.
//   me.peers: readonly NodeId[]
//       The nodes to which this node sends messages: all others in the cluster, in alphabetical
//       order.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   reply.from: NodeId
//       The node that sent this message.
//   reply.lastIndex: number
//       The index of the last entry in that message, or its prevLogIndex if it had none.
//   reply.success: boolean
//       True if the follower has accepted the entries.
//   reply.term: number
//       The current term of the sender.
