// What a student decides in the exercise of chapter 13.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'begin-read-round': {
    purpose: 'The leader starts the next round early, without waiting for its heartbeat timer.',
    when: { 'may start early': ['a read waits for the next round'] },
    writes: ['then'],
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'rounds that nobody waits for',
    rule: 'begin-read-round',
    condition: 'a read waits for the next round',
    hints: [
      'Who needs this round? And what happens once a majority has replied to it?',
      'An extra round is there to confirm reads, and one round serves all that have arrived before it (thesis §6.4). If no read waits for it, the heartbeats are enough. Otherwise, each round sets off the next, as fast as the network allows.',
      'The condition is `me.waitingReads.some((read) => read.round > me.round)`.',
    ],
  },
];
