// The experiments that the figures of chapter 14 invite a reader to carry out.

import type { Invitations } from '../../../lib/chapter/invitation.ts';
import { onlyLeads, xOn } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'lost-disk': {
    moves: ['crash A'],
    asks: 'Does x=1 survive if B keeps its disk?',
    shows: (moment) => onlyLeads(moment, 'B') && xOn(moment, 'B') === '1',
    conclusion: 'x=1 survives. C lacked it and could not win B’s vote, so B leads.',
  },
  'force-new-cluster': {
    moves: ['crash A'],
    asks: 'Does x=4 survive if only one node is gone?',
    shows: (moment) => onlyLeads(moment, 'B') && xOn(moment, 'B') === '4',
    conclusion: 'x=4 survives. B and C are a majority, and they elect B, which has it.',
  },
};
