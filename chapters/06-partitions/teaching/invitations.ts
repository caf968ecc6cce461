// The experiments that the figures of chapter 6 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { onlyLeads } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'minority-returns': {
    moves: ['expire C', 'expire C', 'expire C'],
    asks: 'How far can its term climb?',
    shows: (moment) =>
      (moment.world.states.C?.currentTerm ?? 0) >= 4 &&
      onlyLeads(moment, 'A') &&
      moment.world.states.A?.currentTerm === 1,
    conclusion:
      'Each timeout raises C’s term, without limit. A notices nothing, and still leads term 1.',
  },
};
