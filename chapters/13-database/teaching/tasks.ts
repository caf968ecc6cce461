// The rules that a student has to work out from their purpose alone, in the exercise of chapter 13.
// `when` maps each condition that the student writes to the reference conditions that it replaces.
// `writes` names the actions and functions that the student writes.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'begin-read-round': {
    purpose: 'The leader starts the next round early, without waiting for its heartbeat timer.',
    when: { 'may start early': ['a read waits for the next round'] },
    writes: ['then'],
  },
};
