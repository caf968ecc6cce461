// Chapter 11, Membership. Replace each todo with the simplest code that could work, and save. If
// the network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 11          checks each save, and has hints
//   npx raft-notebook watch 11 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from changes.ts,
// elections.ts, majorities.ts, transfer.ts, and membership.ts, the solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import * as chapter4 from '../04-replication/replication.ts';
import { stopLeading } from '../04-replication/state.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import * as chapter7 from '../07-prevote/prevote.ts';
import * as chapter8 from '../08-persistence/persistence.ts';
import * as chapter9 from '../09-clients/clients.ts';
import * as chapter10 from '../10-snapshots/snapshots.ts';
import { sendNext } from '../10-snapshots/state.ts';
import * as finished from './finished.ts';
import {
  appendConfiguration,
  commandOf,
  foundation,
  isVoter,
  latestConfiguration,
  newcomers,
  receivers,
  roundFor,
} from './state.ts';
import type { Membership, MembershipState } from './state.ts';

const { rule, refine } = rulesFor<Membership>();

// Once the new nodes have caught up, a finished rule appends the new configuration to the log.
// Until then, the change only waits in me.change, and a new request must be able to replace it.
// Otherwise, a new node that never replies would block all later changes.
export const beginChange = rule({
  name: 'begin-change',
  paper: '§6, thesis §4.1 (corrected in 2015), §4.2.1, §3.10',
  says: 'The leader accepts a request to change the voters, or refuses it.',
  on: 'ChangeConfiguration',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'a change may begin': (me) => todo('begin-change'),
    'leadership is not being transferred': (me) => me.transfer === null,
  },
  then(me, { voters }, act) {
    const joining = newcomers(me, voters).filter((node) => !me.peers.includes(node));
    me.change = roundFor(me, voters);
    me.peers = receivers(me);
    for (const node of joining) {
      me.nextIndex = { ...me.nextIndex, [node]: me.log.lastIndex + 1 };
      me.matchIndex = { ...me.matchIndex, [node]: 0 };
      sendNext(me, node, act);
    }
  },
  otherwise(me, { voters }, act) {
    act.answer(commandOf([voters]), false, me.leaderId);
  },
});

// A Configuration is a list of groups of voters: [['A', 'B', 'C']], or [oldVoters, newVoters] in
// joint consensus.
export const leaveJoint = rule({
  name: 'leave-joint',
  paper: '§6, thesis §4.3',
  says: 'The leader ends joint consensus: it appends a configuration with only the new voters.',
  on: 'any event',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'the configuration is joint': (me) => me.configuration.length > 1,
    'the old voters may go': (me, event) => todo('leave-joint'),
    'leadership is not being transferred': (me) => me.transfer === null,
  },
  then(me, event, act) {
    appendConfiguration(me, me.configuration.slice(-1), act);
  },
});

// The rule already has this code:
//   on: 'any event',
//   when: {
//     'is a candidate': (me) => me.role === 'candidate',
//   },
//   then(me, event, act) {
//     const entry = { term: me.currentTerm, command: noOp };
//     startLeading(me);
//     me.heardFrom = [];
//     me.log = me.log.append([entry]);
//     act.persist({ log: { from: me.log.lastIndex, entries: [entry] } });
//     startRound(me, act);
//     act.restartElectionTimer();
//   },
export const becomeLeader = refine(chapter9.becomeLeader, {
  says: 'A candidate that has won the election becomes leader.',
  when: {
    'has votes from a majority': (me) => todo('become-leader'),
  },
});

export const resign = rule({
  name: 'resign',
  paper: '§6, thesis §4.2.2',
  says: 'A leader that removes itself from the cluster steps down.',
  on: 'any event',
  when: {
    'is the leader': (me) => me.role === 'leader',
    'it is time to go': (me) => todo('resign'),
  },
  then(me) {
    me.role = 'follower';
    stopLeading(me);
  },
});

// If this rule fires, no other rule sees the request or its term.
export const disregardCandidate = rule({
  name: 'disregard-candidate',
  paper: '§6, thesis §4.2.3',
  says: 'A node ignores a candidate that would only disrupt the cluster, such as a removed one.',
  on: 'RequestVote',
  when: {
    'the request has a newer term': (me, request) => request.term > me.currentTerm,
    'the election is needless': (me, request) => todo('disregard-candidate'),
    'the leader did not ask for this election': (me, request) => !request.transfer,
  },
  then() {},
  last: true,
});

export const membership = nodeFromRules<Membership>({
  init(id, peers, saved) {
    const before = chapter10.snapshots.init(id, peers, saved);
    const everyone = [[id, ...peers].sort()];
    const me: MembershipState = {
      ...before,
      snapshot: before.snapshot ?? foundation(everyone),
      configuration: everyone,
      change: null,
      transfer: null,
      leaseGivenUp: false,
    };
    me.configuration = latestConfiguration(me).configuration;
    me.peers = receivers(me);
    return me;
  },
  rules: [
    disregardCandidate,
    chapter8.adoptNewerTerm,
    chapter9.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    chapter10.refuseStaleSnapshot,
    finished.startPreVote,
    chapter7.grantPreVote,
    chapter7.countPreVote,
    finished.startElection,
    finished.obeyTimeoutNow,
    finished.stepDown,
    finished.abortTransfer,
    finished.noteSlowRound,
    finished.restartElectionTimer,
    finished.cancelReads,
    finished.grantVote,
    chapter3.countVote,
    becomeLeader,
    chapter10.sendHeartbeats,
    chapter9.answerAgain,
    finished.readByLease,
    finished.readAlone,
    chapter10.readByIndex,
    finished.appendCommand,
    beginChange,
    finished.transferLeadership,
    chapter7.followLeader,
    chapter7.loseContact,
    chapter10.followSnapshotLeader,
    chapter10.skipOldSnapshot,
    finished.beginSnapshot,
    chapter10.storeChunk,
    chapter10.askForChunk,
    chapter10.discardLog,
    chapter10.installSnapshot,
    chapter10.skipDiscarded,
    chapter9.checkConsistency,
    chapter8.truncateConflict,
    chapter8.appendEntries,
    chapter9.acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    chapter9.skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    chapter9.noteRound,
    chapter5.jumpBack,
    chapter10.catchUp,
    chapter10.noteSnapshotContact,
    chapter10.countSnapshot,
    chapter10.sendMore,
    finished.advanceCommitIndex,
    chapter9.applyCommitted,
    finished.answerReads,
    finished.beginNextRound,
    finished.changeOne,
    finished.enterJoint,
    leaveJoint,
    finished.useConfiguration,
    resign,
    finished.sendTimeoutNow,
    chapter10.postponeCompaction,
    finished.compactLog,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   isVoter(configuration: Configuration, node: NodeId): boolean
//       True if the node is in any group of voters.
//   latestConfiguration(me, upTo?: number): { index, configuration }
//       The latest configuration in the log up to an index, or else the one in the snapshot, and
//       its index.
//   me.log.termAt(index: number): number | undefined
//       The term of the entry at an index, or undefined if there is none, but termAt(0) is 0 until
//       the log is compacted.
//   me.commitIndex: number
//       The index of the last entry that is known to be committed (Fig. 2).
//   me.configuration: Configuration
//       The configuration in use.
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.hearsLeader: boolean
//       True from a leader's message until the contact timer runs out; from chapter 9 on, also
//       after a restart; false on a leader.
//   me.id: NodeId
//       The name of this node.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   me.transfer: { target, told } | null
//       On a leader that is handing over: the next leader, and whether it was already told to start
//       an election.
//   me.votesGranted: readonly NodeId[]
//       On a candidate: the votes that it has collected, its own included, in alphabetical order.
//   request.term: number
//       The current term of the sender.
//   request.transfer: boolean
//       True if the leader asked for this election (thesis §4.2.3).
