// What keeps a second leader out of a term, judged by the votes that a candidate receives, and not by what it notes.

import type { NodeId } from '../node/contract.ts';
import { isMessage } from '../node/contract.ts';
import { everyStep } from './property.ts';
import { groupsOf, isEnough, sayShare } from './quorums.ts';
import { isVote, ledBefore, termIn, termOf } from './steps.ts';

export const leadersAreElected = everyStep({
  name: 'A leader has a majority',
  paper: '§5.2, §6, Fig. 2 Candidates 2',
  says: 'A candidate leads only when a majority of the voters has sent it a vote in its term. During joint consensus, that is a majority of each group.',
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
      if (interrupted && isMessage(interrupted) && isVote(interrupted)) {
        votersOf(node, termIn(interrupted, now.received?.sender ?? state)).add(interrupted.from);
      }
      // A run may begin in the middle of an election.
      if (!before && state.votedFor) votersOf(state.votedFor, term).add(node);
      if (state.role !== 'leader' || !before || ledBefore(before.state, state)) return undefined;
      const voters = votersOf(node, term);
      if (isEnough(voters, now, before)) return undefined;
      const share = sayShare(groupsOf(state), 'nodes', voters);
      return [`${share} voted for ${node} in term ${term}`, `${node} leads term ${term}`];
    };
  },
});
