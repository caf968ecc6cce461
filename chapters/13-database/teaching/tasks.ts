// What a student decides in the exercise of chapter 13.

import type { Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'begin-read-round': {
    purpose: 'The leader starts the next round early, without waiting for its heartbeat timer.',
    when: { 'may start early': ['a read waits for the next round'] },
    writes: ['then'],
  },
};
