// Two nodes with a slip (a small mistake in one rule), for testing the grader. Each is a chapter's
// own node with one edit, and is unsafe only if a follower has a particular commitIndex.

import { replication } from '../../../../chapters/04-replication/replication.ts';
import { conflictBackoff } from '../../../../chapters/05-conflict-backoff/conflict-backoff.ts';

/**
 * The original rule stores the entries of any request that matches the log. This one skips them if
 * the request begins below commitIndex, although the follower still acknowledges them.
 */
export const guardsCommitted = {
  name: 'a follower that skips a request that begins with committed entries',
  chapter: '04-replication',
  node: replication.edited('append-entries', (rule) => ({
    ...rule,
    conditions: [
      ...rule.conditions,
      {
        name: 'no committed entry is overwritten',
        holds: (me, append) => append.prevLogIndex >= me.commitIndex,
      },
    ],
  })),
};

/**
 * The original rule only deletes the entries from a conflict on. This one then commits the rest of
 * the log, which the leader may not have committed.
 */
export const commitsWhatItKeeps = {
  name: 'a follower that commits all entries before a conflict',
  chapter: '05-conflict-backoff',
  node: conflictBackoff.edited('truncate-conflict', (rule) => ({
    ...rule,
    then(me, append, act) {
      rule.then(me, append, act);
      me.commitIndex = me.log.lastIndex;
    },
  })),
};
