// The experiments and switches that the figures of chapter 2 invite a reader to try.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'two-leaders-in-one-term': {
    moves: ['expire C'],
    asks: 'Which term does it lead?',
    outcome: {
      says: 'C made itself leader of term 1, just like A. It had not heard that this term was taken.',
      nodes: { A: { role: 'leader', currentTerm: 1 }, C: { role: 'leader', currentTerm: 1 } },
    },
    afterward: ({ contradiction }) => contradiction !== undefined,
  },
};

export const switches: Switches = {
  'newer-term-wins': {
    label: 'Reject a leader of an older term',
    without: [{ rule: 'refuse-stale-leader' }],
    outcome: {
      says: 'B gives way to the outdated A. Then A hears of term 2 and steps down, so nobody leads.',
      nodes: {
        A: { role: 'follower', currentTerm: 2 },
        B: { role: 'follower', currentTerm: 2 },
        C: { role: 'follower', currentTerm: 2 },
      },
    },
  },
};
