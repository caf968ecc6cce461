// The attacks of chapter 12. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import { chapter } from '../../../chapters/12-paxos/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/12-paxos.ts';

checkAttacks(chapter, student, [
  // A candidate counts no promise for its own term.
  [
    { 'count-promise': ['reply.term > me.currentTerm', ''] },
    'a promise for an earlier term',
    /It keeps waiting, although a majority has promised/,
  ],

  // A candidate counts a promise, but forgets the accepted value that it reports.
  [
    {
      'count-promise': [
        'reply.term === me.currentTerm',
        'me.promises = { ...me.promises, [reply.from]: null }',
      ],
    },
    'a promise for an earlier term',
    // "B promises A's current term, and reports that it has accepted x=2. Your A proposes x=1. In
    // the end, A believes that x=1 is chosen, and C that x=2 is."
    /reports.*proposes x=1.*In the end/,
  ],

  // Each acceptance replaces the earlier ones, so they never add up to a majority.
  [
    { 'count-acceptance': ['true', 'reply.success', 'me.acceptedBy = [reply.from]'] },
    'an acceptance that arrives twice',
    /does not find x=1 chosen/,
  ],

  // A leader finds a value chosen, but does not broadcast it.
  [
    {
      choose: [
        "me.role === 'leader'",
        'me.acceptedBy.length >= majority(me)',
        'me.chosen = me.accepted.command',
      ],
    },
    'a proposal that reaches only a minority',
    /does not tell D/,
  ],
]);
