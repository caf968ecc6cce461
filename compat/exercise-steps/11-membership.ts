// The steps of chapter 11's exercise.

import type { Run } from '../../lib/cluster/run.ts';
import { electA, expectField, timeOut } from './step-runs.ts';
import type { NodeId } from '../../lib/node/contract.ts';
import type { ExerciseStep } from './step-runs.ts';
import { missGoal } from '../../lib/trials/trial.ts';
import { foundedBy } from '../../chapters/11-membership/state.ts';

const founders = ['A', 'B', 'C'];

/** A, B, and C are the voters, and these nodes stand by. */
function beside(...others: NodeId[]) {
  const nodes = [...founders, ...others];
  return { nodes, start: foundedBy(founders, nodes) };
}

/** A is asked to make these the voters. In the end, they all have to know that they are. */
function changesTo(run: Run, ...voters: NodeId[]): void {
  electA(run);
  run.change('A', ...voters);
  run.settle();
  for (const id of voters) expectField(run, id, 'configuration', [voters]);
}

/** These nodes lose contact with their leader, and the first of them has to win the election. */
function wins(run: Run, candidate: NodeId, ...others: NodeId[]): void {
  for (const id of [candidate, ...others])
    run.attempt({ type: 'timeout', node: id, timer: 'contact' });
  timeOut(run, candidate);
  expectField(run, candidate, 'role', 'leader');
}

export const steps: readonly ExerciseStep[] = [
  {
    goal: 'A new node joins the cluster',
    rules: ['begin-change'],
    about:
      'An administrator asks A to add D. D catches up, and then all four nodes count it as a voter.',
    ...beside('D'),
    play: (run) => changesTo(run, 'A', 'B', 'C', 'D'),
  },
  {
    goal: 'Several nodes change at once',
    rules: ['leave-joint', 'become-leader'],
    about:
      'D and E replace B and C, through a joint configuration. Then A is cut off, and the new voters elect D.',
    ...beside('D', 'E'),
    play(run) {
      changesTo(run, 'A', 'D', 'E');
      run.partition(['A', 'B', 'C'], ['D', 'E']);
      wins(run, 'D', 'E');
    },
  },
  {
    goal: 'A removed leader leaves quietly',
    rules: ['resign', 'disregard-candidate'],
    about:
      'A removes itself and steps down. When its election timer runs out, it asks nobody for a vote. B takes over.',
    ...beside(),
    play(run) {
      changesTo(run, 'B', 'C');
      expectField(run, 'A', 'role', 'follower');
      const [sent] = run.timeout('A').sent ?? [];
      if (sent)
        missGoal(`A is no voter, but sends ${sent.message.type} when its election timer runs out`);
      wins(run, 'B', 'C');
    },
  },
];
