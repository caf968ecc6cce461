// Other correct ways to go back after a rejection: what the follower says, and what the leader does with it.

import type { ConflictBackoff } from '../../../chapters/05-conflict-backoff/conflict-backoff.ts';
import { replyTo } from '../../../chapters/04-replication/state.ts';
import * as chapter5 from '../../../chapters/05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../../../chapters/06-partitions/partitions.ts';
import type { Variant } from '../bug.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { inChapter5 } from '../in-chapter.ts';

type Me = Readonly<ConflictBackoff['state']>;

/** Chapter 5 with a follower that names another place to go back to, whatever the term there. */
const hinting = (indexFor: (me: Me, prevLogIndex: number) => number) =>
  inChapter5(chapter5.checkConsistency, {
    then(me, append, act) {
      const conflictIndex = indexFor(me, append.prevLogIndex);
      act.reply({ ...replyTo(me, append, false), conflictTerm: 0, conflictIndex });
    },
  });

const guide = 'https://thesquareplanet.com/blog/students-guide-to-raft/';

export const hints: readonly Variant[] = [
  {
    name: 'one-index-at-a-time',
    chapter: '05-conflict-backoff',
    allowed: 'The leader goes back one index at a time and ignores the hint.',
    origin: '§5.3, Fig. 2 Leaders 3',
    node: chapter5.oneByOne,
  },
  {
    name: 'one-index-at-a-time-in-partitions',
    chapter: '06-partitions',
    allowed: 'The same in chapter 6.',
    origin: '§5.3, Fig. 2 Leaders 3',
    node: replacing(chapter6.partitions, { ...chapter5.stepBack, name: 'jump-back' }),
  },
  {
    name: 'hint-is-the-last-index',
    allowed:
      'A follower only says where its log ends. Within the log, the leader goes back one index at a time.',
    origin: guide,
    ...hinting((me, prevLogIndex) => Math.min(me.log.lastIndex + 1, prevLogIndex)),
  },
  {
    name: 'hint-is-the-commit-index',
    allowed: 'A follower asks for everything after its commitIndex.',
    origin: 'https://github.com/databendlabs/openraft/pull/2076',
    ...hinting((me) => me.commitIndex + 1),
  },
  {
    name: 'binary-search',
    allowed: 'The leader goes back halfway to matchIndex.',
    origin: 'thesis §3.5 leaves the way back open',
    ...inChapter5(chapter5.jumpBack, {
      then(me, { from, prevLogIndex }) {
        const known = me.matchIndex[from] ?? 0;
        const nextIndex = known + Math.ceil((prevLogIndex - known) / 2);
        me.nextIndex = { ...me.nextIndex, [from]: nextIndex };
      },
    }),
  },
  {
    name: 'late-refusals-heeded',
    allowed: 'The leader also reacts to late rejections, but never goes back below matchIndex.',
    origin: 'https://github.com/etcd-io/raft, on probing',
    ...inChapter5(chapter5.jumpBack, {
      when: {
        'the reply is about the latest attempt': (me, reply) => reply.from in me.nextIndex,
      },
      then(me, { from, conflictIndex, prevLogIndex }) {
        const { [from]: before = 1 } = me.nextIndex;
        const lowest = (me.matchIndex[from] ?? 0) + 1;
        const nextIndex = Math.max(lowest, Math.min(before, conflictIndex, prevLogIndex));
        me.nextIndex = { ...me.nextIndex, [from]: nextIndex };
      },
    }),
  },
  {
    name: 'cut-while-refusing',
    allowed:
      'A follower that rejects a message deletes its conflicting entry at prevLogIndex right away.',
    origin: 'https://github.com/willemt/raft/commit/396f7b7',
    ...inChapter5(chapter5.checkConsistency, {
      then(me, append, act) {
        act.reply({ ...replyTo(me, append, false), ...chapter5.hintFor(me, append) });
        me.log = me.log.upTo(Math.max(me.commitIndex, append.prevLogIndex - 1));
      },
    }),
  },
];
