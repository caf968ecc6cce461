// Other correct ways to take, send, and install snapshots.

import { inserting } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { replyTo, whose } from '../../../chapters/09-clients/state.ts';
import * as chapter10 from '../../../chapters/10-snapshots/snapshots.ts';
import type { Snapshots } from '../../../chapters/10-snapshots/state.ts';
import { compactAfter, installed, sendNext } from '../../../chapters/10-snapshots/state.ts';
import type { Variant } from '../bug.ts';
import { inChapter10 } from '../in-chapter.ts';

const { rule } = rulesFor<Snapshots>();

const { snapshots: protocol } = chapter10;
const chapter = '10-snapshots';

/** Compacts the log once it has this many applied entries, and keeps the last ones. */
const compacting = (after: number, trailing: number) =>
  inChapter10(chapter10.compactLog, {
    when: {
      'the log has enough applied entries': (me) =>
        me.lastApplied - me.log.lastIncludedIndex >= after,
    },
    then(me, event, act) {
      const { machine, sessions, lastApplied } = me;
      const lastIncludedTerm = me.log.termAt(lastApplied) ?? 0;
      me.snapshot = { lastIncludedIndex: lastApplied, lastIncludedTerm, machine, sessions };
      const begin = lastApplied - trailing;
      const beginTerm = me.log.termAt(begin) ?? 0;
      me.log = me.log.compactedTo(begin, beginTerm);
      const log = { lastIncludedIndex: begin, lastIncludedTerm: beginTerm };
      act.persist({ snapshot: me.snapshot, log });
    },
  });

/** Whether this chunk is the last one, and all chunks before it have arrived. */
function isComplete(
  { receiving }: Snapshots['state'],
  install: Snapshots['messages']['InstallSnapshot'],
) {
  return (
    install.done &&
    receiving?.term === install.term &&
    receiving.lastIncludedIndex === install.lastIncludedIndex &&
    install.offset + install.data.length === receiving.data.length
  );
}

export const snapshots: readonly Variant[] = [
  {
    name: 'compacts-later',
    allowed: 'A node takes a snapshot only after twice as many entries.',
    origin: '§7, thesis §5.1.2',
    ...compacting(2 * compactAfter, 0),
  },
  {
    name: 'keeps-the-last-entries',
    allowed:
      'The last two entries of a snapshot stay in the log, for followers that are only a little behind.',
    origin: 'thesis §5.1.2; https://pkg.go.dev/github.com/hashicorp/raft, TrailingLogs',
    ...compacting(compactAfter, 2),
  },
  {
    name: 'commands-without-snapshots',
    allowed:
      'The leader sends snapshots only with heartbeats and after replies, not when a command arrives.',
    origin: '§7',
    ...inChapter10(chapter10.appendCommand, {
      then(me, request, act) {
        const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
        me.log = me.log.append([entry]);
        act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
        for (const peer of me.peers) {
          if ((me.nextIndex[peer] ?? 1) > me.log.lastIncludedIndex) sendNext(me, peer, act);
        }
      },
    }),
  },
  {
    name: 'covered-by-its-own-log',
    chapter,
    allowed:
      'A node that has the last entry of a snapshot does not install it. It only replies that nothing is missing.',
    origin: 'Fig. 13 InstallSnapshot 6',
    node: inserting(
      protocol,
      rule({
        name: 'keep-log',
        paper: 'Fig. 13 InstallSnapshot 6',
        says: 'If the log has the last entry of the snapshot, reply that nothing is missing.',
        on: 'InstallSnapshot',
        when: {
          'the log holds the last entry of the snapshot': (me, install) =>
            isComplete(me, install) &&
            me.log.termAt(install.lastIncludedIndex) === install.lastIncludedTerm,
        },
        then(me, install, act) {
          me.receiving = null;
          act.reply(installed(me, install));
        },
        last: true,
      }),
      { before: 'discard-log' },
    ),
  },
  {
    name: 'rest-of-the-entries',
    allowed:
      'If entries start before the snapshot ends, the node appends those that come after it.',
    origin: '§5.3, §7',
    ...inChapter10(chapter10.skipDiscarded, {
      then(me, append, act) {
        const { lastIncludedIndex } = me.log;
        const rest = append.entries.slice(lastIncludedIndex - append.prevLogIndex);
        const conflict = me.log.firstConflict(lastIncludedIndex + 1, rest);
        if (conflict !== undefined) {
          me.log = me.log.upTo(conflict - 1);
          act.persist({ log: { upTo: me.log.lastIndex } });
        }
        const missing = rest.slice(me.log.lastIndex - lastIncludedIndex);
        if (missing.length > 0) {
          act.persist({ log: { from: me.log.lastIndex + 1, entries: missing } });
          me.log = me.log.append(missing);
        }
        const lastIndex = lastIncludedIndex + rest.length;
        me.commitIndex = Math.max(me.commitIndex, Math.min(append.leaderCommit, lastIndex));
        act.reply({ ...replyTo(me, append, true), lastIndex });
      },
    }),
  },
];
