// The experiments that the figures of chapter 9 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { leaderHasX } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'executed-once': {
    moves: ['crash A'],
    asks: 'Does Ann’s command survive if A never commits it?',
    shows: (moment) => leaderHasX(moment, 'a'),
    conclusion:
      'It survives: A had already sent it. The new leader has executed it once, so x is “a”.',
  },
};
