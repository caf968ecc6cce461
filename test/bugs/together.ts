// Mistakes that show only when several things come together: learners and leases, load and snapshots, or a crash at one moment.

import { persistence } from '../../chapters/08-persistence/persistence.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import * as chapter9 from '../../chapters/09-clients/clients.ts';
import * as chapter10 from '../../chapters/10-snapshots/snapshots.ts';
import type { Snapshots } from '../../chapters/10-snapshots/state.ts';
import { restore, snapshotOf, installed } from '../../chapters/10-snapshots/state.ts';
import * as chapter11 from '../../chapters/11-membership/membership.ts';
import { replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { inChapter9, inChapter10, inChapter11 } from './in-chapter.ts';

export const together: readonly Bug[] = [
  {
    name: 'commits-only-after-a-reply',
    chapter: '08-persistence',
    wrong:
      'A leader looks for a majority only when a reply arrives, so a single node never commits.',
    origin: 'Fig. 2 Leaders 4',
    damages: ['advance-commit-index'],
    node: replacing(persistence, { ...chapter6.advanceCommitIndex, on: 'AppendEntriesReply' }),
  },
  {
    name: 'old-sessions-forgotten',
    wrong: 'It keeps only the last eight sessions, and takes any other client for a new one.',
    origin: 'thesis §6.3',
    ...inChapter9(chapter9.applyCommitted, {
      also(me) {
        me.sessions = Object.fromEntries(Object.entries(me.sessions).slice(-8));
      },
    }),
  },
  {
    name: 'only-the-leader-compacts',
    wrong: 'Followers take no snapshots, so their logs grow forever.',
    origin: '§7',
    ...inChapter10(chapter10.compactLog, {
      when: { 'is the leader': (me) => me.role === 'leader' },
    }),
  },
  {
    name: 'new-snapshot-restarts-the-transfer',
    chapter: '10-snapshots',
    wrong: 'A leader never waits with compacting, and starts each transfer over when it does.',
    origin: '§7',
    damages: ['compact-log', 'postpone-compaction'],
    node: replacing(
      chapter10.snapshots.without('postpone-compaction'),
      rulesFor<Snapshots>().refine(chapter10.compactLog, {
        also(me) {
          me.sending = {};
        },
      }),
    ),
  },
  {
    name: 'log-cut-after-the-snapshot',
    wrong:
      'A follower writes a snapshot, and deletes the entries that conflict with it in a second write.',
    origin: 'Fig. 13 InstallSnapshot 7',
    ...inChapter10(chapter10.installSnapshot, {
      then(me, install, act) {
        const { lastIncludedIndex, lastIncludedTerm } = install;
        if (!me.receiving) return;
        restore(me, snapshotOf(me.receiving));
        me.receiving = null;
        me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
        act.persist({ snapshot: me.snapshot, log: { lastIncludedIndex, lastIncludedTerm } });
        act.persist({ log: { upTo: me.log.lastIndex } });
        act.reply(installed(me, install));
      },
    }),
  },
  {
    name: 'snapshot-first-without-recovery',
    wrong:
      'A follower writes a snapshot before it changes its log, and a restart does not finish the job.',
    origin: 'Fig. 13 InstallSnapshot 5 to 7',
    ...inChapter10(chapter10.installSnapshot, {
      then(me, install, act) {
        const { lastIncludedIndex, lastIncludedTerm } = install;
        if (!me.receiving) return;
        restore(me, snapshotOf(me.receiving));
        me.receiving = null;
        me.log = me.log.compactedTo(lastIncludedIndex, lastIncludedTerm);
        act.persist({ snapshot: me.snapshot });
        act.persist({ log: { upTo: me.log.lastIndex, lastIncludedIndex, lastIncludedTerm } });
        act.reply(installed(me, install));
      },
    }),
    damages: ['install-snapshot', 'init'],
  },
  {
    name: 'lease-counts-learners',
    wrong: 'Replies of nodes that have no vote yet extend the lease.',
    origin: 'thesis §4.2.1, §6.4.1',
    ...inChapter11(chapter11.readByLease, {
      when: { 'the leader holds a lease': (me) => chapter9.holdsLease(me) },
    }),
  },
  {
    name: 'pending-change-blocks-the-next',
    wrong: 'A leader refuses changes while it waits for a new node, and never stops waiting.',
    origin: 'thesis §4.2.1',
    ...inChapter11(chapter11.beginChange, {
      when: { 'no change waits': (me) => me.change === null },
    }),
  },
];
