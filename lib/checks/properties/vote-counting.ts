// Checks the two invariants behind Election Safety. They count the votes in messages, and don't trust a node's own tally.

import { isGrantedVote, isPreVote } from '../../meaning/messages.ts';
import type { NodeId, NodeState } from '../../node/contract.ts';
import { isMessage } from '../../node/contract.ts';
import { listSentMessages } from '../effects.ts';
import type { Fact } from '../property.ts';
import { everyStep } from '../property.ts';
import { isQuorumInStep, reportMissingQuorum } from '../quorums.ts';
import { isLeaderInSameTerm, describeSentVote, messageTermOf, termOf } from '../steps.ts';

/** Invariant: every leader was elected by a quorum in its term (§5.2). It is checked in the step in which a node takes office. */
export const leadersAreElected = everyStep({
  name: 'A leader has a majority',
  paper: '§5.2, §6, Fig. 2 Candidates 2',
  says: 'A candidate leads only when it has received the votes of a quorum in its term.',
  needsHistory: true,
  watch() {
    const votes = new Map<string, Set<NodeId>>();
    const votersOf = (candidate: NodeId, term: number) => {
      const key = `${candidate} ${term}`;
      const voters = votes.get(key) ?? new Set([candidate]);
      votes.set(key, voters);
      return voters;
    };
    return (now, before) => {
      const { node, state, event, interrupted = event } = now;
      const term = termOf(state);
      if (interrupted && isMessage(interrupted) && isGrantedVote(interrupted)) {
        votersOf(node, messageTermOf(interrupted, now.received?.sender ?? state)).add(
          interrupted.from,
        );
      }
      // A run may begin in the middle of an election, so count the votes in the initial states.
      if (!before && state.votedFor) votersOf(state.votedFor, term).add(node);
      if (state.role !== 'leader' || !before || isLeaderInSameTerm(before.state, state)) {
        return undefined;
      }
      const voters = votersOf(node, term);
      if (isQuorumInStep(voters, now, before)) return undefined;
      const lacks = (others: string) => `has received no vote of term ${term} from ${others}`;
      return reportMissingQuorum(voters, state, lacks, `leads term ${term}`);
    };
  },
});

interface Vote {
  readonly candidate: NodeId;
  readonly fact: Fact;
}

/**
 * Invariant: a node's vote counts for at most one candidate per term (§5.2). Unlike `oneVotePerTerm`, this lets a candidate that
 * gives up without having led vote again. That is safe, because nobody else could have counted its vote for itself.
 */
export const voteCountsOnce = everyStep({
  name: 'A vote counts for one candidate',
  paper: '§5.2, Fig. 2 RequestVote 2',
  says: 'In each term, at most one candidate can count the vote of a node.',
  watch() {
    /** By voter and term. */
    const votes = new Map<string, Vote>();
    const leaders = new Set<string>();
    /** The vote of a node that somebody can still count. */
    const findCountableVote = (state: NodeState, term: number): Vote | undefined => {
      const vote = votes.get(`${state.id} ${term}`);
      const isCandidate = state.role === 'candidate' && termOf(state) === term;
      const isUnusedOwnVote = vote?.candidate === state.id && !leaders.has(`${state.id} ${term}`);
      return isUnusedOwnVote && !isCandidate ? undefined : vote;
    };
    return ({ step, node, state: after, lost, effects }) => {
      const state = lost ?? after;
      if (state.role === 'leader' && !lost) leaders.add(`${node} ${termOf(state)}`);
      for (const message of listSentMessages(effects)) {
        const isRequest = message.type === 'RequestVote' && !isPreVote(message);
        if (!isRequest && !isGrantedVote(message)) continue;
        const candidate = isRequest ? node : message.to;
        const term = messageTermOf(message, state);
        const says = describeSentVote(message, state, candidate);
        const earlierVote = findCountableVote(state, term);
        // A vote for a node that has won already changes nothing.
        if (earlierVote?.candidate === candidate || leaders.has(`${candidate} ${term}`)) continue;
        if (earlierVote) return [earlierVote.fact, says];
        votes.set(`${node} ${term}`, { candidate, fact: { step, says } });
      }
      return undefined;
    };
  },
});
