// In a safety run, only unsafe behavior counts. It is a run of a goal that a variant of Raft has
// dropped or replaced, or one that reads at followers. Either may not fit the variant. So if the
// chapter's solution fails such a run, the run is "excused", and no student's node has to play it.
//
// These runs don't depend on the grading's seed. So a handout, which lacks the solution, can list
// those that count, and then judges a node as the instructor will.

import type { Assignment } from '../../chapter/assignment.ts';
import { describeViolationFacts } from '../../checks/property.ts';
import { ChapterCodeError } from './chapter-code.ts';
import type { Plan } from './plan.ts';
import { nameOfRun, playPlan, selectChecksForNode, selectChecksForPlan } from './play.ts';

export interface ExcusedRun {
  /** The script and the seed, such as `steady-leader 3`. */
  readonly name: string;
  /** What goes wrong with the solution, in whole sentences. */
  readonly problem: string;
}

/** Lists the plans of the safety runs that count. */
export function planSafetyRuns(assignment: Assignment): Plan[] {
  const plans = planAllSafetyRuns(assignment);
  const { passedSafetyRuns } = assignment;
  if (passedSafetyRuns) return plans.filter((plan) => passedSafetyRuns.includes(nameOfRun(plan)));

  const excused = listExcusedRuns(assignment).map(({ name }) => name);
  return plans.filter((plan) => !excused.includes(nameOfRun(plan)));
}

const excusedRunCache = new WeakMap<Assignment, readonly ExcusedRun[]>();

/** Lists the safety runs that the solution, `assignment.node`, fails. */
export function listExcusedRuns(assignment: Assignment): readonly ExcusedRun[] {
  const excused =
    excusedRunCache.get(assignment) ??
    planAllSafetyRuns(assignment).flatMap((plan) => {
      const problem = findSolutionProblem(assignment, plan);
      return problem === undefined ? [] : [{ name: nameOfRun(plan), problem }];
    });
  excusedRunCache.set(assignment, excused);
  return excused;
}

const planAllSafetyRuns = ({ rubric }: Assignment): Plan[] =>
  rubric.runs
    .filter(({ kind }) => kind === 'safety')
    .flatMap((run) => Array.from({ length: run.script.runs }, (_, seed) => ({ ...run, seed })));

/** A missed deadline is no problem: it is the usual reason to drop a goal. */
function findSolutionProblem({ node, rubric }: Assignment, plan: Plan): string | undefined {
  const checks = selectChecksForPlan(plan, selectChecksForNode(node, rubric));
  try {
    // A solution that throws leaves the rest of the run untried. Only a fixed run reports that.
    const outcome = playPlan({ ...plan, kind: 'fixed' }, node, rubric, { checks, maxThrows: 1 });
    const { broken, threw, unread, stopped } = outcome;

    const [violation] = broken.values();
    if (violation) return `The check '${violation.property}': ${describeViolationFacts(violation)}`;
    if (threw) return `A node fails in a step: ${threw.error}`;
    if (unread) return `The check '${unread.property.name}' cannot read the node's state.`;
    return stopped && `The run cannot continue: ${stopped.message}`;
  } catch (error) {
    // The author's checks may never have met, say, a cluster of this size.
    if (!(error instanceof ChapterCodeError)) throw error;
    return `The chapter's own code throws at ${error.place}.`;
  }
}
