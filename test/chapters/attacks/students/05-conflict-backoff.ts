// A simulated student of chapter 5: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => ({
  'truncate-conflict': [
    knows('an AppendEntries that arrives late')
      ? 'me.log.firstConflict(append.prevLogIndex + 1, append.entries) !== undefined'
      : 'me.log.lastIndex > append.prevLogIndex',
    'me.log = me.log.upTo(append.prevLogIndex)',
  ],
  'check-consistency': [
    `const conflictTerm = me.log.termAt(append.prevLogIndex) ?? 0;
    const conflictIndex = conflictTerm === 0
      ? ${knows('a follower that has missed many writes') ? 'me.log.lastIndex + 1' : 'append.prevLogIndex'}
      : ${knows('an old leader with many uncommitted entries') ? 'me.log.firstIndexOf(conflictTerm)' : 'append.prevLogIndex'};
    return { conflictTerm, conflictIndex }`,
  ],
  'jump-back': [
    all(
      knows('a rejection that arrives after the repair') &&
        'reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)',
    ),
    `const last = me.log.lastIndexOf(reply.conflictTerm);
    me.nextIndex[reply.from] = last > 0
      ? ${knows('logs that part in the middle of a term') ? 'last + 1' : 'reply.conflictIndex'}
      : ${knows('a long log that takes many round trips') ? 'reply.conflictIndex' : 'reply.prevLogIndex'}`,
  ],
});
