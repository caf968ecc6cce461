// Chapter 3, Voting: find the bug. The code below has one mistake, and the node's
// other rules are right. Do the exercise first, because this file shows a part of its solution.
//
//   npx raft-notebook watch 3 --bug       shows a run that fails, again each time you save
//
// To start over, delete this file and run: npm run generate -- exercises

import { replacing } from '../../lib/rules/node.ts';
import { voting } from './voting.ts';
import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import { rulesFor } from '../../lib/rules/rule.ts';
import * as chapter2 from '../02-terms/terms.ts';
import type { Terms, TermsState } from '../02-terms/terms.ts';

export interface VotingState extends TermsState {
  /** The candidate that has this node's vote, or null if none (Fig. 2). */
  votedFor: NodeId | null;
  /** On a candidate: the votes that it has collected, its own included, in alphabetical order. */
  votesGranted: readonly NodeId[];
}

export interface Voting {
  state: VotingState;
  messages: Terms['messages'] & {
    RequestVote: {
      /** The current term of the sender. */
      term: number;
    };
    RequestVoteReply: {
      /** The current term of the sender. */
      term: number;
      /** True if the sender votes for this node. */
      voteGranted: boolean;
    };
  };
}

const { rule, refine } = rulesFor<Voting>();

/** The size of a quorum: the fewest nodes that are a majority of the cluster. */
export const majority = (me: NodeState): number => Math.floor(me.peers.length / 2) + 1;

export const countVote = rule({
  name: 'count-vote',
  paper: '§5.2',
  says: 'A candidate counts the votes from its current term, one per voter.',
  on: 'RequestVoteReply',
  when: {
    'the reply is from the current term': (me, reply) => reply.term === me.currentTerm,
    'is still a candidate': (me) => me.role === 'candidate',
    'the vote was granted': (me, reply) => reply.voteGranted,
    'the voter has not been counted yet': (me, reply) => !me.votesGranted.includes(reply.from),
  },
  then(me, reply) {
    me.votesGranted = [...me.votesGranted, reply.from].sort();
  },
});

export const becomeLeader = refine(chapter2.becomeLeader, {
  says: 'A candidate with votes from a majority becomes leader and tells everyone at once.',
  paper: '§5.2, Fig. 2 Candidates 2, Leaders 1',
  when: {
    'has votes from a majority': (me) => me.votesGranted.length >= majority(me),
  },
});

export default replacing(voting, countVote, becomeLeader);
