// Chapter 7, PreVote. Replace each todo with the simplest code that could work, and save. If the
// network beats it, work out why. You may add conditions under any name.
//
//   npx raft-notebook watch 7          checks each save, and has hints
//   npx raft-notebook watch 7 --bug    afterward: bug.ts has a mistake to find
//
// To start over, delete this file and run: npm run generate -- exercises
// You may import from lib/node/, lib/rules/, and earlier chapters, but not from prevote.ts, the
// solution.
// The end of this file lists the fields and functions that you can use.

import { todo } from '../../lib/exercise/todo.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import { nodeFromRules } from '../../lib/rules/node.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter3 from '../03-voting/voting.ts';
import { isUpToDate } from '../04-replication/comparing.ts';
import * as chapter4 from '../04-replication/replication.ts';
import * as chapter5 from '../05-conflict-backoff/conflict-backoff.ts';
import * as chapter6 from '../06-partitions/partitions.ts';
import type { Partitions, PartitionsState } from '../06-partitions/partitions.ts';
import * as finished from './finished.ts';

export interface PreVoteState extends PartitionsState {
  /** On a pre-candidate: the nodes that would vote for it, itself included, in alphabetical order. */
  preVotesGranted: readonly NodeId[];
  /** True from a leader's message until the contact timer runs out; from chapter 9 on, also after a restart; false on a leader. */
  hearsLeader: boolean;
}

export interface PreVote {
  state: PreVoteState;
  messages: Partitions['messages'] & {
    /** Has no term, because the sender has not started one. It names the term that it would start. */
    PreVote: {
      /** The term that the sender would start. */
      nextTerm: number;
      lastLogIndex: number;
      lastLogTerm: number;
    };
    PreVoteReply: {
      /** The current term of the sender, which is the node that answers. */
      term: number;
      /** The nextTerm of the request that this is a reply to. */
      nextTerm: number;
      /** True if the sender would vote for this node. */
      voteGranted: boolean;
    };
  };
}

const { rule } = rulesFor<PreVote>();

// A node whose election timer runs out now becomes a pre-candidate, and sends PreVote. It starts an
// election once preVotesGranted holds a majority. Those rules come finished.
export const grantPreVote = rule({
  name: 'grant-pre-vote',
  paper: 'thesis §9.6, §4.2.3',
  says: 'A node tells a pre-candidate whether to go ahead with an election.',
  on: 'PreVote',
  when: {
    "the candidate's next term is newer than mine": (me, request) =>
      request.nextTerm > me.currentTerm,
    'it may go ahead': (me, request) => todo('grant-pre-vote'),
  },
  then(me, request, act) {
    todo('grant-pre-vote');
  },
  otherwise(me, request, act) {
    act.reply({
      type: 'PreVoteReply',
      term: me.currentTerm,
      nextTerm: request.nextTerm,
      voteGranted: false,
    });
  },
});

export const countPreVote = rule({
  name: 'count-pre-vote',
  paper: 'thesis §9.6',
  says: 'A node collects the pre-votes that it is granted.',
  on: 'PreVoteReply',
  when: {
    'the pre-vote counts': (me, reply) => todo('count-pre-vote'),
    'the voter has not been counted yet': (me, reply) => !me.preVotesGranted.includes(reply.from),
  },
  then(me, reply) {
    todo('count-pre-vote');
  },
});

export const preVote = nodeFromRules<PreVote>({
  init: (id, peers) => ({
    ...chapter6.partitions.init(id, peers),
    preVotesGranted: [],
    hearsLeader: false,
  }),
  rules: [
    finished.adoptNewerTerm,
    chapter5.refuseStaleLeader,
    chapter3.refuseStaleCandidate,
    finished.startPreVote,
    grantPreVote,
    countPreVote,
    finished.startElection,
    chapter6.stepDown,
    chapter6.restartElectionTimer,
    chapter4.grantVote,
    chapter3.countVote,
    chapter6.becomeLeader,
    chapter4.sendHeartbeats,
    chapter4.appendCommand,
    finished.followLeader,
    finished.loseContact,
    chapter5.checkConsistency,
    chapter5.truncateConflict,
    chapter4.appendEntries,
    chapter5.acknowledge,
    chapter4.learnCommitIndex,
    chapter6.noteContact,
    chapter5.skipOldAcknowledgment,
    chapter6.countAcknowledgment,
    chapter5.jumpBack,
    chapter5.catchUp,
    chapter6.advanceCommitIndex,
    chapter4.applyCommitted,
  ],
});

export * from './finished.ts';

// Besides what this file declares, you can use these (docs/api.md has more):
//   act.reply({ type: 'PreVoteReply', term, nextTerm, voteGranted })
//       Sends a message back to the sender.
//   isUpToDate(candidate, log: Log): boolean
//       True if the log of a candidate is at least as up to date as this one (§5.4.1).
//   me.currentTerm: number
//       The latest term that this node has seen.
//   me.log: Log
//       The entries that this node has stored.
//   me.role: 'follower' | 'pre-candidate' | 'candidate' | 'leader'
//       What this node is right now, such as a follower or the leader.
//   reply.from: NodeId
//       The node that sent this message.
