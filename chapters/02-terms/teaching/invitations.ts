// The experiments that the figures of chapter 2 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { leadersAt } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'two-leaders-in-one-term': {
    moves: ['expire C'],
    asks: 'Which term does it lead?',
    shows: (moment) =>
      leadersAt(moment).join() === 'A,C' && moment.world.states.C?.currentTerm === 1,
    afterward: (moment) => moment.contradiction !== undefined,
    conclusion:
      'C made itself leader of term 1, just like A. It had not heard that this term was taken.',
  },
};
