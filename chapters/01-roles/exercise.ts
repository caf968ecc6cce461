// Chapter 1, Roles. Replace each todo with your code, and save.
//
//   npx raft-notebook watch 1          checks each save, and has hints
//   npx raft-notebook watch 1 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from roles.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import type { NodeState } from '../../lib/node/contract.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';

export interface Roles {
  state: Pick<NodeState, 'id' | 'peers' | 'role'>;
  messages: {
    /** In this chapter, only a heartbeat: "I am the leader." */
    AppendEntries: object;
  };
}

const { rule } = rulesFor<Roles>();

export const startElection = rule({
  name: 'start-election',
  paper: '§5.2, Fig. 2 Followers 2, Candidates 1',
  says: 'A node whose election timer runs out becomes a candidate.',
  on: 'ElectionTimeout',
  when: {
    // Given: this matters from chapter 2 on, where each election starts a new term.
    'is not the leader': (me) => me.role !== 'leader',
  },
  then(me, timeout, act) {
    todo('start-election');
    // Given: this matters from chapter 3 on, where a candidate can lose and must try again.
    act.restartElectionTimer();
  },
});

export const becomeLeader = rule({
  name: 'become-leader',
  paper: '§5.2, Fig. 2 Leaders 1',
  says: 'A candidate becomes leader and tells everyone at once.',
  on: 'any event',
  when: {
    'is a candidate': (me) => todo('become-leader'),
  },
  then(me, event, act) {
    todo('become-leader');
  },
});

export const sendHeartbeats = rule({
  name: 'send-heartbeats',
  paper: '§5.2, Fig. 2 Leaders 1',
  says: 'The leader keeps sending heartbeats, so that no follower times out.',
  on: 'HeartbeatTimeout',
  when: {
    'is the leader': (me) => todo('send-heartbeats'),
  },
  then(me, timeout, act) {
    todo('send-heartbeats');
  },
});

export const followLeader = rule({
  name: 'follow-leader',
  paper: '§5.2, Fig. 2 Followers 2, Candidates 3',
  says: 'A node that hears from a leader follows it and resets its election timer.',
  on: 'AppendEntries',
  then(me, heartbeat, act) {
    todo('follow-leader');
  },
});

export const roles = nodeFromRules<Roles>({
  init: (id, peers) => ({ id, peers, role: 'follower' }),
  rules: [startElection, becomeLeader, sendHeartbeats, followLeader],
});

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.broadcast({ type: 'AppendEntries' })
//       Sends the same message to every peer.
//   act.restartElectionTimer()
//       Starts the election timer from the beginning.
//   act.restartHeartbeatTimer()
//       Starts the heartbeat timer from the beginning.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
