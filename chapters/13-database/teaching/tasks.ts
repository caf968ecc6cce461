// What a student decides in the exercise of chapter 13.

import type { ExerciseTask } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, ExerciseTask>> = {
  'begin-read-round': {
    purpose: 'The leader starts the next round early, without waiting for its heartbeat timer.',
    when: { 'may start early': ['a read waits for the next round'] },
    writes: ['then'],
  },
};
