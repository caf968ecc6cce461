// The attacks of chapter 2. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/02-terms/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { student } from './students/02-terms.ts';

/** `slip(rule, right, wrong)` is the student's correct code for a rule, with one replacement. */
const slip = slipsOf(student);

checkAttacks(chapter, student, [
  // In `message.term > me.currentTerm`, the node's own term counts as newer.
  [slip('adopt-newer-term', '>', '>='), "a reply from the leader's own term", /Your A steps down/],

  // In the same condition, an older term counts as newer.
  [slip('adopt-newer-term', '>', '!=='), 'a message from an older term', /goes back to term 1/],

  // The first statement, `if (me.role === 'leader') act.restartElectionTimer()`, moves to the end,
  // where the node is a follower already.
  [
    slip('adopt-newer-term', /(if .*);\n([^]*)/, '$2; $1'),
    'a timer that ran out long ago',
    /no election timer running/,
  ],

  // The condition `heartbeat.term < me.currentTerm` is reversed.
  [
    slip('refuse-stale-leader', '<', '>'),
    'an old leader that has not heard the news',
    /resets its election timer/,
    /Does your condition hold/,
  ],

  // A new leader sends no heartbeat.
  [{ 'become-leader': [''] }, 'the first heartbeat of a new term', /sends nothing to A or B/],
]);
