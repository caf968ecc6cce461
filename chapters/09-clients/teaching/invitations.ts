// What a reader can try in the figures (interactive runs) of chapter 9, keyed by the run's name. An
// invitation asks the reader to make some moves, such as crashing a node. A switch replays the run
// without a rule or a condition. A figure shows the sentence of an `outcome` once the nodes have
// the listed fields.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';

export const invitations: Invitations = {
  'executed-once': {
    moves: ['crash A'],
    asks: 'Does Ann’s command survive if A never commits it?',
    outcome: {
      says: 'It survives: A had already sent it. The new leader has executed it once, so x is “a”.',
      nodes: { B: { role: 'leader', machine: { x: 'a' } } },
    },
  },
};

export const switches: Switches = {
  'read-waits': {
    label: 'Ask a majority before a read',
    without: [
      { rule: 'answer-reads', condition: 'a majority has replied since the oldest read arrived' },
    ],
    outcome: {
      says: 'A tells Ann that x is 1, after Ben was told that it is 2.',
      nodes: { A: { machine: { x: '1' }, waitingReads: [] }, B: { machine: { x: '2' } } },
      violates: 'Linearizability',
    },
  },
};
