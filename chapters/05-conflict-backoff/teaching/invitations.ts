// The experiments that the figures of chapter 5 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { onlyLeads, xOn } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'cut-off-leader': {
    moves: ['cut A'],
    asks: 'What becomes of x=1?',
    shows: (moment) => onlyLeads(moment, 'A') && xOn(moment, 'A') === '1',
    conclusion: 'A is back before anybody has replaced it, so it commits x=1 after all.',
  },
};
