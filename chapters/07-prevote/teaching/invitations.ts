// What the figures (the interactive runs in the lesson) of chapter 7 invite a reader to try, by the
// name of the run. An invitation asks for a few moves, such as crashing a node, and a switch
// replays the run without a rule or a part of one. Each `outcome` has a sentence to show, and the
// values of the nodes' fields that make it true.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  stalled: {
    moves: ['crash A'],
    asks: 'Are B and C better off without it?',
    outcome: {
      says: 'Once A’s heartbeats stop, B and C can elect a leader.',
      nodes: { B: { votedFor: 'C' }, C: { role: 'leader', currentTerm: 2 } },
    },
  },
};

export const switches: Switches = {
  'returns-in-peace': {
    label: 'Check for a current leader',
    without: [{ rule: 'grant-pre-vote', condition: 'does not hear from a leader' }],
    // After the recorded run ends, the cluster takes this many more steps by itself.
    steps: 4,
    outcome: {
      says: 'C wins its pre-vote, and deposes A, a healthy leader.',
      nodes: { A: { role: 'follower', currentTerm: 2 }, C: { role: 'leader', currentTerm: 2 } },
    },
  },
};
