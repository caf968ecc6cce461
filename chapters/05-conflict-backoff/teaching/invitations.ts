// What the figures (the interactive runs in the lesson) of chapter 5 invite a reader to try, by the
// name of the run. An invitation asks for a few moves, such as crashing a node, and a switch
// replays the run without a rule or a part of one. Each `outcome` has a sentence to show, and the
// values of the nodes' fields that make it true.

import type { Invitations, Switches } from '../../../lib/chapter/invitation.ts';
import { compareLogs, voteForB } from '../../04-replication/teaching/invitations.ts';

export const invitations: Invitations = {
  'write-survives': voteForB,
  'cut-off-leader': {
    moves: ['cut A'],
    asks: 'What becomes of x=1?',
    outcome: {
      says: 'A is back before anybody has replaced it, so it commits x=1 after all.',
      nodes: { A: { role: 'leader', currentTerm: 1, commitIndex: 1, machine: { x: '1' } } },
    },
  },
};

export const switches: Switches = {
  'write-survives': compareLogs,
  'conflict-repaired': {
    label: 'Resolve conflicts',
    without: [{ rule: 'truncate-conflict' }],
    outcome: {
      says: 'B keeps x=2 and x=3, where A has y=1 and y=2. Yet A believes that their logs match.',
      nodes: {
        A: {
          matchIndex: { B: 3, C: 0 },
          log: [
            { term: 1, command: 'x=1' },
            { term: 2, command: 'y=1' },
            { term: 2, command: 'y=2' },
          ],
        },
        B: {
          log: [
            { term: 1, command: 'x=1' },
            { term: 1, command: 'x=2' },
            { term: 1, command: 'x=3' },
          ],
        },
      },
    },
  },
  'only-what-conflicts': {
    label: 'Look for a conflict first',
    without: [{ rule: 'truncate-conflict', condition: 'an entry conflicts with the log' }],
    outcome: {
      says: 'The late copy makes B delete y=1. It is committed, and now only A has it.',
      nodes: {
        A: {
          commitIndex: 2,
          log: [
            { term: 1, command: 'x=1' },
            { term: 2, command: 'y=1' },
          ],
        },
        B: { log: [{ term: 1, command: 'x=1' }] },
        C: { log: [{ term: 1, command: 'x=1' }] },
      },
    },
  },
};
