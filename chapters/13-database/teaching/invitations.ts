// What a reader can try in the figures (interactive runs) of chapter 13, keyed by the run's name. A
// switch replays the run without a rule or a condition. A figure shows the sentence of an `outcome`
// once the nodes have the listed fields.

import type { Switches } from '../../../lib/chapter/invitation.ts';

export const switches: Switches = {
  'sent-together': {
    label: 'Keep followers caught up',
    without: [{ rule: 'catch-up' }],
    outcome: {
      says: 'B has replied, but y=2 and z=3 are still unsent, and their clients wait.',
      nodes: {
        A: {
          commitIndex: 2,
          log: [
            { term: 1, command: 'no-op' },
            { term: 1, command: 'x=1' },
            { term: 1, command: 'y=2' },
            { term: 1, command: 'z=3' },
          ],
        },
        B: {
          log: [
            { term: 1, command: 'no-op' },
            { term: 1, command: 'x=1' },
          ],
        },
      },
    },
  },
};
