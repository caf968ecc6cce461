// Mistakes about clients: taking a command where one must not, or telling a client what is not so.

import type { Partitions, PartitionsState } from '../../chapters/06-partitions/partitions.ts';
import * as chapter4 from '../../chapters/04-replication/replication.ts';
import * as chapter6 from '../../chapters/06-partitions/partitions.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { replacing } from '../../lib/rules/node.ts';
import { inChapter5 } from './in-chapter.ts';
import { applyNext } from './parts.ts';

const { refine } = rulesFor<Partitions>();

const { partitions } = chapter6;
const guide = 'https://thesquareplanet.com/blog/students-guide-to-raft/';

/** Applies what is committed and answers nobody. */
const applySilently = refine(chapter4.applyCommitted, {
  then(me, event, act) {
    while (me.lastApplied < me.commitIndex) applyNext(me, act);
  },
});

/** Chapter 6 with a note, by index, of the commands whose clients wait. */
interface Pending {
  state: PartitionsState & { pending: Readonly<Record<number, string>> };
  messages: Partitions['messages'];
}

export const clients: readonly Bug[] = [
  {
    name: 'follower-appends-command',
    wrong: 'A follower puts a command of a client into its own log.',
    origin: '§5.1, Fig. 2 Leaders 2',
    ...inChapter5(chapter4.appendCommand, {
      otherwise(me, { command }) {
        me.log = me.log.append([{ term: me.currentTerm, command }]);
      },
    }),
  },
  {
    name: 'answered-when-appended',
    chapter: '06-partitions',
    wrong: 'A client is told that its command is done when the leader has only appended it.',
    origin: `§8; ${guide}`,
    damages: ['append-command', 'apply-committed'],
    node: replacing(
      partitions,
      refine(chapter4.appendCommand, {
        also(me, { command }, act) {
          act.answer(command, true, me.id);
        },
      }),
      applySilently,
    ),
  },
  {
    name: 'answered-by-index',
    chapter: '06-partitions',
    wrong: 'A client is answered when anything is applied at the index of its command.',
    origin: `${guide}, re-appearing indices`,
    damages: ['append-command', 'apply-committed'],
    node: replacing<Pending>(
      {
        init: (id, peers) => ({ ...partitions.init(id, peers), pending: {} }),
        rules: partitions.rules,
      },
      rulesFor<Pending>().refine(chapter4.appendCommand, {
        also(me, { command }) {
          me.pending = { ...me.pending, [me.log.lastIndex]: command };
        },
      }),
      rulesFor<Pending>().refine(chapter4.applyCommitted, {
        then(me, event, act) {
          while (me.lastApplied < me.commitIndex) {
            applyNext(me, act);
            const waiting = me.pending[me.lastApplied];
            if (waiting !== undefined) act.answer(waiting, true, me.id);
          }
        },
      }),
    ),
  },
  {
    name: 'client-never-answered',
    chapter: '06-partitions',
    wrong: 'A command is applied, and its client is not told.',
    origin: 'Fig. 2 Leaders 2; https://github.com/softwaremill/saft/issues/6',
    damages: ['apply-committed'],
    node: replacing(partitions, applySilently),
  },
];
