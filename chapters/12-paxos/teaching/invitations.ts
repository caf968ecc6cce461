// What a reader can try in the figures (interactive runs) of chapter 12, keyed by the run's name. A
// switch replays the run without a rule or a condition. A figure shows the sentence of an `outcome`
// once the nodes have the listed fields.

import type { Switches } from '../../../lib/chapter/invitation.ts';

export const switches: Switches = {
  duel: {
    label: 'Keep your promise',
    without: [{ rule: 'accept', condition: 'no newer term was promised' }],
    outcome: {
      says: 'C accepted x=1 earlier, and now x=2, so both are chosen.',
      nodes: {
        A: { chosen: 'x=1', acceptedBy: ['A', 'C'] },
        B: { chosen: 'x=2', acceptedBy: ['B', 'C'] },
      },
      violates: 'One value is chosen',
    },
  },
};
