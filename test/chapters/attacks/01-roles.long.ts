// The attacks of chapter 1.

import test from 'tape';
import { chapter } from '../../../chapters/01-roles/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { screenAfter } from './screens.ts';
import { student } from './students/01-roles.ts';

const slip = slipsOf(student);

checkAttacks(chapter, student, [
  [
    slip('start-election', 'candidate', 'follower'),
    'a cluster without a leader',
    /ends up as a follower/,
  ],
  [slip('become-leader', "me.role = 'leader'", ''), 'a leader that nobody knows of', /a candidate/],
  [
    slip('send-heartbeats', 'HeartbeatTimer', 'ElectionTimer'),
    'a heartbeat timer that runs out',
    /no timer will make it send the next/,
    /How often does a timer run out/,
  ],
  [
    slip('follow-leader', "'follower'", "'candidate'"),
    'an election timer that keeps counting',
    /ends up as a candidate/,
  ],
]);

test('no screen speaks of terms or guarantees, which this chapter does not have', async (t) => {
  for (const place of chapter.attacks.keys()) {
    const { screen } = await screenAfter(chapter, student, place, { hasOthersRight: true });
    t.match(screen, /after step \d/);
    t.doesNotMatch(screen, /\bterm|undefined|guarantee/i);
  }
});
