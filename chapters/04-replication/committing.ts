// Part 2 of chapter 4: the leader commits what a majority has stored, and every node applies it.
//
// advanceCommitIndex is unsafe on purpose: a quorum of copies does not commit an entry from an older term (Figure 8). The safe
// rule is in 06-partitions/partitions.ts, and its final form is in 11-membership/majorities.ts.

import { applyCommand, noOp } from '../../lib/node/key-value.ts';
import type { Entry } from '../../lib/node/log.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { majority } from '../03-voting/voting.ts';
import type { Replication, ReplicationState } from './state.ts';
import { lastIndexOf } from './state.ts';

const { rule } = rulesFor<Replication>();

/** On a leader: the highest index that a quorum is known to store. 0 on other nodes. */
export function majorityIndex(me: ReplicationState): number {
  if (me.role !== 'leader') return 0;
  const stored = me.peers.map((peer) => me.matchIndex[peer] ?? 0);
  const highestFirst = [...stored, me.log.lastIndex].sort((a, b) => b - a);
  return highestFirst[majority(me) - 1] ?? 0;
}

export const advanceCommitIndex = rule({
  name: 'advance-commit-index',
  paper: '§5.3, Fig. 2 Leaders 4',
  says: 'The leader commits an entry once a majority has stored it. Chapter 6 is stricter.',
  on: 'any event',
  when: {
    'a majority has stored an uncommitted entry': (me) => majorityIndex(me) > me.commitIndex,
  },
  then(me) {
    me.commitIndex = majorityIndex(me);
  },
});

/** A placeholder for a committed entry that is missing from the log. A correct node never needs it. */
const noEntry: Entry = { term: 0, command: '' };

export const applyCommitted = rule({
  name: 'apply-committed',
  paper: '§5.3, Fig. 2 All Servers 1, Leaders 2',
  says: 'Apply committed entries in order. The leader answers its clients.',
  on: 'any event',
  when: {
    'an entry is committed and not applied': (me) => me.lastApplied < me.commitIndex,
  },
  then(me, event, act) {
    do {
      me.lastApplied += 1;
      const { term, command } = me.log.entryAt(me.lastApplied) ?? noEntry;
      me.machine = applyCommand(me.machine, command);
      act.apply(me.lastApplied, command);
      const clientWaits = me.role === 'leader' && term === me.currentTerm && command !== noOp;
      if (clientWaits) act.answer(command, true, me.id);
    } while (me.lastApplied < me.commitIndex);
  },
});

export const learnCommitIndex = rule({
  name: 'learn-commit-index',
  paper: '§5.3, Fig. 2 AppendEntries 5',
  says: 'Learn from the leader which entries are committed, but only as far as the logs are known to match.',
  on: 'AppendEntries',
  when: {
    'more is committed than this node knew': (me, append) =>
      Math.min(append.leaderCommit, lastIndexOf(append)) > me.commitIndex,
  },
  then(me, append) {
    // The log is known to match only up to the last entry of this RPC. Any later ones may be from an old leader.
    me.commitIndex = Math.min(append.leaderCommit, lastIndexOf(append));
  },
});
