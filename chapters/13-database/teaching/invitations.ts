// The switches that the figures of chapter 13 invite a reader to try.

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
