// Chapter 5, Conflict backoff: find the bug. The code below has one mistake, and the node's
// other rules are right. Do the exercise first, because this file shows a part of its solution.
//
//   npx raft-notebook watch 5 --bug       shows a run that fails, again each time you save
//
// To start over, delete this file and run: npm run generate -- exercises

import { replacing } from '../../lib/rules/node.ts';
import { conflictBackoff } from './conflict-backoff.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { MessageOf } from '../../lib/rules/rule.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { replyTo } from '../04-replication/state.ts';
import type { Replication, ReplicationState } from '../04-replication/state.ts';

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
    'an entry conflicts with the log': (me, append) => me.log.lastIndex > append.prevLogIndex,
  },
  then(me, append) {
    // By Log Matching, the leader has none of this log's entries from the first conflict on. So none of them was committed in
    // an earlier term (Leader Completeness, which needs the commit rule of chapter 6).
    const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries);
    me.log = me.log.upTo((conflict ?? append.prevLogIndex + 1) - 1);
  },
});

export default replacing(conflictBackoff, checkConsistency, truncateConflict);
