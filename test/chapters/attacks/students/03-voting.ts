// The obvious rules of chapter 3, and the repair that each attack teaches.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => ({
  'become-leader': [
    knows('a cluster that splits in half')
      ? 'Math.floor((peers.length + 1) / 2) + 1'
      : 'Math.floor(peers.length / 2) + 1',
  ],
  'adopt-newer-term': [knows('an election that nobody wins') ? 'me.votedFor = null' : ''],
  'grant-vote': [
    all(knows('two candidates in one term') && 'me.votedFor === null'),
    `me.votedFor = request.from;
    act.restartElectionTimer();
    act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true })`,
  ],
  'count-vote': [
    all(
      knows('a voter that says no') && 'reply.voteGranted',
      knows('a vote that arrives twice') && '!me.votesGranted.includes(reply.from)',
      knows('a vote from an earlier election') && 'reply.term === me.currentTerm',
    ),
  ],
});
