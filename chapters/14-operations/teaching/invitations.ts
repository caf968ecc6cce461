// What a reader can try in the figures (interactive runs) of chapter 14, keyed by the run's name.
// An invitation asks the reader to make some moves, such as crashing a node. A switch replays the
// run without a rule or a condition. A figure shows the sentence of an `outcome` once the nodes
// have the listed fields.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'lost-disk': {
    moves: ['crash A'],
    asks: 'Does x=1 survive if B keeps its disk?',
    outcome: {
      says: 'x=1 survives. C lacked it and could not win B’s vote, so B leads.',
      nodes: { B: { role: 'leader', machine: { x: '1' } }, C: { votedFor: 'B' } },
    },
  },
  'force-new-cluster': {
    moves: ['crash A'],
    asks: 'Does x=4 survive if only one node is gone?',
    outcome: {
      says: 'x=4 survives. B and C are a majority, and they elect B, which has it.',
      nodes: { B: { role: 'leader', machine: { x: '4' } }, C: { votedFor: 'B' } },
    },
  },
};

export const switches: Switches = {
  'broken-link-with-pre-vote': {
    label: 'Check for a current leader',
    without: [
      { rule: 'grant-pre-vote', condition: 'does not hear from a leader' },
      { rule: 'grant-vote', condition: 'does not hear from a leader' },
      { rule: 'disregard-candidate' },
    ],
    // After the recorded run ends, the cluster takes this many more steps by itself.
    steps: 5,
    outcome: {
      says: 'C starts term 2, B carries that term to A, and nobody leads.',
      nodes: {
        A: { role: 'follower', currentTerm: 2 },
        B: { role: 'follower', currentTerm: 2 },
        C: { role: 'candidate', currentTerm: 2 },
      },
    },
  },
};
