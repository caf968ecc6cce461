// The steps of chapter 12's exercise.

import { expectField, expectMessage, timeOut } from './step-runs.ts';
import type { ExerciseStep } from './step-runs.ts';

const nodes = ['A', 'B', 'C'];

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A majority promises, and a value is proposed',
    rules: ['note-request', 'prepare', 'adopt-newer-term', 'promise', 'count-promise', 'propose'],
    about: 'A wants x=1 and starts a term. With the promise of B, it proposes that value.',
    nodes,
    play(run) {
      run.request('A', 'x=1');
      run.timeout('A');
      expectMessage(run.roundTrip('Prepare', 'A', 'B'), 'Accept', { value: 'x=1' });
    },
  },
  {
    goal: 'A value is chosen',
    rules: ['accept', 'count-acceptance', 'choose', 'learn'],
    about: 'B and C accept x=1, and all three nodes learn that it is chosen.',
    nodes,
    play(run) {
      run.request('A', 'x=1');
      timeOut(run, 'A');
      for (const id of nodes) expectField(run, id, 'chosen', 'x=1');
    },
  },
];
