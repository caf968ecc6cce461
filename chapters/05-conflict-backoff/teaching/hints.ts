// The hints for the exercise of chapter 5, by the name of the rule. Each rule has three hints,
// which go from a question to nearly the answer.

import type { HintsByRule } from '../../../lib/chapter/scenario.ts';

export const hints: HintsByRule = {
  'truncate-conflict': [
    "The logs match up to prevLogIndex, and the follower's may go on after that. Which of its entries have to go? See Fig. 2 AppendEntries 3.",
    'The condition calls me.log.firstConflict with the index of the first new entry, append.prevLogIndex + 1. To delete entries, use me.log.upTo.',
    'The condition is `me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined`. In `then`: `const conflict = me.log.firstConflict(append.prevLogIndex + 1, append.entries); if (conflict !== undefined) me.log = me.log.upTo(conflict - 1);`.',
  ],
  'check-consistency': [
    "The logs don't match at prevLogIndex. There are two possible reasons: this log is too short, or it has another term there. What would help the leader in each case? See thesis §4.2.1, and the end of §5.3.",
    'me.log.termAt(append.prevLogIndex) tells you which case it is. If the log is too short, you need me.log.lastIndex. If it has another term, you need me.log.firstIndexOf.',
    'In `hintFor`: `const conflictTerm = me.log.termAt(append.prevLogIndex) ?? 0; return { conflictTerm, conflictIndex: conflictTerm === 0 ? me.log.lastIndex + 1 : me.log.firstIndexOf(conflictTerm) };`. The reply is `{ ...replyTo(me, append, false), ...hintFor(me, append) }`.',
  ],
  'jump-back': [
    "A rejection names a term, and where the follower's entries of that term begin. Could the leader's log have some of those entries, too? See the end of §5.3.",
    'If the leader has entries of conflictTerm, too, the logs may match up to the last of them: see me.log.lastIndexOf. And a rejection may arrive after the follower has acknowledged those entries: see me.matchIndex.',
    'The leader goes back if `reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)`, and the reply is a rejection from its own term with `reply.prevLogIndex + 1 === me.nextIndex[reply.from]`. In `then`: `const last = me.log.lastIndexOf(reply.conflictTerm); me.nextIndex[reply.from] = Math.min(last > 0 ? last + 1 : reply.conflictIndex, reply.prevLogIndex);`.',
  ],
  'catch-up': [
    'A message carries only a few entries. Should a follower that lacks many of them have to wait for the next heartbeat each time?',
    'Compare me.nextIndex[reply.from] with me.log.lastIndex. The first two conditions are the same as in jump-back. The rejected attempt began at reply.prevLogIndex + 1, and jump-back has already run.',
    'The follower lacks entries if its nextIndex is at most me.log.lastIndex. The next attempt is a new one if the reply is a success, or if nextIndex is not reply.prevLogIndex + 1. Then call sendEntries for the sender of the reply.',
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
  'skip-old-acknowledgment': [
    'A command and a heartbeat can bring a follower the same entries. What should the leader do when the second reply arrives?',
    'The reply is about the entries after reply.prevLogIndex, up to reply.lastIndex. Compare them with me.matchIndex[reply.from].',
    'The conditions: me.role is leader, reply.success and reply.lastIndex > reply.prevLogIndex, and reply.lastIndex is at most me.matchIndex[reply.from] (0 if there is none). The action does nothing.',
  ],
};
