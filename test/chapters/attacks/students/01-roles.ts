// A simulated student of chapter 1: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution.

import type { Student } from '../student.ts';

const broadcast = "act.broadcast({ type: 'AppendEntries' })";

/** Joins statements, leaving out those that are false. */
const lines = (...statements: (string | false)[]) => statements.filter(Boolean).join(';\n    ');

export const student: Student = (knows) => ({
  'start-election': [`me.role = '${knows('a cluster without a leader') ? 'candidate' : 'leader'}'`],
  'become-leader': [
    knows('an event at a follower') ? "me.role === 'candidate'" : "me.role !== 'leader'",
    lines(
      "me.role = 'leader'",
      knows('a leader that nobody knows of')
        ? broadcast
        : "act.send(me.peers[0], { type: 'AppendEntries' })",
      knows('the wait for the second heartbeat') && 'act.restartHeartbeatTimer()',
    ),
  ],
  'send-heartbeats': [
    knows('a timer that is left over') ? "me.role === 'leader'" : 'true',
    lines(
      knows('a heartbeat timer that runs out')
        ? broadcast
        : "act.send(me.peers[0], { type: 'AppendEntries' })",
      'act.restartHeartbeatTimer()',
    ),
  ],
  'follow-leader': [
    lines(
      knows('two leaders that hear each other') && "me.role = 'follower'",
      knows('an election timer that keeps counting')
        ? 'act.restartElectionTimer()'
        : 'act.restartHeartbeatTimer()',
    ),
  ],
});
