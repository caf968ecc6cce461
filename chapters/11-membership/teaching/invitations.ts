// What a reader can try in the figures (interactive runs) of chapter 11, keyed by the run's name.
// An invitation asks the reader to make some moves, such as crashing a node. A switch replays the
// run without a rule or a condition. A figure shows the sentence of an `outcome` once the nodes
// have the listed fields, and keeps it while `afterward` holds.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'machine-replaced': {
    moves: ['crash B'],
    asks: 'Can A go on before D joins?',
    outcome: {
      says: 'A is only one of three voters, so it steps down. D is running, but it isn’t a voter yet.',
      nodes: { A: { role: 'follower', currentTerm: 1, configuration: [['A', 'B', 'C']] } },
    },
    afterward: ({ world }) => world.states.A?.role !== 'leader',
  },
  'whole-new-cluster': {
    moves: ['crash B'],
    asks: 'Which old voter does A need now?',
    outcome: {
      says: 'A needed C. Without B, it takes both A and C to make a majority of the old voters.',
      nodes: { A: { commitIndex: 2 }, B: { log: [{ term: 1, command: 'no-op' }] } },
    },
    afterward: ({ world }) => (world.states.A?.commitIndex ?? 0) >= 2,
  },
};

export const switches: Switches = {
  'own-entry-first': {
    label: 'Commit your own entry first',
    without: [{ rule: 'begin-change', condition: 'an entry of its own term is committed' }],
    outcome: {
      says: 'B commits its change with C alone, and A is elected without it.',
      nodes: {
        A: { role: 'leader', currentTerm: 3, configuration: [['A', 'B', 'C', 'D', 'E']] },
        B: { commitIndex: 3, configuration: [['B', 'C', 'D']] },
        D: { log: [{ term: 1, command: 'no-op' }] },
      },
      violates: 'Leader Completeness',
    },
  },
  'joint-consensus': {
    label: 'Use a joint configuration',
    without: [{ rule: 'change-one', condition: 'one node is added or removed' }],
    outcome: {
      says: 'While cut off, A commits the change with D and E. B is elected without it.',
      nodes: {
        A: { commitIndex: 2, configuration: [['A', 'B', 'C', 'D', 'E']] },
        B: { role: 'leader', currentTerm: 2, configuration: [['A', 'B', 'C']] },
      },
      violates: 'Leader Completeness',
    },
  },
};
