// The attacks of chapter 1. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import test from 'tape';
import { chapter } from '../../../chapters/01-roles/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { screenAt } from './screens.ts';
import { student } from './students/01-roles.ts';

/** `slip(rule, right, wrong)` is the student's correct code for a rule, with one replacement. */
const slip = slipsOf(student);

checkAttacks(chapter, student, [
  // A node whose election timer runs out stays a follower.
  [
    slip('start-election', 'candidate', 'follower'),
    'a cluster without a leader',
    /ends up as a follower/,
  ],

  // A candidate never takes the role of leader.
  [
    slip('become-leader', "me.role = 'leader'", ''),
    'a leader that nobody knows of',
    /Your A ends up as a candidate/,
  ],

  // After a heartbeat, the leader restarts the wrong timer.
  [
    slip('send-heartbeats', 'HeartbeatTimer', 'ElectionTimer'),
    'a heartbeat timer that runs out',
    /no timer will make it send the next/,
    /How often does a timer run out/,
  ],

  // A node that hears from a leader becomes a candidate.
  [
    slip('follow-leader', "'follower'", "'candidate'"),
    'an election timer that keeps counting',
    /ends up as a candidate/,
  ],
]);

test('no screen of `watch` speaks of terms or guarantees, which this chapter does not have', async (t) => {
  for (const attackIndex of chapter.attacks.keys()) {
    // The student has survived the earlier attacks, and loses this one.
    const { screen } = await screenAt(chapter, { attack: attackIndex + 1, hasOthersRight: true });

    // The drawing of the lost run has a title such as "after step 2 (! split brain)".
    t.match(screen, /after step \d/);
    t.doesNotMatch(screen, /\bterm|undefined|guarantee/i);
  }
});
