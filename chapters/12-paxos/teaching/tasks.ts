// The rules that a student has to work out from their purpose alone, in the exercise of chapter 12.
// `when` maps each condition that the student writes to the reference conditions that it replaces.
// `writes` names the actions and functions that the student writes.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'count-promise': {
    purpose: 'A candidate notes who has replied, and what each of them had accepted.',
    when: { 'the reply counts': ['the reply is from the current term'] },
    writes: ['then'],
  },
};
