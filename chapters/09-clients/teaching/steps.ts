// The steps of chapter 9's exercise.

import type { Run } from '../../../lib/cluster/run.ts';
import { electA, resultsIn } from '../../../lib/exercise/step-runs.ts';
import type { ClientCommand } from '../../../lib/node/contract.ts';
import { logOf } from '../../../lib/node/log.ts';
import type { ExerciseStep } from '../../../lib/chapter/scenario.ts';
import { readByAnn, setByAnn } from '../scenarios/requests.ts';

const nodes = ['A', 'B', 'C'];

/** What A answers once every message has arrived. */
const ask = (run: Run, ...requests: ClientCommand[]) =>
  resultsIn(run, () => {
    for (const request of requests) run.request('A', request);
    run.settle();
  });

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A command that is sent again is executed once',
    rules: ['append-command', 'apply-committed', 'answer-again'],
    about:
      'Ann sends x+=a twice before it is committed, and once more afterward. She always hears that x is "a", the last time at once.',
    nodes,
    works(run) {
      const append = { command: 'x+=a', client: 'Ann', sequence: 1 };
      electA(run);
      const early = ask(run, append, append);
      const [late] = resultsIn(run, () => run.request('A', append));
      return early.length > 0 && [...early, late].every((result) => result === 'a');
    },
  },
  {
    goal: 'A read needs no entry in the log',
    rules: ['read-by-index', 'note-round', 'answer-reads'],
    about:
      'Ann sets x to 1 and reads it. A answers after a round of messages, and adds nothing to its log.',
    nodes,
    works(run) {
      electA(run);
      ask(run, setByAnn);
      const { lastIndex } = logOf(run.stateOf('A'));
      const atOnce = resultsIn(run, () => run.request('A', readByAnn));
      const [later] = ask(run);
      return (
        atOnce.length === 0 && later === '1' && logOf(run.stateOf('A')).lastIndex === lastIndex
      );
    },
  },
  {
    goal: 'A read with a lease is answered at once',
    rules: ['read-by-lease', 'grant-vote'],
    about:
      'A majority has just replied to A. Ann reads x, and A answers without waiting for a message.',
    nodes,
    works(run) {
      electA(run);
      ask(run, setByAnn);
      return resultsIn(run, () => run.request('A', { ...readByAnn, read: 'lease' }))[0] === '1';
    },
  },
];
