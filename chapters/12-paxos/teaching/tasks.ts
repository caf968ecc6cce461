// What a student decides in the exercise of chapter 12.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'count-promise': {
    purpose: 'A candidate notes who has replied, and what each of them had accepted.',
    when: { 'the reply counts': ['the reply is from the current term'] },
    writes: ['then'],
  },
};

export const decisions: readonly Decision[] = [
  {
    attack: 'a promise for an earlier term',
    rule: 'count-promise',
    condition: 'the reply is from the current term',
    hints: [
      'What exactly did the sender promise, and what may it have accepted since?',
      'A proposer needs a majority of promises for the number that it proposes with (Paxos Made Simple §2.2, phase 2a). A node that promised an earlier term may since have accepted a value in a term between the two, and its old reply does not report that.',
      'The condition is `reply.term === me.currentTerm`.',
    ],
  },
];
