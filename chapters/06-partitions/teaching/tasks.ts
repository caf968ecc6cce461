// The parts of each rule that a student has to work out in the exercise of chapter 6. `writes`
// lists the actions and functions to write. `when` maps each condition to write to the conditions
// of the reference rule that it replaces.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'advance-commit-index': {
    purpose: 'The leader commits entries, but never one that could still be lost.',
    when: {
      'more can be committed': ['a majority has stored an uncommitted entry from the current term'],
    },
    writes: ['then'],
  },
  'become-leader': {
    purpose: 'A candidate that has won the election takes over as leader.',
    writes: ['then'],
    note: 'A leader now uses its election timer, too (see step-down), so restart it.',
  },
  'step-down': {
    purpose: 'A leader that is cut off becomes a follower, and forgets that it led.',
    when: { 'is cut off': ['has not heard from a majority'] },
    writes: ['then'],
    note: 'A leader checks this at each election timeout. Finished rules fill me.heardFrom, and empty it after the check.',
  },
};
