// The experiments that the figures of chapter 11 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { leadersAt } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'machine-replaced': {
    moves: ['crash B'],
    asks: 'Can A go on before D joins?',
    shows: (moment) => leadersAt(moment).length === 0,
    conclusion:
      'A is only one of three voters, so it steps down. D is running, but it isn’t a voter yet.',
  },
  'whole-new-cluster': {
    moves: ['crash B'],
    asks: 'Which old voter does A need now?',
    shows: (moment) => (moment.world.states.A?.commitIndex ?? 0) >= 2,
    conclusion:
      'A needed C. Without B, it takes both A and C to make a majority of the old voters.',
  },
};
