// What a reader can try in the figures (interactive runs) of chapter 10, keyed by the run's name. A
// switch replays the run without a rule or a condition. A figure shows the sentence of an `outcome`
// once the nodes have the listed fields.

import type { Switches } from '../../../lib/chapter/invitation.ts';

export const switches: Switches = {
  'starts-from-snapshot': {
    label: 'Replace old entries with a snapshot',
    without: [{ rule: 'compact-log' }],
    outcome: {
      says: 'Every node keeps its whole log. After a restart, B has to execute all seven entries.',
      nodes: {
        A: { snapshot: null },
        B: { snapshot: null, lastApplied: 7 },
        C: { snapshot: null },
      },
    },
  },
  'suffix-stays': {
    label: 'Keep the log if it matches',
    without: [
      { rule: 'discard-log', condition: 'the log does not have the last entry of the snapshot' },
    ],
    outcome: {
      says: 'C throws away x=4, which it has acknowledged. A commits it, but no other node has it.',
      nodes: {
        A: { commitIndex: 5, machine: { x: '4', y: '3' } },
        B: {
          log: [
            { term: 1, command: 'x=1' },
            { term: 1, command: 'x=2' },
            { term: 1, command: 'y=3' },
            { term: 2, command: 'no-op' },
          ],
        },
        C: { log: { lastIncludedIndex: 4, lastIncludedTerm: 2, entries: [] } },
      },
    },
  },
};
