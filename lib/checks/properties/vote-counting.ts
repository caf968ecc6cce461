// Checks the two invariants behind Election Safety: a leader has a majority of the votes, and no
// vote counts twice. They count the votes in messages, and don't trust a node's own tally. If a
// node crashes during a step, `interrupted` is the event that it was handling, and `lost` is the
// state that it would have reached. See ../property.ts for the rest of a step.

import { isGrantedVote, isPreVote } from '../../node-readers/messages.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { listSentMessages } from '../effects.ts';
import type { Fact } from '../property.ts';
import { everyStep } from '../property.ts';
import { isQuorumInStep, reportMissingQuorum } from '../quorums.ts';
import { isLeaderInSameTerm, describeSentVote, messageTermOf, termOf } from '../steps.ts';

/**
 * Invariant: every leader was elected by a quorum in its term (§5.2). It is checked in the step in
 * which a node takes office.
 */
export const leadersAreElected = everyStep({
  name: 'A leader has a majority',
  paper: '§5.2, §6, Fig. 2 Candidates 2',
  says: 'A candidate becomes leader only after it has received votes from a quorum in its term.',
  needsHistory: true,
  watch() {
    /** The nodes whose votes a candidate has received, itself included, by `candidate term`. */
    const votersByElection = new Map<string, Set<NodeId>>();
    const votersOf = (candidate: NodeId, term: number) => {
      const election = `${candidate} ${term}`;
      const voters = votersByElection.get(election) ?? new Set([candidate]);
      votersByElection.set(election, voters);
      return voters;
    };

    return (now, before) => {
      const { node, state } = now;
      const term = termOf(state);

      const event = now.interrupted ?? now.event;
      if (event && isMessage(event) && isGrantedVote(event)) {
        // A vote counts in the term that its message names, or else in the term of its sender.
        const voteTerm = messageTermOf(event, now.received?.sender ?? state);
        votersOf(node, voteTerm).add(event.from);
      }

      if (!before) {
        // A run may begin in the middle of an election, so count the votes in the initial states.
        if (state.votedFor) votersOf(state.votedFor, term).add(node);
        return undefined;
      }

      const hasJustWon = state.role === 'leader' && !isLeaderInSameTerm(before.state, state);
      if (!hasJustWon) return undefined;

      const voters = votersOf(node, term);
      if (isQuorumInStep(voters, now, before)) return undefined;

      const lacks = (others: string) => `has received no vote for term ${term} from ${others}`;
      return reportMissingQuorum(voters, state, lacks, `leads term ${term}`);
    };
  },
});

interface Vote {
  readonly candidate: NodeId;
  readonly fact: Fact;
}

/**
 * Invariant: a node's vote counts for at most one candidate per term (§5.2). Unlike
 * `oneVotePerTerm`, this lets a candidate that gives up without having led vote again. That is
 * safe, because nobody else could have counted its vote for itself.
 */
export const voteCountsOnce = everyStep({
  name: 'A vote counts for one candidate',
  paper: '§5.2, Fig. 2 RequestVote 2',
  says: "In each term, a node's vote counts for at most one candidate.",
  watch() {
    /** The vote that each node has cast, by `voter term`. */
    const votes = new Map<string, Vote>();
    /** The elections that were won, as `leader term`. */
    const leaders = new Set<string>();

    /** Returns a node's vote in a term, unless it is a vote for itself that it has given up. */
    const findCountableVote = (voter: NodeState, term: number): Vote | undefined => {
      const key = `${voter.id} ${term}`;
      const vote = votes.get(key);
      const isOwnVote = vote?.candidate === voter.id;
      if (!isOwnVote) return vote;

      // A vote for itself counts while the node campaigns, and for good once it has led the term.
      const isStillCandidate = voter.role === 'candidate' && termOf(voter) === term;
      return isStillCandidate || leaders.has(key) ? vote : undefined;
    };

    return (now) => {
      const { step, node, lost, effects } = now;
      const state = lost ?? now.state;
      if (state.role === 'leader' && !lost) leaders.add(`${node} ${termOf(state)}`);

      for (const message of listSentMessages(effects)) {
        // A request for votes implies the sender's vote for itself.
        const isRequest = message.type === 'RequestVote' && !isPreVote(message);
        if (!isRequest && !isGrantedVote(message)) continue;

        const candidate = isRequest ? node : message.to;
        const term = messageTermOf(message, state);
        const says = describeSentVote(message, state, candidate);
        const earlierVote = findCountableVote(state, term);
        if (earlierVote?.candidate === candidate) continue;

        // A vote for a node that has won already changes nothing.
        if (leaders.has(`${candidate} ${term}`)) continue;

        if (earlierVote) return [earlierVote.fact, says];
        votes.set(`${node} ${term}`, { candidate, fact: { step, says } });
      }
      return undefined;
    };
  },
});
