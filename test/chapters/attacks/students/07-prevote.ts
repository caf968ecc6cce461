// A simulated student of chapter 7: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => ({
  'grant-pre-vote': [
    all(
      knows('a node that returns to a healthy cluster') &&
        "!me.hearsLeader && me.role !== 'leader'",
      knows('a pre-candidate with an outdated log') && 'isUpToDate(request, me.log)',
    ),
    "act.reply({ type: 'PreVoteReply', term: me.currentTerm, nextTerm: request.nextTerm, voteGranted: true })",
  ],
  'count-pre-vote': [
    all(
      knows('a pre-vote that is refused') && 'reply.voteGranted',
      knows('a yes from an earlier round') && 'reply.nextTerm === me.currentTerm + 1',
      knows('a yes that arrives after the leader is back') && "me.role === 'pre-candidate'",
    ),
    'me.preVotesGranted = [...me.preVotesGranted, reply.from]',
  ],
});
