// Other correct ways to commit and apply entries: when, how many at once, and who is told.

import { sendEntries, startLeading } from '../../../chapters/04-replication/state.ts';
import type { Partitions } from '../../../chapters/06-partitions/partitions.ts';
import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import * as chapter6 from '../../../chapters/06-partitions/partitions.ts';
import { noOp } from '../../../lib/node/key-value.ts';
import { nodeFromRules, replacing } from '../../../lib/rules/node.ts';
import type { Variant } from '../bug.ts';
import { inChapter5, inChapter6 } from '../in-chapter.ts';
import { applyNext, countingBy, isAwaited, stored } from '../parts.ts';

const { partitions } = chapter6;

export const committing: readonly Variant[] = [
  {
    name: 'entry-at-election',
    allowed: 'A new leader appends an entry of its own before there is a chapter that asks for it.',
    origin: '§8',
    ...inChapter5(chapter4.becomeLeader, {
      then(me, event, act) {
        startLeading(me);
        me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);
        for (const peer of me.peers) sendEntries(me, peer, act);
        act.restartHeartbeatTimer();
      },
    }),
  },
  {
    name: 'commit-told-at-once',
    allowed: 'The leader sends a new commitIndex at once, not with the next heartbeat.',
    origin: 'https://github.com/etcd-io/raft/issues/140',
    ...inChapter6(chapter6.advanceCommitIndex, {
      also(me, event, act) {
        for (const peer of me.peers) sendEntries(me, peer, act);
      },
    }),
  },
  {
    name: 'commit-one-by-one',
    allowed: 'commitIndex grows by at most one in each step.',
    origin: 'Fig. 2 Leaders 4',
    ...inChapter6(chapter6.advanceCommitIndex, {
      then(me) {
        me.commitIndex += 1;
      },
    }),
  },
  {
    name: 'commit-at-heartbeat',
    chapter: '06-partitions',
    allowed: 'The leader updates commitIndex only when it sends heartbeats.',
    origin: 'Fig. 2 Leaders 4',
    node: replacing(partitions, { ...chapter6.advanceCommitIndex, on: 'HeartbeatTimeout' }),
  },
  {
    name: 'half-of-an-even-number-commits',
    chapter: '06-partitions',
    allowed:
      'With an even number of nodes, half of them are enough to commit, because any majority overlaps with any half.',
    origin: 'Howard, Malkhi, Spiegelman: Flexible Paxos (2016)',
    node: countingBy((me) => stored(me)[Math.ceil((me.peers.length + 1) / 2) - 1]),
  },
  {
    name: 'applied-at-the-next-event',
    chapter: '06-partitions',
    allowed: 'Committed entries are applied when the next event arrives.',
    origin: 'Fig. 2 All Servers 1; https://thesquareplanet.com/blog/students-guide-to-raft/',
    node: nodeFromRules<Partitions>({
      init: partitions.init,
      rules: [
        chapter4.applyCommitted,
        ...partitions.rules.filter((each) => each !== chapter4.applyCommitted),
      ],
    }),
  },
  {
    name: 'applied-one-by-one',
    allowed: 'At most one entry is applied in each step.',
    origin: 'Fig. 2 All Servers 1',
    ...inChapter6(chapter4.applyCommitted, {
      then(me, event, act) {
        const entry = applyNext(me, act);
        if (isAwaited(me, entry)) act.answer(entry.command, true, me.id);
      },
    }),
  },
];
