// Chapter 2, Terms. Replace each todo with your code, and save.
//
//   npx raft-notebook watch 2          checks each save, and has hints
//   npx raft-notebook watch 2 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from terms.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import type { NodeState } from '../../lib/node/contract.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter1 from '../01-roles/roles.ts';

export interface TermsState extends NodeState {
  /** The latest term that this node has seen. It starts at 0 and never decreases (Fig. 2). */
  currentTerm: number;
}

export interface Terms {
  state: TermsState;
  messages: {
    AppendEntries: {
      /** The current term of the sender. */
      term: number;
    };
    /** In this chapter, the reply is always no. */
    AppendEntriesReply: {
      /** The current term of the sender. */
      term: number;
      success: boolean;
    };
  };
}

const { rule, refine } = rulesFor<Terms>();

// A leader that steps down must restart its election timer, which may have run out while it led.
export const adoptNewerTerm = rule({
  name: 'adopt-newer-term',
  paper: '§5.1, Fig. 2 All Servers 2',
  says: 'A node that sees a newer term adopts it and becomes a follower.',
  on: 'any message',
  when: {
    'the message has a newer term': (me, message) => todo('adopt-newer-term'),
  },
  then(me, message, act) {
    todo('adopt-newer-term');
  },
});

export const refuseStaleLeader = rule({
  name: 'refuse-stale-leader',
  paper: '§5.1, Fig. 2 AppendEntries 1',
  says: 'Reject a heartbeat from an older term. The reply carries the newer term.',
  on: 'AppendEntries',
  when: {
    'the heartbeat has an older term': (me, heartbeat) => todo('refuse-stale-leader'),
  },
  then(me, heartbeat, act) {
    todo('refuse-stale-leader');
  },
  last: true,
});

// The rule already has this code:
//   on: 'ElectionTimeout',
//   when: {
//     'is not the leader': (me) => me.role !== 'leader',
//   },
//   then(me, timeout, act) {
//     me.role = 'candidate';
//     act.restartElectionTimer();
//   },
// `also` runs after that, so write only what is new: the node starts a new term.
export const startElection = refine(chapter1.startElection, {
  says: 'A node whose election timer runs out starts a new term as a candidate.',
  also(me) {
    todo('start-election');
  },
});

// The rule already has this code:
//   on: 'any event',
//   when: {
//     'is a candidate': (me) => me.role === 'candidate',
//   },
// Your `then` replaces the earlier one.
export const becomeLeader = refine(chapter1.becomeLeader, {
  says: 'A candidate becomes leader and tells everyone at once.',
  then(me, event, act) {
    me.role = 'leader';
    // act.broadcast({ type: 'AppendEntries' });
    act.restartHeartbeatTimer();

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('become-leader');
  },
});

// The rule already has this code:
//   on: 'HeartbeatTimeout',
//   when: {
//     'is the leader': (me) => me.role === 'leader',
//   },
// Your `then` replaces the earlier one.
export const sendHeartbeats = refine(chapter1.sendHeartbeats, {
  says: 'The leader keeps sending heartbeats, so that no follower times out.',
  then(me, timeout, act) {
    // act.broadcast({ type: 'AppendEntries' });
    act.restartHeartbeatTimer();

    // Above is the earlier action. Rewrite what is commented out, and delete the next line.
    todo('send-heartbeats');
  },
});

// Invariant: a heartbeat that gets past the first two rules has this node's current term.
export const terms = nodeFromRules<Terms>({
  init: (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0 }),
  rules: [
    adoptNewerTerm,
    refuseStaleLeader,
    startElection,
    becomeLeader,
    sendHeartbeats,
    chapter1.followLeader,
  ],
});

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.broadcast({ type: 'AppendEntries', term })
//       Sends the same message to every peer.
//   act.reply({ type: 'AppendEntriesReply', term, success })
//       Sends a message back to the sender.
//   act.restartElectionTimer()
//       Starts the election timer from the beginning.
//   act.restartHeartbeatTimer()
//       Starts the heartbeat timer from the beginning.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
