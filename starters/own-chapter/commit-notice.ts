// A variant of Raft: the leader tells its followers at once when an entry is committed. In the paper, they learn that
// from the next AppendEntries, which in an idle cluster is the next heartbeat.
//
// This solution is public. Copy the folder, and change it into an assignment of your own.

import { inserting, nodeFromRules, rulesFor } from 'raft-notebook';
import * as chapter6 from 'raft-notebook/chapters/06-partitions/partitions.ts';

export interface CommitNotice {
  state: chapter6.PartitionsState & {
    /** The highest index that this node has announced as committed. */
    announcedIndex: number;
  };
  messages: chapter6.Partitions['messages'] & {
    /** Says that the entry with this index and entryTerm is committed. It gets no reply. */
    CommitNotice: { term: number; index: number; entryTerm: number };
  };
}

const { rule } = rulesFor<CommitNotice>();

export const announceCommit = rule({
  name: 'announce-commit',
  paper: 'our own addition to §5.3',
  says: 'When the leader has committed more than it has announced, it sends every peer one CommitNotice.',
  on: 'any event',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'has committed more than it has announced': (me) => me.commitIndex > me.announcedIndex,
  },
  then(me, event, act) {
    const index = me.commitIndex;
    const entryTerm = me.log.termAt(index) ?? 0;
    act.broadcast({ type: 'CommitNotice', term: me.currentTerm, index, entryTerm });
    me.announcedIndex = index;
  },
});

export const learnFromNotice = rule({
  name: 'learn-from-notice',
  paper: 'our own addition to §5.3',
  says: 'A node commits up to the entry that a notice names, if its log has that entry.',
  on: 'CommitNotice',
  when: {
    'the notice is news': (me, notice) => notice.index > me.commitIndex,
    'the log has that entry': (me, notice) => me.log.termAt(notice.index) === notice.entryTerm,
  },
  then(me, notice) {
    // By Log Matching, this log equals the leader's up to that entry.
    me.commitIndex = notice.index;
  },
});

const base = nodeFromRules<CommitNotice>({
  init: (id, peers) => ({ ...chapter6.partitions.init(id, peers), announcedIndex: 0 }),
  rules: chapter6.partitions.rules,
});
const announcing = inserting(base, announceCommit, { before: 'apply-committed' });
export const commitNotice = inserting(announcing, learnFromNotice, { before: 'apply-committed' });
