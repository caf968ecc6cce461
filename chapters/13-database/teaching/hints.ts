// Hints for the exercise of chapter 13, keyed by the name of a rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'append-command': [
    'The leader may already be waiting for a reply from a follower. How can it tell? And does its own disk have to be finished before it sends?',
    'If a follower has everything except the new entry, me.nextIndex[peer] is the index of that entry.',
    'Append the entry as before. For each peer with me.nextIndex[peer] === me.log.lastIndex, call sendNext(me, peer, act). Then call act.persist.',
  ],
  'catch-up': [
    'After every reply, the leader sends more. What happens if a heartbeat was sent in the meantime, and the follower replies to both?',
    'Compare reply.round with me.round. The last argument of sendNext says how much fits into a message.',
    'Add one condition: reply.round === me.round. The action is sendNext(me, reply.from, act, 0, large).',
  ],
  'send-heartbeats': [
    'Once a heartbeat is in flight, the leader ignores replies to earlier messages. So how do the latest entries get to a follower?',
    'The last argument of startRound says how much fits into a message.',
    'Do the same as in chapter 10, but call startRound with large as the last argument.',
  ],
  'read-by-index': [
    'A round proves that the leader still led after the round began. Which round proves that for a read that arrives now?',
    'confirmedRound(me) is the latest round that a majority has replied to. If it is lower than me.round, a round is under way. If none is, this rule has to start one: it has last: true, so begin-read-round does not see the request.',
    'If a round is under way, the read waits for me.round + 1. Otherwise, call startRound(me, act, large), and the read waits for me.round.',
  ],
  'begin-read-round': [
    'This rule sees every event. When should a new round begin, and when is none needed?',
    'startRound begins a round, and its last argument says how much fits into a message. What does an idle leader do each time that a round is confirmed?',
    'The rule fires if confirmedRound(me) === me.round and me.waitingReads.some((read) => read.round > me.round). The action is startRound(me, act, large).',
  ],
  'compact-log': [
    'A snapshot contains every key. How often should a busy leader write all of them to disk?',
    'me.lastApplied - me.log.lastIncludedIndex is the number of applied entries in the log.',
    'The condition is the same as in chapter 10, but with compactAfter of this chapter.',
  ],
  'send-more': [
    'How many messages does a snapshot with a million keys take if each message carries only two keys?',
    'The last argument of sendNext says how much fits into a message.',
    'Do the same as in chapter 10, but call sendNext with large as the last argument.',
  ],
  'postpone-compaction': [
    'A follower is receiving a large snapshot. What does it need next, and what happens if the leader compacts meanwhile?',
    'neededAfter(me) lists where such followers need the log. The leader cannot wait forever, because a follower may have crashed.',
    'The rule fires if isLogFull(me), if neededAfter(me) is not empty, and if the log has fewer applied entries than mostKept(me). It does nothing, but ends the step.',
  ],
  'trim-log': [
    'Under steady writes, a distant follower always lacks the latest entries. Which entries can the leader discard anyway?',
    'A snapshot covers all applied entries, but the log need not lose all of them. discardableUpTo(me) is the last one that no follower that is catching up needs.',
    'Take a snapshot at me.lastApplied, as compact-log does. Then compact the log only up to discardableUpTo(me), and persist both.',
  ],
};
