// A simulated student of chapter 2: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';

function writeNewerTermCondition(knows: (attack: string) => boolean): string {
  if (!knows('a message from an older term')) return 'true';
  return `message.term ${knows("a reply from the leader's own term") ? '>' : '>='} me.currentTerm`;
}

function writeAdoptionOfTerm(knows: (attack: string) => boolean): string {
  // Without this repair, a node that is two terms behind gets only one further.
  const term = knows('a node that has missed a term')
    ? 'message.term'
    : 'Math.min(message.term, me.currentTerm + 1)';
  const role = knows('a leader that has been replaced') ? "me.role = 'follower'" : '';
  const timer = "if (me.role === 'leader') act.restartElectionTimer()";
  return [knows('a timer that ran out long ago') && timer, `me.currentTerm = ${term}`, role]
    .filter(Boolean)
    .join(';\n    ');
}

/** A heartbeat. The wrong one always claims term 1. */
const broadcast = (isRight: boolean) =>
  `act.broadcast({ type: 'AppendEntries', term: ${isRight ? 'me.currentTerm' : '1'} })`;

export const student: Student = (knows) => ({
  'adopt-newer-term': [writeNewerTermCondition(knows), writeAdoptionOfTerm(knows)],
  'refuse-stale-leader': [
    `heartbeat.term ${knows('a heartbeat from the current leader') ? '<' : '<='} me.currentTerm`,
    `act.reply({ type: 'AppendEntriesReply', term: ${knows('an old leader that has not heard the news') ? 'me.currentTerm' : 'heartbeat.term'}, success: false })`,
  ],
  'start-election': [knows('a second election') ? 'me.currentTerm += 1' : 'me.currentTerm = 1'],
  'become-leader': [broadcast(knows('the first heartbeat of a new term'))],
  'send-heartbeats': [broadcast(knows('a later heartbeat'))],
});
