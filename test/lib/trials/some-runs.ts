// Grades a node by a few of the grader's runs, which is much faster than a whole grading. A run's
// name is its script and its seed, such as "recovery 0". The attacks are not played.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../lib/grader/assess.ts';
import type { Plan } from '../../../lib/grader/judge/plan.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { nameOfRun } from '../../../lib/grader/judge/play.ts';
import type { RaftNode } from '../../../lib/node/contract.ts';

/** Plays the runs that `isPlayed` selects. It throws if there are none, which any node would pass. */
export function gradeByRuns(
  assignmentName: string,
  node: RaftNode,
  isPlayed: (plan: Plan) => boolean,
) {
  const assignment = assignmentNamed(assignmentName);
  const seed = 1;
  const plans = planRuns(assignment, seed).filter(isPlayed);
  if (plans.length === 0) throw new Error(`${assignmentName} has no such run`);

  return assessNode(assignment, node, seed, { plans });
}

/** Selects runs by their names. */
export const runsNamed =
  (...names: string[]) =>
  (plan: Plan) =>
    names.includes(nameOfRun(plan));

/** Selects runs by their kind, such as `small` or `heavy`. */
export const runsOfKind = (kind: Plan['kind']) => (plan: Plan) => plan.kind === kind;
