// The experiments that the figures of chapter 9 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { leaderHasX, xOn } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'executed-once': {
    moves: ['crash A'],
    asks: 'Does Ann’s command survive?',
    shows: (moment) => leaderHasX(moment, 'a'),
    conclusion:
      'It survives: A had already sent it. The new leader has executed it once, so x is “a”.',
  },
  'full-replay': {
    moves: ['restart B'],
    asks: 'B kept its log, but how does it get x back?',
    shows: (moment) => xOn(moment, 'B') === '6' && moment.world.states.B?.lastApplied === 7,
    conclusion: 'B had to apply all seven entries, from the very first, to find that x is 6.',
  },
};
