// The steps of chapter 9's exercise.

import type { Run } from '../../lib/cluster/run.ts';
import { electA, expectValue, resultsIn, timeOut } from './step-runs.ts';
import type { ClientCommand } from '../../lib/node/contract.ts';
import { logOf } from '../../lib/node/log.ts';
import type { ExerciseStep } from './step-runs.ts';
import { missGoal } from '../../lib/trials/trial.ts';
import { readByAnn, setByAnn } from '../../chapters/09-clients/scenarios/requests.ts';

const nodes = ['A', 'B', 'C'];

/** What A answers once every message has arrived. */
const ask = (run: Run, request: ClientCommand) =>
  resultsIn(run, () => {
    run.request('A', request);
    run.settle();
  });

/** `which` says what the first of these results answers. */
function expectResult([result]: readonly (string | null)[], which: string, right: string): void {
  if (result === undefined) missGoal(`A gives Ann no result for ${which}`);
  expectValue(`The result that A gives Ann for ${which}`, result, right);
}

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A command that is sent again is executed once',
    rules: ['apply-committed'],
    about: 'Ann sends x+=a, and later sends it again. Both times, she hears that x is "a".',
    nodes,
    play(run) {
      const append = { command: 'x+=a', client: 'Ann', sequence: 1 };
      electA(run);
      expectResult(ask(run, append), 'x+=a', 'a');
      const late = resultsIn(run, () => run.request('A', append));
      expectResult(late, 'the second x+=a', 'a');
    },
  },
  {
    goal: 'A read needs no entry in the log',
    rules: ['read-by-index', 'note-round'],
    about: 'Ann sets x to 1 and reads it. A answers, and adds nothing to its log.',
    nodes,
    play(run) {
      electA(run);
      ask(run, setByAnn);
      const { lastIndex } = logOf(run.stateOf('A'));
      const atOnce = resultsIn(run, () => run.request('A', readByAnn));
      if (atOnce.length > 0) missGoal('A answers the read before it has received any reply');
      // A leader may leave the round to its next heartbeat.
      const later = resultsIn(run, () => {
        run.settle();
        timeOut(run, 'A', 'heartbeat');
      });
      expectResult(later, 'the read', '1');
      expectValue("The last index of A's log", logOf(run.stateOf('A')).lastIndex, lastIndex);
    },
  },
  {
    goal: 'A read with a lease is answered at once',
    rules: ['read-by-lease', 'grant-vote'],
    about:
      'A majority has just replied to A. Ann reads x, and A answers without waiting for a message.',
    nodes,
    play(run) {
      electA(run);
      ask(run, setByAnn);
      const atOnce = resultsIn(run, () => run.request('A', { ...readByAnn, read: 'lease' }));
      expectResult(atOnce, 'the read in the step in which it arrives', '1');
    },
  },
];
