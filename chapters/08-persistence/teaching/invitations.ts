// The switches in the figures (the interactive runs in the lesson) of chapter 8, by the name of the
// run. A switch replays the run without a rule, or with the rule as an earlier chapter had it
// (`asBefore`). Its `outcome` has a sentence to show, and the values of the nodes' fields that make
// it true.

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
