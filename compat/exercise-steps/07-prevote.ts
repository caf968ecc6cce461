// The steps of chapter 7's exercise. In the graded runs, comparing terms happens to reject the answers that a follower must not count.
// The second run has answers from the follower's own term.

import type { ExerciseStep } from './step-runs.ts';
import { expectField, expectMessage } from './step-runs.ts';
import { missGoal } from '../../lib/trials/trial.ts';

const nodes = ['A', 'B', 'C'];

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A pre-candidate gets an answer',
    rules: ['grant-pre-vote'],
    about: 'In a new cluster, A asks for pre-votes, and B says yes.',
    nodes,
    play(run) {
      run.timeout('A');
      expectMessage(run.deliver('PreVote', 'A', 'B'), 'PreVoteReply', { voteGranted: true });
    },
  },
  {
    goal: 'Pre-votes lead to one election',
    rules: ['count-pre-vote'],
    about: 'A and then C ask for pre-votes. A is elected in term 1, and C stays in that term.',
    nodes,
    play(run) {
      run.timeout('A');
      run.roundTrip('PreVote', 'A', 'B');
      expectField(run, 'A', 'role', 'candidate');
      for (const id of ['B', 'C']) run.deliver('RequestVote', 'A', id);
      run.timeout('C');
      for (const id of ['A', 'B']) run.deliver('PreVote', 'C', id);
      run.deliver('RequestVoteReply', 'B', 'A');
      run.deliver('AppendEntries', 'A', 'C');
      for (const id of ['A', 'B']) run.deliver('PreVoteReply', id, 'C');
      if (run.stateOf('C').currentTerm !== 1)
        missGoal(
          'C hears from the leader A, and follows it. Then the yeses of A and B arrive, and C starts a new term',
        );
    },
  },
];
