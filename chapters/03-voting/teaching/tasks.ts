// The rules in chapter 3's exercise that a student has to work out from their purpose alone. `when`
// gives the student one neutrally named condition to write, in place of the listed conditions of
// the reference rule. `writes` lists the actions and functions that the student writes.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'grant-vote': {
    purpose: 'A node answers a candidate that asks for its vote.',
    when: { 'the candidate gets my vote': ['has not voted for another candidate this term'] },
    writes: ['then'],
    note: 'A voter gives its candidate time to win, so begin `then` with act.restartElectionTimer().',
  },
  'adopt-newer-term': {
    purpose: 'A node that sees a newer term moves on to it.',
    writes: ['also'],
  },
  'count-vote': {
    purpose: 'A candidate collects votes.',
    when: {
      'the vote counts': [
        'the reply is from the current term',
        'the vote was granted',
        'the voter has not been counted yet',
      ],
    },
  },
  'become-leader': {
    purpose: 'A candidate that has won the election becomes leader.',
    writes: ['majority'],
    note: 'A cluster has one to seven nodes, and `majority` must be right for each size.',
    // The function is also tested directly. `bySize` has its results for one to seven nodes.
    exactResults: {
      function: 'majority',
      meaning: 'the size of a quorum',
      bySize: [1, 2, 2, 3, 3, 4, 4],
    },
  },
};
