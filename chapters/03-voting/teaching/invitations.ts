// What a reader can try in the interactive figures of chapter 3, by the name of the figure's run. A
// switch replays the run without a rule or a condition. The sentence of an `outcome` appears once
// the nodes have the listed fields.

import type { Switches } from '../../../lib/chapter/invitation.ts';

export const switches: Switches = {
  'one-vote-a-term': {
    label: 'One vote per term',
    without: [{ rule: 'grant-vote', condition: 'has not voted for another candidate this term' }],
    outcome: {
      says: 'Every node votes twice. C’s two votes are enough to make both A and B leader of term 1.',
      nodes: {
        A: { role: 'leader', currentTerm: 1, votedFor: 'B', votesGranted: ['A', 'C'] },
        B: { role: 'leader', currentTerm: 1, votedFor: 'A', votesGranted: ['B', 'C'] },
      },
      violates: 'Election Safety',
    },
  },
  'late-vote': {
    label: 'Check the term of a vote',
    without: [{ rule: 'count-vote', condition: 'the reply is from the current term' }],
    outcome: {
      says: 'A counted B’s old vote, and C its new one, so both lead term 2.',
      nodes: {
        A: { role: 'leader', currentTerm: 2, votesGranted: ['A', 'B'] },
        B: { currentTerm: 2, votedFor: 'C' },
        C: { role: 'leader', currentTerm: 2 },
      },
      violates: 'Election Safety',
    },
  },
};
