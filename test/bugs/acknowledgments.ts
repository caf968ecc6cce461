// Mistakes about nextIndex and matchIndex, which say what a leader knows about its followers.

import type { Partitions } from '../../chapters/06-partitions/partitions.ts';
import { majorityIndex } from '../../chapters/04-replication/committing.ts';
import { sendEntries, startLeading } from '../../chapters/04-replication/state.ts';
import * as chapter5 from '../../chapters/05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import { noOp } from '../../lib/node/key-value.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { replacing } from '../../lib/rules/node.ts';
import { inChapter5, inChapter6 } from './in-chapter.ts';
import { goBack, pipelining } from './variants/sending.ts';

const { refine } = rulesFor<Partitions>();

const guide = 'https://thesquareplanet.com/blog/students-guide-to-raft/';

export const acknowledgments: readonly Bug[] = [
  {
    name: 'refusal-sets-match-index',
    chapter: '06-partitions',
    wrong: 'The hint in a rejection is used as matchIndex.',
    origin: 'https://github.com/microsoft/CCF/issues/5325',
    damages: ['jump-back'],
    node: replacing(
      pipelining,
      refine(goBack, {
        also(me, { from, conflictIndex }) {
          me.matchIndex = { ...me.matchIndex, [from]: Math.max(0, conflictIndex - 1) };
        },
      }),
    ),
  },
  {
    name: 'match-index-sorted-in-place',
    wrong:
      'The list of matchIndex is sorted in place to find the median, so the values end up with other peers.',
    origin: 'Array.prototype.sort of JavaScript sorts in place',
    ...inChapter6(chapter6.advanceCommitIndex, {
      when: {
        'a majority has stored an uncommitted entry from the current term': (me) =>
          me.role === 'leader',
      },
      then(me) {
        const sorted = Object.values(me.matchIndex).sort((a, b) => b - a);
        me.matchIndex = Object.fromEntries(me.peers.map((peer, i) => [peer, sorted[i] ?? 0]));
        const index = majorityIndex(me);
        const own = me.log.termAt(index) === me.currentTerm;
        if (own && index > me.commitIndex) me.commitIndex = index;
      },
    }),
  },
  {
    name: 'match-index-starts-at-the-end',
    wrong: 'A new leader assumes that all followers store its whole log.',
    origin: `${guide}; Fig. 2 matchIndex: initialized to 0`,
    ...inChapter6(chapter6.becomeLeader, {
      then(me, event, act) {
        startLeading(me);
        me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex]));
        me.heardFrom = [];
        me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);
        for (const peer of me.peers) sendEntries(me, peer, act);
        act.restartHeartbeatTimer();
        act.restartElectionTimer();
      },
    }),
  },
  {
    name: 'next-index-below-one',
    wrong: 'Every rejection lowers nextIndex by one, even if it is a duplicate, and even below 1.',
    origin: 'https://github.com/willemt/raft/commit/f297457',
    ...inChapter5(chapter5.jumpBack, {
      when: {
        'the reply is about the latest attempt': (me, reply) => reply.from in me.nextIndex,
        'the logs are not known to match there': () => true,
      },
      then(me, { from }) {
        me.nextIndex = { ...me.nextIndex, [from]: (me.nextIndex[from] ?? 1) - 1 };
      },
    }),
  },
];
