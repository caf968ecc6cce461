// Part 1 of chapter 4: the leader appends commands to its log, and copies them to the other nodes.
// A follower never truncates its log yet: chapter 5 replaces refuseConflict with truncateConflict.

import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter2 from '../02-terms/terms.ts';
import * as chapter3 from '../03-voting/voting.ts';
import type { Replication } from './state.ts';
import { lastIndexOf, replyTo, sendEntries } from './state.ts';

const { rule, refine } = rulesFor<Replication>();

export const becomeLeader = refine(chapter3.becomeLeader, {
  says: 'A candidate with votes from a majority becomes leader. It assumes that all logs end where its own does.',
  paper: '§5.2, §5.3, Fig. 2 Candidates 2, Leaders 1',
  then(me, event, act) {
    me.role = 'leader';
    me.leaderId = me.id;
    me.nextIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex + 1]));
    me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, 0]));
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
  },
});

export const appendCommand = rule({
  name: 'append-command',
  paper: '§5.3, §8, Fig. 2 Leaders 2',
  says: 'The leader appends a command to its log and sends the entry. Other nodes tell clients who leads.',
  on: 'ClientRequest',
  when: {
    'is the leader': (me) => me.role === 'leader',
  },
  then(me, request, act) {
    me.log = me.log.append([{ term: me.currentTerm, command: request.command }]);
    for (const peer of me.peers) sendEntries(me, peer, act);
  },
  otherwise(me, request, act) {
    act.answer(request.command, false, me.leaderId);
  },
});

export const sendHeartbeats = refine(chapter2.sendHeartbeats, {
  paper: '§5.2, §5.3, Fig. 2 Leaders 1 and 3',
  says: 'The leader keeps sending heartbeats. They include the entries that a follower has not acknowledged yet.',
  then(me, timeout, act) {
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();
  },
});

export const checkConsistency = rule({
  name: 'check-consistency',
  paper: '§5.3, Fig. 2 AppendEntries 2',
  says: 'Reject entries if the log has no entry with prevLogTerm at prevLogIndex.',
  on: 'AppendEntries',
  when: {
    'the log has no such entry': (me, append) =>
      me.log.termAt(append.prevLogIndex) !== append.prevLogTerm,
  },
  then(me, append, act) {
    act.reply(replyTo(me, append, false));
  },
  last: true,
});

export const refuseConflict = rule({
  name: 'refuse-conflict',
  paper: 'instead of Fig. 2 AppendEntries 3',
  says: 'Reject entries that conflict with the log. In chapter 5, they replace the old ones.',
  on: 'AppendEntries',
  when: {
    'an entry conflicts with the log': (me, append) =>
      me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined,
  },
  then(me, append, act) {
    act.reply(replyTo(me, append, false));
  },
  last: true,
});

export const appendEntries = rule({
  name: 'append-entries',
  paper: '§5.3, Fig. 2 AppendEntries 4',
  says: 'Append the entries that are not in the log yet. Delete nothing.',
  on: 'AppendEntries',
  when: {
    'there are entries beyond the end of the log': (me, append) =>
      lastIndexOf(append) > me.log.lastIndex,
  },
  then(me, append) {
    // The log has passed the consistency check, and no entry conflicts. By Log Matching, any entry that this overwrites
    // stays the same. So the log only grows, and the RPC is idempotent.
    me.log = me.log.upTo(append.prevLogIndex).append(append.entries);
  },
});

export const acknowledge = rule({
  name: 'acknowledge',
  paper: '§5.3',
  says: 'Tell the leader how far this log matches its own.',
  on: 'AppendEntries',
  then(me, append, act) {
    // The log may go on after lastIndex, but this RPC has not checked the rest.
    act.reply({
      type: 'AppendEntriesReply',
      term: me.currentTerm,
      success: true,
      prevLogIndex: append.prevLogIndex,
      lastIndex: lastIndexOf(append),
    });
  },
});

export const countAcknowledgment = rule({
  name: 'count-acknowledgment',
  paper: '§5.3, Fig. 2 Leaders 3',
  says: 'The leader notes how much of its log each follower has stored.',
  on: 'AppendEntriesReply',
  when: {
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'the entries were accepted': (me, reply) => reply.success,
    'the follower has stored more than the leader knew': (me, reply) =>
      reply.lastIndex > (me.matchIndex[reply.from] ?? 0),
  },
  then(me, reply) {
    // A stale reply does not get here, so replies that arrive out of order never lower matchIndex.
    me.matchIndex = { ...me.matchIndex, [reply.from]: reply.lastIndex };
    me.nextIndex = { ...me.nextIndex, [reply.from]: reply.lastIndex + 1 };
  },
});
