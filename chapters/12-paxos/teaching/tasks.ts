// What a student decides in the exercise of chapter 12.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'count-promise': {
    purpose: 'A candidate notes who has replied, and what each of them had accepted.',
    when: { 'the reply counts': ['the reply is from the current term'] },
    writes: ['then'],
  },
};
