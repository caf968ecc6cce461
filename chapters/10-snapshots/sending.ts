// How a leader sends a snapshot to a follower that needs compacted entries.

import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter9 from '../09-clients/clients.ts';
import { whose } from '../09-clients/state.ts';
import type { Snapshots } from './state.ts';
import {
  asksAgain,
  compactAfter,
  isAnyCatchingUp,
  mostKept,
  sendNext,
  startRound,
} from './state.ts';

const { rule, refine } = rulesFor<Snapshots>();

export const cancelReads = refine(chapter9.cancelReads, {
  says: 'A node that no longer leads turns away waiting reads, forgets its rounds, and stops sending snapshots.',
  also(me) {
    me.sending = {};
  },
});

export const sendHeartbeats = refine(chapter9.sendHeartbeats, {
  paper: '§5.2, §5.3, §7, Fig. 2 Leaders 1 and 3, thesis §6.4',
  says: 'The leader begins a new round. Followers that need discarded entries get a snapshot instead.',
  then(me, timeout, act) {
    startRound(me, act);
  },
});

export const readByIndex = refine(chapter9.readByIndex, {
  then(me, request, act) {
    startRound(me, act);
    const { command } = request;
    const read = { command, ...whose(request), readIndex: me.commitIndex, round: me.round };
    me.waitingReads = [...me.waitingReads, read];
  },
});

export const appendCommand = refine(chapter9.appendCommand, {
  then(me, request, act) {
    const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
    me.log = me.log.append([entry]);
    act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
    for (const peer of me.peers) sendNext(me, peer, act);
  },
});

export const noteSnapshotContact = rule({
  name: 'note-snapshot-contact',
  paper: 'thesis §6.2',
  says: 'The leader also notes which followers reply to a chunk.',
  on: 'InstallSnapshotReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the follower is not on the list yet': (me, reply) => !me.heardFrom.includes(reply.from),
  },
  then(me, reply) {
    me.heardFrom = [...me.heardFrom, reply.from].sort();
  },
});

export const countSnapshot = rule({
  name: 'count-snapshot',
  paper: '§5.3, §7',
  says: 'Once a follower has installed a snapshot, the leader knows that it stores everything up to there.',
  on: 'InstallSnapshotReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the snapshot is installed': (me, reply) => reply.installed,
    'it reports more than the leader knew': (me, reply) =>
      reply.lastIncludedIndex > (me.matchIndex[reply.from] ?? 0),
  },
  then(me, { from, lastIncludedIndex }) {
    me.matchIndex = { ...me.matchIndex, [from]: lastIncludedIndex };
    me.nextIndex = { ...me.nextIndex, [from]: lastIncludedIndex + 1 };
    me.sending = Object.fromEntries(Object.entries(me.sending).filter(([peer]) => peer !== from));
  },
});

export const catchUp = refine(chapter9.catchUp, {
  says: 'As long as a follower lacks entries, the leader sends more of them after each reply, or a snapshot if they have been discarded.',
  then(me, reply, act) {
    sendNext(me, reply.from, act);
  },
});

export const sendMore = rule({
  name: 'send-more',
  paper: '§5.3, §7, Fig. 13',
  says: 'After the reply to a chunk, the leader sends the next one, or the entries after the snapshot.',
  on: 'InstallSnapshotReply',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the follower lacks entries': (me, reply) =>
      (me.nextIndex[reply.from] ?? Infinity) <= me.log.lastIndex,
    'it does not ask for the same chunk again': (me, reply) => !asksAgain(me, reply),
  },
  then(me, { from, lastIncludedIndex, offset }, act) {
    me.nextChunk = { ...me.nextChunk, [from]: { lastIncludedIndex, offset } };
    sendNext(me, from, act);
  },
});

export const postponeCompaction = rule({
  name: 'postpone-compaction',
  paper: '§7; our own addition',
  says: 'A leader keeps its log while a follower catches up from a snapshot, unless the log has become much larger than the snapshot.',
  on: 'any event',
  when: {
    'the log has enough applied entries': (me) =>
      me.lastApplied - me.log.lastIncludedIndex >= compactAfter,
    'a follower that got a snapshot lacks some of them': (me) => isAnyCatchingUp(me),
    'the log is not too long yet': (me) => me.lastApplied - me.log.lastIncludedIndex < mostKept(me),
  },
  then() {
    // The step ends here, before compact-log. Compacting now could leave the follower in need of yet another snapshot.
  },
  last: true,
});
