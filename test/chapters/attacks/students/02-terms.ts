// The obvious rules of chapter 2, and the repair that each attack teaches.

import type { Student } from '../student.ts';

function isNewer(knows: (attack: string) => boolean): string {
  if (!knows('a message from an older term')) return 'true';
  return `message.term ${knows("a reply from the leader's own term") ? '>' : '>='} me.currentTerm`;
}

function adopt(knows: (attack: string) => boolean): string {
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

const broadcast = (isRight: boolean) =>
  `act.broadcast({ type: 'AppendEntries', term: ${isRight ? 'me.currentTerm' : '1'} })`;

export const student: Student = (knows) => ({
  'adopt-newer-term': [isNewer(knows), adopt(knows)],
  'refuse-stale-leader': [
    `heartbeat.term ${knows('a heartbeat from the current leader') ? '<' : '<='} me.currentTerm`,
    `act.reply({ type: 'AppendEntriesReply', term: ${knows('an old leader that has not heard the news') ? 'me.currentTerm' : 'heartbeat.term'}, success: false })`,
  ],
  'start-election': [knows('a second election') ? 'me.currentTerm += 1' : 'me.currentTerm = 1'],
  'become-leader': [broadcast(knows('the first heartbeat of a new term'))],
  'send-heartbeats': [broadcast(knows('a later heartbeat'))],
});
