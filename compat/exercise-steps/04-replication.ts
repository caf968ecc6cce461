// The steps of chapter 4's exercise.

import type { Run } from '../../lib/cluster/run.ts';
import {
  expectEntry,
  expectField,
  expectIndex,
  expectValue,
  resultsIn,
  timeOut,
} from './step-runs.ts';
import type { ExerciseStep } from './step-runs.ts';
import { missGoal } from '../../lib/trials/trial.ts';

const nodes = ['A', 'B', 'C'];

function write(run: Run): void {
  run.request('A', 'x=1');
  run.settle();
}

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A write reaches the followers',
    rules: ['check-consistency', 'append-entries', 'count-acknowledgment'],
    about: 'A is elected and gets x=1. B and C store it, and A knows that they do.',
    nodes,
    play(run) {
      timeOut(run, 'A');
      write(run);
      for (const id of ['B', 'C']) {
        expectEntry(run, id, 1, 'x=1');
        expectIndex(run, 'A', 'matchIndex', id, 1);
      }
    },
  },
  {
    goal: 'A write is committed and applied',
    rules: ['advance-commit-index', 'learn-commit-index'],
    about:
      'A commits x=1 and answers the client. After its next heartbeat, B and C have applied it, too.',
    nodes,
    play(run) {
      timeOut(run, 'A');
      const answers = resultsIn(run, () => write(run));
      timeOut(run, 'A', 'heartbeat');
      for (const id of nodes) {
        // Without a commit, nothing is applied, so that is the value to look at.
        if (run.stateOf(id).lastApplied !== 1) expectField(run, id, 'commitIndex', 1);
        expectField(run, id, 'lastApplied', 1);
      }
      expectValue('The number of answers that x=1 was applied', answers.length, 1);
    },
  },
  {
    goal: 'A node that missed a committed write cannot lead',
    rules: ['grant-vote'],
    about:
      'C misses x=1, and then A is cut off. B refuses to vote for C, and then wins with the vote of C.',
    nodes,
    play(run) {
      timeOut(run, 'A');
      run.partition(['A', 'B'], ['C']);
      write(run);
      run.partition(['A'], ['B', 'C']);
      timeOut(run, 'C');
      if (run.stateOf('C').role === 'leader') missGoal('C leads, although its log lacks x=1');
      timeOut(run, 'B');
      expectField(run, 'B', 'role', 'leader');
    },
  },
];
