// How the scenarios from chapter 4 on begin: with a leader.

import type { Run } from '../../../lib/cluster/run.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { replication } from '../replication.ts';

/** Elects a node with the votes of these others, as a prologue. Its other messages stay in flight. */
export function elect(run: Run, candidate: string, ...voters: string[]): void {
  run.prologue(() => {
    run.timeout(candidate);
    for (const voter of voters) run.deliver('RequestVote', candidate, voter);
    for (const voter of voters) run.deliver('RequestVoteReply', voter, candidate);
  });
}

/** Elects a node, and lets everyone hear about it. */
export function electAndSettle(run: Run, candidate: string, ...voters: string[]): void {
  elect(run, candidate, ...voters);
  run.prologue(() => run.settle());
}

/** A leads term 1 and these nodes follow it. */
export const ledByA = startAfter(replication, ['A', 'B', 'C'], (run) =>
  electAndSettle(run, 'A', 'B'),
);
