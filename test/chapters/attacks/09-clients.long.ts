// The attacks of chapter 9. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/09-clients/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { student } from './students/09-clients.ts';

/** `slip(rule, right, wrong)` is the student's correct code for a rule, with one replacement. */
const slip = slipsOf(student);

const solvedRules = student(() => true);
const [, correctReadAction] = solvedRules['read-by-index'];

checkAttacks(chapter, student, [
  // A node executes a command, but does not keep the new state.
  [
    slip('apply-committed', 'me.machine = store;', ''),
    'a command that is in the log twice',
    /holds nothing for x/,
  ],

  // Only the leader records sessions.
  [
    slip('apply-committed', 'if (client)', "if (client && me.role === 'leader')"),
    'a command that is in the log twice',
    /Your B executes both/,
  ],

  // Recording one client's session erases those of the others.
  [
    slip('apply-committed', '...me.sessions,', ''),
    'a command that is in the log twice',
    /returns abcb/,
  ],

  // Every command of a client that has a session is skipped as outdated.
  [
    slip('apply-committed', ' && session.sequence > sequence', ''),
    'a command that is in the log twice',
    /should have made it ab/,
  ],

  // The checks for an older and for a repeated sequence number become one, for a repeated number
  // only. So an older command is executed again.
  [
    slip('apply-committed', /> sequence[^]*>= sequence/, '=== sequence'),
    'a late copy of an earlier command',
    /from ab to aba/,
  ],

  // A read waits for the round before the one that it starts.
  [
    slip('read-by-index', 'me.round }', 'me.round - 1 }'),
    'a read at a leader that has been replaced',
    /answers 1 before it hears from anybody/,
  ],

  // `startRound` moves from the start of the action to its end, so the read waits for the old
  // round.
  [
    slip('read-by-index', /(startRound.*;)([^]*)/, '$2; $1'),
    'a read at a leader that has been replaced',
    // "Your A answers 1 before it hears from anybody: round 2 had been confirmed before the read
    // arrived."
    /round \d had been confirmed before the read/,
  ],

  // The check for a committed entry of the leader's term moves from the condition into the action.
  // So the rule takes an early read, and then drops it.
  [
    {
      'read-by-index': [
        'true',
        `if (me.log.termAt(me.commitIndex) !== me.currentTerm) return; ${correctReadAction}`,
      ],
    },
    'a read at a leader that was just elected',
    // "Your B takes the read, but has not answered it even a heartbeat after that commit. Ann has
    // to time out and ask again."
    /has not answered.*ask again/,
    /if the rule did not fire/,
  ],

  // A read waits for the index after commitIndex. `$&` stands for the replaced text.
  [
    slip('read-by-index', 'readIndex: me.commitIndex', '$& + 1'),
    'a read at a leader that has been replaced',
    /gives her no result/,
  ],

  // A leader serves reads once any entry is committed, not only one of its own term.
  [
    slip('read-by-index', /me.log.termAt.*/, 'me.commitIndex > 0'),
    'a read at a leader that was just elected',
    // "Your B gives the read readIndex 4, and answers 1, although x=2 is in its log at index 5. To
    // Ann, Ben's write has vanished."
    /readIndex 4, .*at index 5.*vanished/,
  ],

  // A reply confirms a round only if it is from a newer term.
  [
    { 'note-round': ['reply.term > me.currentTerm'] },
    'a reply to a round of an earlier term',
    /gives her no result/,
  ],

  // A leader answers a read without checking its lease.
  [
    slip('read-by-lease', 'holdsLease(me)', "me.role === 'leader'"),
    'a lease that has run out',
    /a value that is already overwritten/,
  ],

  // A node votes if it knows of no leader in the new term, even if it has just heard the old one.
  [{ 'grant-vote': ['me.leaderId === null'] }, 'an election during a lease', /trusting its lease/],

  // A node votes only as long as nothing is committed.
  [
    { 'grant-vote': ['me.commitIndex === 0'] },
    'an election during a lease',
    /The rule is too strict/,
  ],
]);
