// The attacks of chapter 9.

import { chapter } from '../../../chapters/09-clients/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { student } from './students/09-clients.ts';

const slip = slipsOf(student);

const twice = 'a command that is in the log twice';
const replaced = 'a read at a leader that has been replaced';

checkAttacks(chapter, student, [
  [slip('apply-committed', 'me.machine = store;', ''), twice, /holds nothing for x/],
  [
    slip('apply-committed', 'if (client)', "if (client && me.role === 'leader')"),
    twice,
    /Your B executes both/,
  ],
  [slip('apply-committed', '...me.sessions,', ''), twice, /returns abcb/],
  [slip('apply-committed', ' && session.sequence > sequence', ''), twice, /should have made it ab/],
  [
    slip('apply-committed', /> sequence[^]*>= sequence/, '=== sequence'),
    'a late copy of an earlier command',
    /from ab to aba/,
  ],
  [slip('read-by-index', 'me.round }', 'me.round - 1 }'), replaced, /answers 1 before/],
  [
    slip('read-by-index', /(startRound.*;)([^]*)/, '$2; $1'),
    replaced,
    /round \d had been confirmed before the read/,
  ],
  [
    {
      'read-by-index': [
        'true',
        `if (me.log.termAt(me.commitIndex) !== me.currentTerm) return; ${student(() => true)['read-by-index'][1]}`,
      ],
    },
    'a read at a leader that was just elected',
    /has not answered.*ask again/,
    /if the rule did not fire/,
  ],
  [slip('read-by-index', 'readIndex: me.commitIndex', '$& + 1'), replaced, /no result/],
  [
    slip('read-by-index', /me.log.termAt.*/, 'me.commitIndex > 0'),
    'a read at a leader that was just elected',
    /readIndex 4, .*at index 5.*vanished/,
  ],
  [
    { 'note-round': ['reply.term > me.currentTerm'] },
    'a reply to a round of an earlier term',
    /no result/,
  ],
  [
    slip('read-by-lease', 'holdsLease(me)', "me.role === 'leader'"),
    'a lease that has run out',
    /overwritten/,
  ],
  [{ 'grant-vote': ['me.leaderId === null'] }, 'an election during a lease', /trusting its lease/],
  [{ 'grant-vote': ['me.commitIndex === 0'] }, 'an election during a lease', /too strict/],
]);
