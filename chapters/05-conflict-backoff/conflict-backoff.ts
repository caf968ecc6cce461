// Chapter 5: conflict backoff. A follower truncates its log at the first conflict, and the leader lowers nextIndex until the
// logs match: one index at a time, or one term at a time with a hint.
//
// truncateConflict decides a truncation; chapter 8 only adds the write to disk. It needs a real conflict, so a stale RPC never
// deletes entries that the follower has acknowledged to the current leader. The commit rule is still unsafe (chapter 6).

import type { MessageOf } from '../../lib/rules/rule.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import type { Replication, ReplicationState } from '../04-replication/state.ts';
import { replyTo, sendEntries } from '../04-replication/state.ts';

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

/** What a reply that accepts entries has in place of a hint. */
const noHint: Hint = { conflictTerm: 0, conflictIndex: 0 };

const { rule, refine } = rulesFor<ConflictBackoff>();

export const refuseStaleLeader = refine(chapter4.refuseStaleLeader, {
  then(me, append, act) {
    act.reply({ ...replyTo(me, append, false), ...hintFor(me, append) });
  },
});

/** The hint with which a follower rejects entries. */
export function hintFor(
  me: Readonly<ReplicationState>,
  append: MessageOf<ConflictBackoff, 'AppendEntries'>,
): Hint {
  const conflictTerm = me.log.termAt(append.prevLogIndex) ?? 0;
  if (conflictTerm === 0) return { conflictTerm, conflictIndex: me.log.lastIndex + 1 };
  return { conflictTerm, conflictIndex: me.log.firstIndexOf(conflictTerm) };
}

export const checkConsistency = refine(chapter4.checkConsistency, {
  says: 'Reject entries if the log has no entry with prevLogTerm at prevLogIndex, and say what it has there.',
  then(me, append, act) {
    act.reply({ ...replyTo(me, append, false), ...hintFor(me, append) });
  },
});

export const truncateConflict = rule({
  name: 'truncate-conflict',
  paper: '§5.3, Fig. 2 AppendEntries 3',
  says: 'Delete any entry that conflicts with a new one, and everything after it.',
  on: 'AppendEntries',
  when: {
    'an entry conflicts with the log': (me, append) =>
      me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined,
  },
  then(me, append) {
    // By Log Matching, the leader has none of this log's entries from the first conflict on. So none of them was committed in
    // an earlier term (Leader Completeness, which needs the commit rule of chapter 6).
    const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries);
    me.log = me.log.upTo((conflict ?? append.prevLogIndex + 1) - 1);
  },
});

export const acknowledge = refine(chapter4.acknowledge, {
  then(me, append, act) {
    act.reply(Object.assign(replyTo(me, append, true), noHint));
  },
});

type Me = Readonly<ReplicationState>;
type Reply = MessageOf<ConflictBackoff, 'AppendEntriesReply'>;

/** The conditions under which a rejection makes the leader go back. */
const refusedInTime = {
  'is the leader': (me: Me) => me.role === 'leader',
  'the reply is from the current term': (me: Me, reply: Reply) => reply.term === me.currentTerm,
  'the entries were rejected': (me: Me, reply: Reply) => !reply.success,
  'the reply is about the latest attempt': (me: Me, reply: Reply) =>
    reply.prevLogIndex + 1 === me.nextIndex[reply.from],
  'the logs are not known to match there': (me: Me, reply: Reply) =>
    reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0),
};

export const stepBack = rule({
  name: 'step-back',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'When a follower rejects entries, the leader tries one index earlier.',
  on: 'AppendEntriesReply',
  when: refusedInTime,
  then(me, reply) {
    me.nextIndex = { ...me.nextIndex, [reply.from]: reply.prevLogIndex };
  },
});

export const jumpBack = rule({
  name: 'jump-back',
  paper: '§5.3, the optimization',
  says: 'When a follower rejects entries, the leader goes back past a whole term, or to the end of a shorter log.',
  on: 'AppendEntriesReply',
  when: refusedInTime,
  then(me, reply) {
    const { conflictTerm, conflictIndex, prevLogIndex, from } = reply;
    // If the leader has entries of conflictTerm, too, the logs can match up to the last of them.
    const lastOfTerm = conflictTerm === 0 ? 0 : me.log.lastIndexOf(conflictTerm);
    const target = lastOfTerm > 0 ? lastOfTerm + 1 : conflictIndex;
    // Go back by at least one index, but not before the first one.
    const nextIndex = Math.max(1, Math.min(target, prevLogIndex));
    me.nextIndex = { ...me.nextIndex, [from]: nextIndex };
  },
});

export const catchUp = rule({
  name: 'catch-up',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'As long as a follower lacks entries, the leader sends more after each of its replies.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the follower lacks entries': (me, reply) =>
      (me.nextIndex[reply.from] ?? Infinity) <= me.log.lastIndex,
    'it would not repeat a rejected attempt': (me, reply) =>
      reply.success || me.nextIndex[reply.from] !== reply.prevLogIndex + 1,
  },
  then(me, reply, act) {
    sendEntries(me, reply.from, act);
  },
});

export const skipOldAcknowledgment = rule({
  name: 'skip-old-acknowledgment',
  paper: '§5.3, §5.5',
  says: 'If a follower acknowledges entries a second time, the leader does nothing. It has sent the next ones already.',
  on: 'AppendEntriesReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply acknowledges some entries': (me, reply) =>
      reply.success && reply.lastIndex > reply.prevLogIndex,
    'the leader knew that the follower has them': (me, reply) =>
      reply.lastIndex <= (me.matchIndex[reply.from] ?? 0),
  },
  then() {
    // Stop here, so that catch-up sends nothing.
  },
  last: true,
});

export const conflictBackoff = nodeFromRules<ConflictBackoff>({
  init: chapter4.replication.init,
  rules: [
    chapter4.adoptNewerTerm,
    refuseStaleLeader,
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
    acknowledge,
    chapter4.learnCommitIndex,
    skipOldAcknowledgment,
    chapter4.countAcknowledgment,
    jumpBack,
    catchUp,
    chapter4.advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});

/** The same with the simpler rule of Figure 2, for comparison. */
export const oneByOne = nodeFromRules<ConflictBackoff>({
  init: chapter4.replication.init,
  rules: conflictBackoff.rules.map((each) => (each === jumpBack ? stepBack : each)),
});
