// The switches that the figures of chapter 8 invite a reader to try.

import type { Switches } from '../../../lib/chapter/invitation.ts';

export const switches: Switches = {
  'vote-remembered': {
    label: 'Write the vote to disk',
    without: [{ rule: 'grant-vote', asBefore: true }],
    outcome: {
      says: 'B forgets its vote and votes again, so A and C both lead term 1.',
      nodes: {
        A: { role: 'leader', currentTerm: 1 },
        B: { currentTerm: 1, votedFor: 'C' },
        C: { role: 'leader', currentTerm: 1 },
      },
      violates: 'Election Safety',
    },
  },
};
