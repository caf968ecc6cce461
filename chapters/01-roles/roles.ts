// Chapter 1: three roles and two timers. The first node that times out becomes leader, without asking anyone.
// That is unsafe on purpose: several nodes can lead at once. Chapter 2 adds terms, and chapter 3 adds votes.

import type { NodeState } from '../../lib/node/contract.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';

export interface Roles {
  state: NodeState;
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
    'is not the leader': (me) => me.role !== 'leader',
  },
  then(me, timeout, act) {
    me.role = 'candidate';
    act.restartElectionTimer();
  },
});

export const becomeLeader = rule({
  name: 'become-leader',
  paper: '§5.2, Fig. 2 Leaders 1',
  says: 'A candidate becomes leader and tells everyone at once.',
  on: 'any event',
  when: {
    'is a candidate': (me) => me.role === 'candidate',
  },
  then(me, event, act) {
    me.role = 'leader';
    act.broadcast({ type: 'AppendEntries' });
    act.restartHeartbeatTimer();
  },
});

export const sendHeartbeats = rule({
  name: 'send-heartbeats',
  paper: '§5.2, Fig. 2 Leaders 1',
  says: 'The leader keeps sending heartbeats, so that no follower times out.',
  on: 'HeartbeatTimeout',
  when: {
    'is the leader': (me) => me.role === 'leader',
  },
  then(me, timeout, act) {
    act.broadcast({ type: 'AppendEntries' });
    act.restartHeartbeatTimer();
  },
});

export const followLeader = rule({
  name: 'follow-leader',
  paper: '§5.2, Fig. 2 Followers 2, Candidates 3',
  says: 'A node that hears from a leader follows it and resets its election timer.',
  on: 'AppendEntries',
  then(me, heartbeat, act) {
    me.role = 'follower';
    act.restartElectionTimer();
  },
});

export const roles = nodeFromRules<Roles>({
  init: (id, peers) => ({ id, peers, role: 'follower' }),
  rules: [startElection, becomeLeader, sendHeartbeats, followLeader],
});
