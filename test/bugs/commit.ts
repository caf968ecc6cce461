// Mistakes about commitIndex and lastApplied: counting wrongly, trusting leaderCommit too far, and skipping entries.

import { majority } from '../../chapters/03-voting/voting.ts';
import type { ReplicationState } from '../../chapters/04-replication/state.ts';
import { lastIndexOf, sendEntries, startLeading } from '../../chapters/04-replication/state.ts';
import * as chapter4 from '../../chapters/04-replication/replication.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import { applyCommand } from '../../lib/node/key-value.ts';
import type { Bug } from './bug.ts';
import { replacing } from '../../lib/rules/node.ts';
import { inChapter4, inChapter5, inChapter6 } from './in-chapter.ts';
import { applyNext, countingBy, isAwaited, stored, storedByFollowers } from './parts.ts';

const { partitions } = chapter6;
const guide = 'https://thesquareplanet.com/blog/students-guide-to-raft/';

/** What a majority stores if the indexes are compared as text. */
const medianOfTexts = (me: Readonly<ReplicationState>): number =>
  me.role === 'leader' ? (stored(me).sort().reverse()[majority(me) - 1] ?? 0) : 0;

export const commit: readonly Bug[] = [
  {
    name: 'no-entry-at-election',
    wrong:
      'A new leader appends no entry of its own, so older ones stay uncommitted until a client sends a command.',
    origin: '§5.4.2, §8; https://github.com/canonical/raft/issues/336',
    ...inChapter6(chapter6.becomeLeader, {
      then(me, event, act) {
        startLeading(me);
        me.heardFrom = [];
        for (const peer of me.peers) sendEntries(me, peer, act);
        act.restartHeartbeatTimer();
        act.restartElectionTimer();
      },
    }),
  },
  {
    name: 'old-term-committed-by-counting',
    chapter: '06-partitions',
    wrong: 'A leader commits an entry of an older term because a majority stores it.',
    origin:
      '§5.4.2, Fig. 8; https://github.com/logcabin/logcabin/issues/44, ' +
      'https://github.com/canonical/raft/issues/220, https://github.com/bakwc/PySyncObj/issues/169',
    damages: ['advance-commit-index'],
    node: replacing(partitions, chapter4.advanceCommitIndex),
  },
  {
    name: 'indexes-sorted-as-text',
    wrong: 'The indexes are sorted as text, so 10 comes before 9, and the median is wrong.',
    origin: 'Array.prototype.sort of JavaScript compares text',
    ...inChapter5(chapter4.advanceCommitIndex, {
      when: {
        'a majority has stored an uncommitted entry': (me) => medianOfTexts(me) > me.commitIndex,
      },
      then(me) {
        me.commitIndex = medianOfTexts(me);
      },
    }),
  },
  {
    name: 'own-log-not-counted',
    chapter: '06-partitions',
    wrong: 'A leader does not count itself among those that store an entry.',
    origin: 'https://github.com/ben-ng/gaggle/issues/15',
    damages: ['advance-commit-index'],
    node: countingBy((me) => storedByFollowers(me)[majority(me) - 1]),
  },
  {
    name: 'one-follower-commits',
    chapter: '06-partitions',
    wrong: 'An entry is committed as soon as any follower stores it.',
    origin: 'https://github.com/willemt/raft/commit/05608a3',
    damages: ['advance-commit-index'],
    node: countingBy((me) => stored(me)[1]),
  },
  {
    name: 'committed-when-appended',
    wrong: 'A leader commits a command as soon as it has appended it.',
    origin: '§5.3: committed once it is replicated on a majority',
    ...inChapter6(chapter4.appendCommand, {
      also(me) {
        me.commitIndex = me.log.lastIndex;
      },
    }),
  },
  {
    name: 'leader-commit-copied',
    wrong: 'A follower copies leaderCommit, even if its log is shorter.',
    origin: `${guide}; https://github.com/eBay/NuRaft/issues/57`,
    ...inChapter5(chapter4.learnCommitIndex, {
      when: {
        'more is committed than this node knew': (me, append) =>
          append.leaderCommit > me.commitIndex,
      },
      then(me, append) {
        me.commitIndex = append.leaderCommit;
      },
    }),
  },
  {
    name: 'commits-beyond-a-batch',
    wrong:
      'A follower takes all of leaderCommit, even if the request brings only some of those entries.',
    origin: 'Fig. 2 AppendEntries 5',
    ...inChapter4(chapter4.learnCommitIndex, {
      then(me, append) {
        me.commitIndex = append.leaderCommit;
      },
    }),
  },
  {
    name: 'leader-commit-up-to-own-log',
    wrong:
      'A follower trusts leaderCommit up to the end of its log, not just up to the last new entry.',
    origin: `${guide}; Fig. 2 AppendEntries 5: index of last new entry`,
    ...inChapter6(chapter4.learnCommitIndex, {
      when: {
        'more is committed than this node knew': (me, append) =>
          Math.min(append.leaderCommit, me.log.lastIndex) > me.commitIndex,
      },
      then(me, append) {
        me.commitIndex = Math.min(append.leaderCommit, me.log.lastIndex);
      },
    }),
  },
  {
    name: 'commit-index-goes-back',
    wrong: 'A follower copies the commitIndex of its leader, even if it is lower than its own.',
    origin:
      'https://github.com/bakwc/PySyncObj/issues/166, ' +
      'https://github.com/wenweihu86/raft-java/issues/54',
    ...inChapter6(chapter4.learnCommitIndex, {
      when: {
        'more is committed than this node knew': (me, append) =>
          Math.min(append.leaderCommit, lastIndexOf(append)) !== me.commitIndex,
      },
    }),
  },
  {
    name: 'committed-entries-skipped',
    wrong: 'Only one entry is applied at a time, but lastApplied is set to commitIndex.',
    origin: 'Fig. 2 All Servers 1; https://github.com/etcd-io/raft/commit/8ecce32',
    ...inChapter6(chapter4.applyCommitted, {
      then(me, event, act) {
        const entry = applyNext(me, act);
        if (isAwaited(me, entry)) act.answer(entry.command, true, me.id);
        me.lastApplied = me.commitIndex;
      },
    }),
  },
  {
    name: 'result-depends-on-the-node',
    wrong: 'The same command has different results on different nodes.',
    origin: '§2; thesis §6.3',
    ...inChapter6(chapter4.applyCommitted, {
      then(me, event, act) {
        while (me.lastApplied < me.commitIndex) {
          const entry = applyNext(me, act);
          me.machine = applyCommand(me.machine, `lastWriter=${me.id}`);
          if (isAwaited(me, entry)) act.answer(entry.command, true, me.id);
        }
      },
    }),
  },
];
