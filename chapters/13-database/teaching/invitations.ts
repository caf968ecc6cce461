// The experiments that the figures of chapter 13 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { xOn } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'sent-before-written': {
    moves: ['restart A'],
    asks: 'Its log lacks x=1. Is that entry lost?',
    shows: (moment) => xOn(moment, 'A') === '1',
    conclusion: 'The followers had x=1. One of them was elected, and sent it back to A.',
  },
};
