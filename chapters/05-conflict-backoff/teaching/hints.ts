// Help with the exercise of chapter 5: for each rule three hints, from a question to nearly the answer.

import type { Hints } from '../../../lib/chapter/scenario.ts';

export const hints: Hints = {
  'truncate-conflict': [
    "Chapter 4 rejected the message here. Which entries have to go so that the leader's entries fit? And which must stay, because they may be acknowledged already? See Fig. 2 AppendEntries 3.",
    'The condition calls me.log.firstConflict with the index of the first new entry, append.prevLogIndex + 1. To delete entries, use me.log.upTo.',
    'firstConflict returns the index of the first conflict. Keep the log up to the index before it. The next rule appends the new entries.',
  ],
  'check-consistency': [
    "The logs don't match at prevLogIndex. There are two possible reasons: this log is too short, or it has another term there. What would help the leader in each case? See the end of §5.3.",
    'me.log.termAt(prevLogIndex) tells you which case it is. If the log is too short, you need me.log.lastIndex. If it has another term, you need me.log.firstIndexOf.',
    'Too short: conflictTerm is 0, and conflictIndex is the index after the last entry. Another term: conflictTerm is that term, and conflictIndex is its first index. Add both to the reply of chapter 4.',
  ],
  acknowledge: [
    'Every AppendEntriesReply has two more fields now. What can a node say about a conflict if there is none?',
    'Send the same reply as in chapter 4, plus conflictTerm and conflictIndex.',
    'Spread replyTo(me, append, true) into the reply, and add the two fields, both 0.',
  ],
  'refuse-stale-leader': [
    'Every AppendEntriesReply has two more fields now. What would an old leader do with them if it has been elected again by the time this reply arrives?',
    'It would take the reply for an answer to its latest message, and go back to conflictIndex. So the two fields must say what this log really has.',
    'Send the same reply as in check-consistency.',
  ],
  'jump-back': [
    'A rejection may arrive late or twice. How can the leader tell that it still matters? And where may the two logs match if the leader has entries from the conflicting term? What if it has none? See the end of §5.3.',
    'For the conditions, look at me.role, reply.term, and reply.success, and compare reply.prevLogIndex + 1 with me.nextIndex[reply.from]. What if the follower has acknowledged those entries by the time a rejection arrives? For the action, me.log.lastIndexOf(conflictTerm) returns 0 if the leader has no such entry.',
    'Add a condition: reply.prevLogIndex must be greater than me.matchIndex[reply.from] (0 if it is missing). If the leader has entries from conflictTerm, the new nextIndex is the index after the last of them. If not, or if conflictTerm is 0, it is conflictIndex. Either way, it must not be more than prevLogIndex or less than 1.',
  ],
  'catch-up': [
    'A message carries only a few entries. Should a follower that lacks many of them have to wait for the next heartbeat each time?',
    'Compare me.nextIndex[reply.from] with me.log.lastIndex. The first two conditions are the same as in jump-back. The rejected attempt began at reply.prevLogIndex + 1, and jump-back has already run.',
    'The follower lacks entries if its nextIndex is at most me.log.lastIndex. The next attempt is a new one if the reply is a success, or if nextIndex is not reply.prevLogIndex + 1. Then call sendEntries for the sender of the reply.',
  ],
  'skip-old-acknowledgment': [
    'A command and a heartbeat can bring a follower the same entries. What should the leader do when the second reply arrives?',
    'The reply is about the entries after reply.prevLogIndex, up to reply.lastIndex. Compare them with me.matchIndex[reply.from].',
    'The conditions: me.role is leader, reply.success and reply.lastIndex > reply.prevLogIndex, and reply.lastIndex is at most me.matchIndex[reply.from] (0 if there is none). The action does nothing.',
  ],
};
