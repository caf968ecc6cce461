// A simulated student of chapter 3: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

/** The votes that a candidate needs. One bug leaves out the node itself, and one caps them at 3. */
function writeMajority(knows: (attack: string) => boolean): string {
  const formula = knows('a cluster that splits in half')
    ? 'Math.floor((me.peers.length + 1) / 2) + 1'
    : 'Math.floor(me.peers.length / 2) + 1';
  return knows('a cluster of seven') ? formula : `Math.min(${formula}, 3)`;
}

/** Formulas for a majority that give 3 for four nodes, which is right, but not 4 for seven. */
export const wrongForSeven = {
  tooSmall: ['me.peers.length > 2 ? 3 : 2', '3', 'Math.min(me.peers.length, 3)'],
  tooLarge: [
    'me.peers.length',
    'Math.round((2 * (me.peers.length + 1)) / 3)',
    'Math.ceil((me.peers.length + 1) / 2) + 1',
  ],
};

export const student: Student = (knows) => ({
  'become-leader': [writeMajority(knows)],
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
