// What the figures (the interactive runs in the lesson) of chapter 6 invite a reader to try, by the
// name of the run. An invitation asks for a few moves, such as crashing a node, and a switch
// replays the run without a rule or a part of one. Each `outcome` has a sentence to show, and the
// values of the nodes' fields that make it true.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'minority-returns': {
    moves: ['expire C', 'expire C', 'expire C'],
    asks: 'How far can its term climb?',
    outcome: {
      says: 'Each timeout raises C’s term, without limit. A notices nothing, and still leads term 1.',
      nodes: { A: { role: 'leader', currentTerm: 1 }, C: { currentTerm: 4 } },
    },
    // The sentence stays on the screen while this holds, even if the fields change.
    afterward: ({ world: { states } }) => states.A?.role === 'leader' && states.A.currentTerm === 1,
  },
};

export const switches: Switches = {
  'figure-8-d': {
    label: 'This chapter’s commit rule',
    // With `asBefore`, the rule is not removed, but goes back to its earlier version.
    without: [{ rule: 'advance-commit-index', asBefore: true }],
    outcome: {
      says: 'A commits x=2, and E commits x=3 at the same index.',
      nodes: {
        A: { commitIndex: 2, machine: { x: '2' } },
        E: { commitIndex: 3, machine: { x: '3' } },
      },
      violates: 'State Machine Safety',
    },
  },
  'leader-steps-down': {
    label: 'CheckQuorum',
    without: [{ rule: 'step-down' }],
    outcome: {
      says: 'A still leads and takes x=2, too. Both clients are left waiting.',
      nodes: {
        A: {
          role: 'leader',
          commitIndex: 1,
          log: [
            { term: 1, command: 'no-op' },
            { term: 1, command: 'x=1' },
            { term: 1, command: 'x=2' },
          ],
        },
      },
    },
  },
};
