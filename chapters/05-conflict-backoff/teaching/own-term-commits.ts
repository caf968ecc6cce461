// The node of chapter 5 still has a bug that chapter 6 fixes: its leader commits an entry of an
// older term by counting copies. The scripted runs that show how a log is repaired use these
// variants of the node instead. They commit as real Raft does, so that the bug shows only in the
// run of Figure 8.

import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import * as chapter4 from '../../04-replication/committing.ts';
import type { ConflictBackoff } from '../conflict-backoff.ts';
import { conflictBackoff, oneByOne } from '../conflict-backoff.ts';

const { refine } = rulesFor<ConflictBackoff>();

export const advanceCommitIndex = refine(chapter4.advanceCommitIndex, {
  paper: '§5.3, §5.4.2, Fig. 2 Leaders 4',
  says: 'As in real Raft and in chapter 6, the leader commits older entries only along with one from its own term.',
  when: {
    'that entry is from the current term': (me) =>
      me.log.termAt(chapter4.majorityIndex(me)) === me.currentTerm,
  },
});

/** The variants by name. After a rejection, `oneByOne` goes back by a single entry. */
export const ownTermCommits = {
  'own-term-commits': replacing(conflictBackoff, advanceCommitIndex),
  'one-by-one-with-own-term-commits': replacing(oneByOne, advanceCommitIndex),
};
