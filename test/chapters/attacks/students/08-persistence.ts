// A simulated student of chapter 8: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution. A `body` replaces the whole function that has the
// todo.

import type { Student } from '../student.ts';

const writeVote = 'act.persist({ votedFor: me.votedFor })';

export const student: Student = (knows) => ({
  'adopt-newer-term': [
    knows('a restart in an older term')
      ? 'act.persist({ currentTerm: me.currentTerm, votedFor: me.votedFor })'
      : '',
  ],
  // The todo comes after the reply, so a write in its place is too late. The repair moves it up.
  'grant-vote': [
    knows('a crash right after a vote')
      ? {
          body: `me.votedFor = request.from;
            ${writeVote};
            act.restartElectionTimer();
            act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });`,
        }
      : writeVote,
  ],
  'append-command': [
    knows('a leader that crashes with its own copy in memory')
      ? {
          body: `me.log = me.log.append([{ term: me.currentTerm, command: request.command }]);
            act.persist({ log: { from: me.log.lastIndex, entries: me.log.entriesFrom(me.log.lastIndex) } });
            for (const peer of me.peers) sendEntries(me, peer, act);`,
        }
      : '',
  ],
  'truncate-conflict': [
    knows('deleted entries that return after a crash')
      ? 'act.persist({ log: { upTo: me.log.lastIndex } })'
      : '',
  ],
  'append-entries': [
    knows('a follower that crashes after it acknowledges')
      ? 'act.persist({ log: { from: append.prevLogIndex + 1, entries: append.entries } })'
      : '',
  ],
});
