// Mistakes about entries and heartbeats: where entries go in the log, which ones are deleted, and how they are sent.

import type { ConflictBackoff } from '../../chapters/05-conflict-backoff/conflict-backoff.ts';
import type { ReplicationState } from '../../chapters/04-replication/state.ts';
import { replyTo, sendEntries } from '../../chapters/04-replication/state.ts';
import * as chapter4 from '../../chapters/04-replication/replication.ts';
import * as chapter5 from '../../chapters/05-conflict-backoff/conflict-backoff.ts';
import type { MessageOf } from '../../lib/rules/rule.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import type { Bug } from './bug.ts';
import { replacing } from '../../lib/rules/node.ts';
import { inChapter5, inChapter6 } from './in-chapter.ts';
import { sendThese } from './parts.ts';

const { refine } = rulesFor<ConflictBackoff>();

const { conflictBackoff } = chapter5;
const guide = 'https://thesquareplanet.com/blog/students-guide-to-raft/';

/** The first index at which the term of an entry in the log is not that of the message, or 0. */
function otherTerm(
  { log }: Readonly<ReplicationState>,
  { term, prevLogIndex, entries }: MessageOf<ConflictBackoff, 'AppendEntries'>,
): number {
  const place = entries.findIndex((_, i) => (log.termAt(prevLogIndex + 1 + i) ?? term) !== term);
  return place < 0 ? 0 : prevLogIndex + 1 + place;
}

export const replication: readonly Bug[] = [
  {
    name: 'always-cut-after-prev',
    wrong: 'A follower deletes everything after prevLogIndex, even if nothing conflicts.',
    origin: `${guide}; Fig. 2 AppendEntries 3`,
    ...inChapter5(chapter5.truncateConflict, {
      when: { 'an entry conflicts with the log': () => true },
      then(me, append) {
        me.log = me.log.upTo(append.prevLogIndex);
      },
    }),
  },
  {
    name: 'cut-and-not-appended',
    wrong:
      'After a conflict, a follower deletes its entries and acknowledges the new ones, but does not append them.',
    origin: 'https://github.com/willemt/raft/commit/e4c4029; Fig. 2 AppendEntries 4',
    ...inChapter5(chapter5.truncateConflict, {
      then(me, append, act) {
        const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries) ?? 1;
        me.log = me.log.upTo(conflict - 1);
        act.reply({ ...replyTo(me, append, true), conflictTerm: 0, conflictIndex: 0 });
      },
      last: true,
    }),
  },
  {
    name: 'gap-accepted',
    wrong: 'A follower accepts entries although its log ends before prevLogIndex.',
    origin: `${guide}; https://github.com/ktoso/akka-raft/issues/32`,
    ...inChapter5(chapter5.checkConsistency, {
      when: {
        'the log has no such entry': (me, append) =>
          append.prevLogIndex <= me.log.lastIndex &&
          me.log.termAt(append.prevLogIndex) !== append.prevLogTerm,
      },
    }),
  },
  {
    name: 'prev-term-not-compared',
    wrong: 'A follower checks that it has an entry at prevLogIndex, but not its term.',
    origin: `Fig. 2 AppendEntries 2; ${guide}`,
    ...inChapter5(chapter5.checkConsistency, {
      when: {
        'the log has no such entry': (me, append) => append.prevLogIndex > me.log.lastIndex,
      },
    }),
  },
  {
    name: 'conflict-with-the-term-of-the-message',
    wrong:
      'An entry conflicts if its term is not that of the message, so entries of older terms are deleted.',
    origin: 'https://github.com/zhebrak/raftos/issues/26',
    ...inChapter5(chapter5.truncateConflict, {
      when: { 'an entry conflicts with the log': (me, append) => otherTerm(me, append) > 0 },
      then(me, append) {
        me.log = me.log.upTo(otherTerm(me, append) - 1);
      },
    }),
  },
  {
    name: 'entries-appended-blindly',
    wrong: 'New entries are appended at the end of the log, even if it already has them.',
    origin: 'Fig. 2 AppendEntries 4',
    ...inChapter5(chapter4.appendEntries, {
      when: {
        'there are entries beyond the end of the log': (me, append) => append.entries.length > 0,
      },
      then(me, append) {
        me.log = me.log.append(append.entries);
      },
    }),
  },
  {
    name: 'entries-stored-with-own-term',
    wrong: 'A follower stores entries with its currentTerm instead of the term they came with.',
    origin: '§5.3: each entry keeps the term of the leader that received it',
    ...inChapter5(chapter4.appendEntries, {
      then(me, append) {
        const { currentTerm: term } = me;
        const entries = append.entries.map(({ command }) => ({ term, command }));
        me.log = me.log.upTo(append.prevLogIndex).append(entries);
      },
    }),
  },
  {
    name: 'leader-overwrites-its-log',
    wrong: 'A leader overwrites its own uncommitted entries with new commands.',
    origin: 'Fig. 3 Leader Append-Only; https://github.com/cloudwalk/stratus/pull/1337',
    ...inChapter6(chapter4.appendCommand, {
      then(me, { command }, act) {
        me.log = me.log.upTo(me.commitIndex).append([{ term: me.currentTerm, command }]);
        for (const peer of me.peers) sendEntries(me, peer, act);
      },
    }),
  },
  {
    name: 'entries-sent-once',
    chapter: '05-conflict-backoff',
    wrong: 'Entries are sent only once, unless the follower rejects them.',
    origin: '§5.3: the leader retries AppendEntries indefinitely',
    damages: ['send-heartbeats', 'catch-up'],
    node: replacing(
      conflictBackoff,
      refine(chapter4.sendHeartbeats, {
        then(me, timeout, act) {
          for (const peer of me.peers) sendThese(me, peer, [], act);
          act.restartHeartbeatTimer();
        },
      }),
      refine(chapter5.catchUp, {
        when: { 'the entries were rejected': (me, reply) => !reply.success },
      }),
    ),
  },
  {
    name: 'entries-beyond-the-message-acknowledged',
    wrong: 'A follower acknowledges its whole log, and not just the entries of the message.',
    origin: `${guide}; Fig. 2 matchIndex`,
    ...inChapter5(chapter5.acknowledge, {
      then(me, append, act) {
        const { lastIndex } = me.log;
        const hint = { conflictTerm: 0, conflictIndex: 0 };
        act.reply({ ...replyTo(me, append, true), ...hint, lastIndex });
      },
    }),
  },
  {
    name: 'heartbeat-not-checked',
    wrong: 'A follower does not check heartbeats, but still trusts their leaderCommit.',
    origin: `${guide}; Fig. 2 AppendEntries 2 and 5`,
    ...inChapter5(chapter5.checkConsistency, {
      when: {
        'the log has no such entry': (me, append) =>
          append.entries.length > 0 && me.log.termAt(append.prevLogIndex) !== append.prevLogTerm,
      },
    }),
  },
  {
    name: 'entries-shared-with-the-sender',
    wrong: 'A follower changes the entries of a message, which are those in the log of the leader.',
    origin: 'https://github.com/willemt/raft/commit/b870595; https://github.com/etcd-io/raft',
    ...inChapter5(chapter4.appendEntries, {
      also(me, append) {
        for (const entry of append.entries) Object.assign(entry, { term: me.currentTerm });
      },
    }),
  },
  {
    name: 'throws-on-a-gap',
    wrong: 'A node throws when it is sent entries that begin beyond the end of its log.',
    origin: 'https://github.com/zhebrak/raftos/issues/27',
    ...inChapter5(chapter5.checkConsistency, {
      when: {
        'the log has no such entry': (me, { prevLogIndex, prevLogTerm }) => {
          if (prevLogIndex === 0) return false;
          const entry = me.log.entryAt(prevLogIndex);
          if (!entry) throw new Error(`there is no entry ${prevLogIndex}`);
          return entry.term !== prevLogTerm;
        },
      },
    }),
  },
];
