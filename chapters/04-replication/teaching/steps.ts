// The steps of chapter 4's exercise.

import type { Run } from '../../../lib/cluster/run.ts';
import { resultsIn, timeOut } from '../../../lib/exercise/step-runs.ts';
import { logOf } from '../../../lib/node/log.ts';
import type { ExerciseStep } from '../../../lib/chapter/scenario.ts';

const nodes = ['A', 'B', 'C'];

function write(run: Run): void {
  run.request('A', 'x=1');
  run.settle();
}

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A write reaches the followers',
    rules: [
      'become-leader',
      'append-command',
      'check-consistency',
      'append-entries',
      'acknowledge',
      'count-acknowledgment',
    ],
    about: 'A is elected and gets x=1. B and C store it, and A knows that they do.',
    nodes,
    works(run) {
      timeOut(run, 'A');
      write(run);
      return ['B', 'C'].every(
        (id) =>
          logOf(run.stateOf(id)).entryAt(1)?.command === 'x=1' &&
          run.stateOf('A').matchIndex?.[id] === 1,
      );
    },
  },
  {
    goal: 'A write is committed and applied',
    rules: ['advance-commit-index', 'apply-committed', 'learn-commit-index'],
    about:
      'A commits x=1 and answers the client. After its next heartbeat, B and C have applied it, too.',
    nodes,
    works(run) {
      timeOut(run, 'A');
      const answers = resultsIn(run, () => write(run));
      timeOut(run, 'A', 'heartbeat');
      return answers.length === 1 && nodes.every((id) => run.stateOf(id).lastApplied === 1);
    },
  },
  {
    goal: 'A node that missed a committed write cannot lead',
    rules: ['request-votes', 'grant-vote'],
    about:
      'C misses x=1, and then A is cut off. B refuses to vote for C, and then wins with the vote of C.',
    nodes,
    works(run) {
      timeOut(run, 'A');
      run.partition(['A', 'B'], ['C']);
      write(run);
      run.partition(['A'], ['B', 'C']);
      timeOut(run, 'C');
      if (run.stateOf('C').role === 'leader') return false;
      timeOut(run, 'B');
      return run.stateOf('B').role === 'leader';
    },
  },
];
