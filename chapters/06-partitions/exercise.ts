// Chapter 6, Partitions. Replace each todo with the simplest code that could work, and save. If the
// network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 6          checks each save, and has hints
//   npx raft-notebook watch 6 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from partitions.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { noOp } from '../../lib/node/key-value.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import { majorityIndex } from '../04-replication/committing.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { sendEntries, startLeading, stopLeading } from '../04-replication/state.ts';
import type { ReplicationState } from '../04-replication/state.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import type { ConflictBackoff } from '../05-conflict-backoff/conflict-backoff.ts';
import * as finished from './finished.ts';

export interface PartitionsState extends ReplicationState {
  /** On a leader: the followers that have replied since it last checked for a quorum, in alphabetical order. */
  heardFrom: readonly NodeId[];
}

export interface Partitions {
  state: PartitionsState;
  messages: ConflictBackoff['messages'];
}

const { rule, refine } = rulesFor<Partitions>();

export const advanceCommitIndex = rule({
  name: 'advance-commit-index',
  paper: '§5.3, §5.4.2, Fig. 2 Leaders 4',
  says: 'The leader commits entries, but never one that could still be lost.',
  replaces: chapter4.advanceCommitIndex,
  on: 'any event',
  when: {
    'more can be committed': (me) => todo('advance-commit-index'),
  },
  then(me) {
    todo('advance-commit-index');
  },
});

// A leader now uses its election timer, too (see step-down), so restart it.
// The rule already has this code:
//   on: 'any event',
//   when: {
//     'is a candidate': (me) => me.role === 'candidate',
//     'has votes from a majority': (me) => me.votesGranted.length >= majority(me),
//   },
// Your `then` replaces the earlier one.
export const becomeLeader = refine(chapter4.becomeLeader, {
  says: 'A candidate that has won the election takes over as leader.',
  then(me, event, act) {
    me.role = 'leader';
    me.leaderId = me.id;
    me.nextIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex + 1]));
    me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, 0]));
    for (const peer of me.peers) sendEntries(me, peer, act);
    act.restartHeartbeatTimer();

    // Above is the earlier action. Change it wherever you need to, and delete the next line.
    todo('become-leader');
  },
});

// A leader checks this at each election timeout. Finished rules fill me.heardFrom, and empty it
// after the check.
export const stepDown = rule({
  name: 'step-down',
  paper: 'thesis §6.2',
  says: 'A leader that is cut off becomes a follower, and forgets that it led.',
  on: 'ElectionTimeout',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'is cut off': (me) => todo('step-down'),
  },
  then(me) {
    todo('step-down');
  },
});

export const partitions = nodeFromRules<Partitions>({
  init: (id, peers) => ({ ...chapter4.replication.init(id, peers), heardFrom: [] }),
  rules: [
    finished.adoptNewerTerm,
    chapter5.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter4.startElection,
    chapter4.requestVotes,
    stepDown,
    finished.restartElectionTimer,
    chapter4.grantVote,
    chapter3.countVote,
    becomeLeader,
    chapter4.sendHeartbeats,
    chapter4.appendCommand,
    chapter4.followLeader,
    chapter5.checkConsistency,
    chapter5.truncateConflict,
    chapter4.appendEntries,
    chapter5.acknowledge,
    chapter4.learnCommitIndex,
    finished.noteContact,
    chapter5.skipOldAcknowledgment,
    finished.countAcknowledgment,
    chapter5.jumpBack,
    chapter5.catchUp,
    advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.restartElectionTimer()
//       Starts the election timer from the beginning.
//   act.restartHeartbeatTimer()
//       Starts the heartbeat timer from the beginning.
//   chapter3.majority(me): number
//       The size of a quorum: the fewest nodes that are a majority of the cluster.
//   majorityIndex(me): number
//       On a leader: the highest index that a quorum is known to store. 0 on other nodes.
//   me.log.append(entries: readonly Entry[]): Log
//       A new log with these entries at its end, each of them a { term, command }.
//   me.log.termAt(index: number): number | undefined
//       The term of the entry at an index, or undefined if there is none, but termAt(0) is 0 until
//       the log is compacted.
//   sendEntries(me, peer: NodeId, act)
//       Sends a peer the entries from its nextIndex on.
//   startLeading(me)
//       Makes the node a leader that does not know yet which entries the others have (Fig. 2, State
//       on leaders).
//   stopLeading(me)
//       Forgets who leads, and the progress of the followers.
//   me.commitIndex: number
//       The index of the last entry that is known to be committed (Fig. 2).
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.log: Log
//       The entries that this node has stored.
//   me.peers: readonly NodeId[]
//       The nodes to which this node sends messages: all others in the cluster, in alphabetical
//       order.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   noOp: string
//       A command that changes nothing.
