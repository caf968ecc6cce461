// The rules that the myths about commits claim.

import { replacing } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { sendEntries, startLeading } from '../04-replication/state.ts';
import * as chapter4 from '../04-replication/replication.ts';
import type { ConflictBackoff } from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import type { Partitions, PartitionsState } from '../06-partitions/partitions.ts';
import { majorityIndex } from '../04-replication/committing.ts';
import { nowhere } from './myth.ts';

const { rule, refine } = rulesFor<ConflictBackoff>();

export interface Alone {
  state: PartitionsState & {
    /** True on a leader that hears from nobody and acts as if it were the whole cluster. */
    alone: boolean;
  };
  messages: Partitions['messages'];
}

export const goOnAlone = rulesFor<Alone>().rule({
  name: 'step-down',
  paper: nowhere,
  says: 'A leader that has not heard from a majority for an election timeout goes on alone.',
  on: 'ElectionTimeout',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'has heard from nobody': (me) => me.heardFrom.length === 0,
  },
  then(me) {
    me.alone = true;
  },
});

export const commitAlone = rulesFor<Alone>().rule({
  name: 'advance-commit-index',
  paper: nowhere,
  says: 'An entry is committed once a majority has stored it. If the leader is alone, it does not wait for others.',
  on: 'any event',
  when: {
    'a majority stores another entry, or the leader is alone': (me) =>
      storedFor(me) > me.commitIndex && me.log.termAt(storedFor(me)) === me.currentTerm,
  },
  then(me) {
    me.commitIndex = storedFor(me);
  },
});

const storedFor = (me: Readonly<Alone['state']>): number =>
  me.role === 'leader' && me.alone ? me.log.lastIndex : majorityIndex(me);

export const commitWhatItHas = rule({
  name: 'advance-commit-index',
  paper: nowhere,
  says: 'The leader commits an entry as soon as it has appended it.',
  on: 'any event',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'it stores another entry': (me) => me.log.lastIndex > me.commitIndex,
  },
  then(me) {
    me.commitIndex = me.log.lastIndex;
  },
});

export const knowWhatIsCommitted = refine(chapter4.becomeLeader, {
  paper: nowhere,
  says: 'A new leader commits everything in its log.',
  then(me, event, act) {
    startLeading(me);
    me.commitIndex = me.log.lastIndex;
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
  },
});

export const believeTheLength = refine(chapter4.learnCommitIndex, {
  paper: nowhere,
  says: 'Set commitIndex to leaderCommit, or to the end of the log if that comes first.',
  when: {
    'more is committed than this node knew': (me, append) =>
      Math.min(append.leaderCommit, me.log.lastIndex) > me.commitIndex,
  },
  then(me, append) {
    me.commitIndex = Math.min(append.leaderCommit, me.log.lastIndex);
  },
});

/** A heartbeat without entries, as in the paper (§5.2). */
export const sendEmptyHeartbeats = refine(chapter4.sendHeartbeats, {
  says: 'The leader keeps sending heartbeats without entries.',
  then(me, timeout, act) {
    for (const peer of me.peers) {
      const prevLogIndex = (me.nextIndex[peer] ?? 1) - 1;
      act.send(peer, {
        type: 'AppendEntries',
        term: me.currentTerm,
        prevLogIndex,
        prevLogTerm: me.log.termAt(prevLogIndex) ?? 0,
        entries: [],
        leaderCommit: me.commitIndex,
      });
    }
    act.restartHeartbeatTimer();
  },
});

export const withEmptyHeartbeats = replacing<ConflictBackoff>(
  chapter5.conflictBackoff,
  sendEmptyHeartbeats,
);

export const matchIsNextMinusOne = refine(chapter4.becomeLeader, {
  paper: nowhere,
  says: 'A candidate with votes from a majority becomes leader, and sets each matchIndex to nextIndex - 1.',
  then(me, event, act) {
    startLeading(me);
    me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex]));
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
  },
});

/** The condition that chapter 6 adds (§5.4.2), on the rule of chapter 4. */
export const ownTermOnly = refine(chapter4.advanceCommitIndex, {
  when: {
    'the entry is of the current term': (me) => me.log.termAt(majorityIndex(me)) === me.currentTerm,
  },
});
