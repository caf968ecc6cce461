// The attacks of chapter 2.

import { chapter } from '../../../chapters/02-terms/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { student } from './students/02-terms.ts';

const slip = slipsOf(student);

checkAttacks(chapter, student, [
  [slip('adopt-newer-term', '>', '>='), "a reply from the leader's own term", /Your A steps down/],
  [slip('adopt-newer-term', '>', '!=='), 'a message from an older term', /goes back to term 1/],
  [
    slip('adopt-newer-term', /(if .*);\n([^]*)/, '$2; $1'),
    'a timer that ran out long ago',
    /no election timer running/,
  ],
  [
    slip('refuse-stale-leader', '<', '>'),
    'an old leader that has not heard the news',
    /resets its election timer/,
    /Does your condition hold/,
  ],
  [{ 'become-leader': [''] }, 'the first heartbeat of a new term', /sends nothing to A or B/],
]);
