// Chapter 6: partitions. A leader counts copies only of entries from its own term, begins its term with such an entry (a no-op),
// and steps down when it no longer hears from a quorum (CheckQuorum).
//
// advanceCommitIndex decides a commit. Its final form, for a cluster whose members change, is in 11-membership/majorities.ts.

import { noOp } from '../../lib/node/key-value.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import { majorityIndex } from '../04-replication/committing.ts';
import * as chapter4 from '../04-replication/replication.ts';
import type { ReplicationState } from '../04-replication/state.ts';
import { sendEntries, startLeading, stopLeading } from '../04-replication/state.ts';
import type { ConflictBackoff } from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';

export interface PartitionsState extends ReplicationState {
  /** On a leader: the followers that have replied since it last checked for a quorum, in alphabetical order. */
  heardFrom: readonly NodeId[];
}

export interface Partitions {
  state: PartitionsState;
  messages: ConflictBackoff['messages'];
}

const { rule, refine } = rulesFor<Partitions>();

export const adoptNewerTerm = refine(chapter4.adoptNewerTerm, {
  also(me) {
    me.heardFrom = [];
  },
});

export const becomeLeader = refine(chapter4.becomeLeader, {
  says: 'A candidate with votes from a majority becomes leader and starts its term with a no-op.',
  paper: '§5.2, §5.3, §8, Fig. 2 Candidates 2, Leaders 1',
  then(me, event, act) {
    startLeading(me);
    me.heardFrom = [];
    // Entries from older terms are committed only along with one from this term, so don't wait for a client to send one.
    me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
    act.restartElectionTimer();
  },
});

export const countAcknowledgment = refine(chapter4.countAcknowledgment, {
  when: {
    // A leader that steps down for lack of a quorum stays in its term, so checking the reply's term is no longer enough.
    'is the leader': (me) => me.role === 'leader',
  },
});

export const advanceCommitIndex = rule({
  name: 'advance-commit-index',
  paper: '§5.3, §5.4.2, Fig. 2 Leaders 4',
  says: 'Once a majority has stored an entry from the current term, the leader commits it and all entries before it.',
  replaces: chapter4.advanceCommitIndex,
  on: 'any event',
  when: {
    'a majority has stored an uncommitted entry from the current term': (me) =>
      majorityIndex(me) > me.commitIndex && me.log.termAt(majorityIndex(me)) === me.currentTerm,
  },
  then(me) {
    // Invariant (Leader Completeness): the leader of every later term has this entry and all before it. Quorums intersect,
    // so one of its voters has the entry. The entry is from this term, so by the election restriction, the winner's log has
    // it, too, or ends in a later term. By induction, the leader of that term had the entry, and passed it on (§5.4.3). All
    // this assumes that no node loses its state in a restart (chapter 8).
    me.commitIndex = majorityIndex(me);
  },
});

export const noteContact = rule({
  name: 'note-contact',
  paper: 'thesis §6.2',
  says: 'The leader notes which followers reply.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the follower is not on the list yet': (me, reply) => !me.heardFrom.includes(reply.from),
  },
  then(me, reply) {
    me.heardFrom = [...me.heardFrom, reply.from].sort();
  },
});

export const stepDown = rule({
  name: 'step-down',
  paper: 'thesis §6.2',
  says: 'A leader that has not heard from a majority for an election timeout becomes a follower.',
  on: 'ElectionTimeout',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'has not heard from a majority': (me) => me.heardFrom.length + 1 < chapter3.majority(me),
  },
  then(me) {
    // The term stays, so the vote stays, too: a node gets a new vote only in a new term.
    me.role = 'follower';
    stopLeading(me);
  },
});

export const restartElectionTimer = rule({
  name: 'restart-election-timer',
  paper: 'thesis §6.2',
  says: 'After an election timeout, every node restarts its timer, and a leader starts counting replies again.',
  on: 'ElectionTimeout',
  then(me, timeout, act) {
    me.heardFrom = [];
    act.restartElectionTimer();
  },
});

export const partitions = nodeFromRules<Partitions>({
  init: (id, peers) => ({ ...chapter4.replication.init(id, peers), heardFrom: [] }),
  rules: [
    adoptNewerTerm,
    chapter5.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter4.startElection,
    chapter4.requestVotes,
    stepDown,
    restartElectionTimer,
    chapter4.grantVote,
    chapter3.countVote,
    becomeLeader,
    chapter4.sendHeartbeats,
    chapter4.appendCommand,
    chapter4.followLeader,
    chapter5.checkConsistency,
    chapter5.truncateConflict,
    chapter4.appendEntries,
    chapter5.acknowledge,
    chapter4.learnCommitIndex,
    noteContact,
    chapter5.skipOldAcknowledgment,
    countAcknowledgment,
    chapter5.jumpBack,
    chapter5.catchUp,
    advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});
