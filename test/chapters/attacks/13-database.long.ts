// The attacks of chapter 13. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/13-database/teaching/chapter.ts';
import { checkAttacks, slipsOf } from './check-attacks.ts';
import { student } from './students/13-database.ts';

/** `slip(rule, right, wrong)` is the student's correct code for a rule, with one replacement. */
const slip = slipsOf(student);

/** Like `slip`, for a rule whose only code is a whole action. */
function slipInAction(rule: string, right: string, wrong: string) {
  const solvedRules = student(() => true);
  const [{ body }] = solvedRules[rule];
  return { [rule]: [{ body: body.replace(right, wrong) }] };
}

checkAttacks(chapter, student, [
  // The exercise's code is left as it is, so a leader sends a message for every write.
  [{ 'append-command': [''] }, 'a burst of writes', /sends B 4 messages/],

  // A leader catches a follower up without the `large` limits, so it sends only a few entries.
  [
    { 'catch-up': ['reply.round === me.round', 'sendNext(me, reply.from, act)'] },
    'a reply that crosses a heartbeat',
    /B still lacks/,
  ],

  // A read waits for the round that is already under way, not for the next one.
  [
    {
      'read-by-index': [
        {
          body: 'me.waitingReads = [...me.waitingReads, { command: request.command, ...whose(request), readIndex: me.commitIndex, round: me.round }]',
        },
      ],
    },
    'a reply that is older than the read',
    /tells her that x is 1/,
  ],

  // The exercise's code is left as it is, so a leader starts a round for every read.
  [{ 'read-by-index': [''] }, 'a burst of reads', /sends B 4 messages/],

  // Any node starts a round after any event.
  [
    { 'begin-read-round': ['true', 'startRound(me, act, large)'] },
    'rounds that nobody waits for',
    /although it does not lead/,
  ],

  // A leader starts a round only if at least two reads are waiting.
  [
    { 'begin-read-round': ['me.waitingReads.length > 1', 'startRound(me, act, large)'] },
    'rounds that nobody waits for',
    /leaves her waiting/,
  ],

  // A leader sends at once if all earlier entries are committed, even to a follower that lags.
  [
    slipInAction(
      'append-command',
      'me.nextIndex[peer] === me.log.lastIndex',
      'me.commitIndex === me.log.lastIndex - 1',
    ),
    'a burst of writes',
    /C is slow. Your A sends C 4 messages/,
  ],

  // The round for a read is sent without the `large` limits.
  [
    slipInAction('read-by-index', 'startRound(me, act, large)', 'startRound(me, act)'),
    'a burst of reads',
    // "Your A postpones its heartbeat, and C still lacks 5 of them after that round's message."
    /postpones its heartbeat, and C still lacks \d+ of them/,
  ],

  // The round for the reads that have been waiting is sent without the `large` limits.
  [
    slip('begin-read-round', 'startRound(me, act, large)', 'startRound(me, act)'),
    'rounds that nobody waits for',
    // "Your A postpones its heartbeat, and C still lacks 6 of them after that round's message."
    /postpones its heartbeat, and C still lacks \d+ of them/,
  ],
]);
