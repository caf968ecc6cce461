// How some scenarios of chapter 7 start: with a leader that all others follow.

import type { Run } from '../../../lib/cluster/run.ts';
import type { NodeId } from '../../../lib/node/contract.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { preVote } from '../prevote.ts';
import { askPreVotes } from './with-pre-votes.ts';

/** Elects a node with the votes of these others. */
export function elect(run: Run, candidate: NodeId, ...voters: NodeId[]): void {
  run.timeout(candidate);
  askPreVotes(run, candidate);
  for (const voter of voters) run.deliver('RequestVote', candidate, voter);
  for (const voter of voters) run.deliver('RequestVoteReply', voter, candidate);
}

/** A leads term 1, and every node has applied its first entry. The nodes named here have not heard from A for a while. */
export const ledByA = (nodes: readonly NodeId[], ...withoutContact: NodeId[]) =>
  startAfter(preVote, nodes, (run) => {
    elect(run, 'A', 'B', 'C');
    run.settle();
    run.timeout('A', 'heartbeat');
    run.settle();
    run.timeout('A');
    for (const node of withoutContact) run.timeout(node, 'contact');
  });
