// A simulated student of chapter 6: for each rule, the code that replaces its todos, in order. The
// code is obvious but wrong until the student `knows` the attack that exposes the mistake. With
// every attack known, it is a correct solution. A `body` replaces the whole function that has the
// todo.

import type { Student } from '../student.ts';
import { all } from '../student.ts';

export const student: Student = (knows) => ({
  'become-leader': [
    knows('a change of leader while the clients are silent')
      ? {
          body: `startLeading(me);
            me.log = me.log.append([{ term: me.currentTerm, command: noOp }]);
            for (const peer of me.peers) sendEntries(me, peer, act);
            act.restartHeartbeatTimer();
            act.restartElectionTimer();`,
        }
      : 'act.restartElectionTimer()',
  ],
  'advance-commit-index': [
    all(
      'majorityIndex(me) > me.commitIndex',
      knows('a rival that overwrites an entry on a majority') &&
        'me.log.termAt(majorityIndex(me)) === me.currentTerm',
    ),
    'me.commitIndex = majorityIndex(me)',
  ],
  'step-down': [
    knows('a partition that leaves the leader one follower of four')
      ? `me.heardFrom.length${knows('a failure that leaves a bare majority') ? ' + 1' : ''} < chapter3.majority(me)`
      : 'me.heardFrom.length === 0',
    "me.role = 'follower'; stopLeading(me)",
  ],
});
