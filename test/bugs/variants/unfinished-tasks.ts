// Safe nodes that don't do all that their exercise says. They get a note, or lose the attack that tests it.

import * as chapter4 from '../../../chapters/04-replication/replication.ts';
import * as chapter7 from '../../../chapters/07-prevote/prevote.ts';
import * as chapter8 from '../../../chapters/08-persistence/persistence.ts';
import * as chapter9 from '../../../chapters/09-clients/clients.ts';
import * as chapter10 from '../../../chapters/10-snapshots/snapshots.ts';
import type { Actions } from '../../../lib/rules/rule.ts';
import type { Variant } from '../bug.ts';
import { inChapter4, inChapter8, inChapter9, inChapter10 } from '../in-chapter.ts';

export const unfinishedTasks: readonly Variant[] = [
  {
    name: 'applies-one-entry-per-event',
    allowed: 'It applies one committed entry in each step.',
    origin: 'Fig. 2 All Servers 1',
    ...inChapter4(chapter4.applyCommitted, {
      then(me, event, act) {
        const { commitIndex } = me;
        me.commitIndex = me.lastApplied + 1;
        chapter4.applyCommitted.then(me, event, act as Actions);
        me.commitIndex = commitIndex;
      },
    }),
  },
  {
    name: 'commits-one-entry-per-event',
    allowed: 'Its leader commits one more entry in each step.',
    origin: 'Fig. 2 Leaders 4',
    ...inChapter4(chapter4.advanceCommitIndex, {
      then(me) {
        me.commitIndex += 1;
      },
    }),
  },
  {
    name: 'old-vote-stays-on-disk',
    allowed: 'It writes a newer term without clearing the vote on its disk.',
    origin: 'Fig. 2 Persistent state',
    ...inChapter8(chapter8.adoptNewerTerm, {
      then(me, message, act) {
        chapter7.adoptNewerTerm.then(me, message, act as Actions);
        act.persist({ currentTerm: me.currentTerm });
      },
    }),
  },
  {
    name: 'answers-one-read-per-event',
    allowed: 'Its leader answers one confirmed read in each step.',
    origin: 'thesis §6.4',
    ...inChapter9(chapter9.answerReads, {
      then(me, event, act) {
        const later = me.waitingReads.slice(1);
        me.waitingReads = me.waitingReads.slice(0, 1);
        chapter9.answerReads.then(me, event, act as Actions);
        me.waitingReads = later;
      },
    }),
  },
  {
    name: 'discarded-entries-stay-on-disk',
    allowed: 'It writes its snapshot to disk, and leaves the log there as it is.',
    origin: '§7',
    ...inChapter10(chapter10.compactLog, {
      then(me, event, act) {
        const persist = () => act.persist({ snapshot: me.snapshot });
        chapter10.compactLog.then(me, event, { ...(act as Actions), persist });
      },
    }),
  },
];
