// A simulated student of chapter 13: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution. A `body` replaces the whole function that has the
// todo.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => ({
  'append-command': [
    {
      body: `const entry = { term: me.currentTerm, command: request.command, ...whose(request) };
      me.log = me.log.append([entry]);
      for (const peer of me.peers)
        if (${all(knows('a burst of writes') && 'me.nextIndex[peer] === me.log.lastIndex')}) sendNext(me, peer, act);
      act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });`,
    },
  ],
  'catch-up': [
    all(knows('a reply that crosses a heartbeat') && 'reply.round === me.round'),
    'sendNext(me, reply.from, act, undefined, large)',
  ],
  'read-by-index': [
    {
      body: `const isIdle = confirmedRound(me) === me.round;
      const round = ${knows('a reply that is older than the read') ? 'me.round + 1' : 'isIdle ? me.round + 1 : me.round'};
      if (${all(knows('a burst of reads') && 'isIdle')}) startRound(me, act, large);
      const read = { command: request.command, ...whose(request), readIndex: me.commitIndex, round };
      me.waitingReads = [...me.waitingReads, read];`,
    },
  ],
  'begin-read-round': [
    all(
      "me.role === 'leader'",
      knows('rounds that nobody waits for') &&
        'me.waitingReads.some((read) => read.round > me.round)',
    ),
    'startRound(me, act, large)',
  ],
});
