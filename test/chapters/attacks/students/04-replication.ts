// A simulated student of chapter 4: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => {
  const committed = knows('a leaderCommit beyond the end of the log')
    ? 'Math.min(append.leaderCommit, lastIndexOf(append))'
    : 'append.leaderCommit';
  const ownCopy = knows('a follower that falls behind') ? 'me.log.lastIndex' : '';
  const isLongEnough = all(
    knows('a candidate that has missed a write') && 'candidate.lastLogIndex >= log.lastIndex',
  );

  return {
    'check-consistency': [
      knows("an old leader's entry just before the new ones")
        ? 'me.log.termAt(append.prevLogIndex) !== append.prevLogTerm'
        : 'append.prevLogIndex > me.log.lastIndex',
    ],
    'append-entries': [
      knows('an AppendEntries that a later one has overtaken')
        ? 'lastIndexOf(append) > me.log.lastIndex'
        : 'append.entries.length > 0',
      knows('entries that arrive twice')
        ? 'me.log = me.log.upTo(append.prevLogIndex).append(append.entries)'
        : 'me.log = me.log.append(append.entries)',
    ],
    'count-acknowledgment': [
      all(
        knows('a follower that rejects the entries') && 'reply.success',
        knows('acknowledgments that arrive out of order') &&
          'reply.lastIndex > (me.matchIndex[reply.from] ?? 0)',
        knows('an acknowledgment from an earlier term') && 'reply.term === me.currentTerm',
      ),
    ],
    'advance-commit-index': [
      `if (me.role !== 'leader') return 0;
      const stored = [...Object.values(me.matchIndex), ${ownCopy}];
      return stored.sort((a, b) => b - a)[majority(me) - 1] ?? 0`,
    ],
    'learn-commit-index': [`${committed} > me.commitIndex`, `me.commitIndex = ${committed}`],
    'grant-vote': [
      knows('a candidate whose log ends in an older term')
        ? `candidate.lastLogTerm === log.lastTerm ? ${isLongEnough} : candidate.lastLogTerm > log.lastTerm`
        : isLongEnough,
    ],
  };
};
