// What a reader can try in the interactive figures of chapter 2, by the name of the figure's run.
// An invitation suggests moves, such as `expire C` (C's timer runs out), and asks what will happen.
// A switch replays the run without a rule or a condition. The sentence of an `outcome` appears once
// the nodes have the listed fields.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'two-leaders-in-one-term': {
    moves: ['expire C'],
    asks: 'Which term does it lead?',
    outcome: {
      says: 'C made itself leader of term 1, just like A. It had not heard that this term was taken.',
      nodes: { A: { role: 'leader', currentTerm: 1 }, C: { role: 'leader', currentTerm: 1 } },
    },
    // The sentence stays on the screen while this holds, even if the fields change.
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
