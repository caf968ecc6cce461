// Whether a node votes twice in a term, judged by the votes that it sends, and by asking what it would say to a rival.

import type { Message, NodeId, NodeState } from '../../node/contract.ts';
import { isMessage, timeoutEvent } from '../../node/contract.ts';
import { messagesIn } from '../effects.ts';
import type { Contradiction, Fact, NodeStep } from '../property.ts';
import { everyStep } from '../property.ts';
import { isPreVote, isVote, termIn, termOf } from '../steps.ts';

interface Vote {
  readonly candidate: NodeId;
  readonly fact: Fact;
  /** The request that got the vote. With another name in it, it is as good a request from a rival. */
  readonly request: Message;
}

/** Unlike `oneVotePerTerm`, this lets a candidate take back its own vote if it gives up without having led. That does no harm. */
export const voteCountsOnce = everyStep({
  name: 'A vote counts for one candidate',
  paper: '§5.2, Fig. 2 RequestVote 2',
  says: 'In each term, at most one candidate can count the vote of a node.',
  watch() {
    /** By voter and term. */
    const votes = new Map<string, Vote>();
    const leaders = new Set<string>();
    /** The kinds of requests after which a node was asked about a rival. */
    const probed = new Set<string>();
    /** The vote of a node that somebody can still count. */
    const counted = (state: NodeState, term: number): Vote | undefined => {
      const vote = votes.get(`${state.id} ${term}`);
      const stands = state.role === 'candidate' && termOf(state) === term;
      const isTakenBack = vote?.candidate === state.id && !leaders.has(`${state.id} ${term}`);
      return isTakenBack && !stands ? undefined : vote;
    };

    /** A second request hardly ever arrives at the right moment, so the node is asked what it would do. */
    const withRival = ({ node, state, ask, isRunning }: NodeStep): Contradiction | undefined => {
      const term = termOf(state);
      const vote = counted(state, term);
      if (!vote || !ask) return undefined;
      const { candidate, request } = vote;
      const kind = `${candidate === node} ${Object.values(request).includes(true)}`;
      if (probed.has(kind) && state.votedFor === candidate) return undefined;
      probed.add(kind);
      const rival = state.peers.find((id) => id !== candidate && !leaders.has(`${id} ${term}`));
      if (rival === undefined) return undefined;
      const named = Object.entries(request).map(([name, value]: [string, unknown]) => [
        name,
        value === candidate ? rival : value,
      ]);
      const event = { ...(Object.fromEntries(named) as Message), to: node };
      // A node that hears from a leader may refuse only for now.
      const later = isRunning?.('contact') ? ask(state, timeoutEvent.contact)?.state : state;
      const then = later && ask(later, event);
      const votesAgain = messagesIn(then?.effects).some(
        (reply) => isVote(reply) && termIn(reply, state) === term,
      );
      if (!then || !votesAgain || !counted(then.state, term)) return undefined;
      const says = `${node} would also vote for ${rival} in term ${term}`;
      return [vote.fact, says, { event, when: 'next' }];
    };

    return (now) => {
      const { step, node, event, interrupted = event, lost, effects } = now;
      const state = lost ?? now.state;
      if (state.role === 'leader' && !lost) leaders.add(`${node} ${termOf(state)}`);
      for (const message of messagesIn(effects)) {
        const asks = message.type === 'RequestVote' && !isPreVote(message);
        const request = asks ? message : interrupted;
        if (!(asks || isVote(message)) || !request || !isMessage(request)) continue;
        const [candidate, term] = [asks ? node : message.to, termIn(message, state)];
        const says = `${node} votes for ${candidate} in term ${term}`;
        const earlier = counted(state, term);
        // A vote for a node that has won already changes nothing.
        if (earlier?.candidate === candidate || leaders.has(`${candidate} ${term}`)) continue;
        if (earlier) return [earlier.fact, says];
        votes.set(`${node} ${term}`, { candidate, request, fact: { step, says } });
      }
      return lost ? undefined : withRival(now);
    };
  },
});
