// The attacks of chapter 12.

import { chapter } from '../../../chapters/12-paxos/teaching/chapter.ts';
import { checkAttacks } from './check-attacks.ts';
import { student } from './students/12-paxos.ts';

checkAttacks(chapter, student, [
  [
    { 'count-promise': ['reply.term > me.currentTerm', ''] },
    'a promise for an earlier term',
    /keeps waiting/,
  ],
  [
    {
      'count-promise': [
        'reply.term === me.currentTerm',
        'me.promises = { ...me.promises, [reply.from]: null }',
      ],
    },
    'a promise for an earlier term',
    /reports.*proposes x=1.*In the end/,
  ],
  [
    { 'count-acceptance': ['true', 'reply.success', 'me.acceptedBy = [reply.from]'] },
    'an acceptance that arrives twice',
    /does not find/,
  ],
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
