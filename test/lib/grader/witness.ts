// A witness is a run that is known to expose a node's mistake. A test of an explanation plays only
// that run, which takes a fraction of the time of a grading. A run is named by its script and its
// seed, as in `recovery 7`. The name of a script stands for all of its runs.

import { assessNode } from '../../../lib/grader/assess.ts';
import { computeVerdict } from '../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { nameOfRun } from '../../../lib/grader/judge/play.ts';
import { bugs } from '../../bugs/bugs.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { recordOf } from '../../bugs/results.ts';
import { isNightly } from '../../tiers.ts';

/** Throws if the assignment lacks one of these runs, so that no test passes by playing nothing. */
export function planNamedRuns(assignment, ...names: string[]) {
  const allPlans = planRuns(assignment, 1);
  const hasName = (plan, name) => name === nameOfRun(plan) || name === plan.script.name;

  const unknown = names.find((name) => !allPlans.some((plan) => hasName(plan, name)));
  if (unknown !== undefined) throw new Error(`${assignment.name} has no run "${unknown}"`);
  return allPlans.filter((plan) => names.some((name) => hasName(plan, name)));
}

/**
 * For a correct node, which has no witness: the first run of each script, without long logs. The
 * nightly tier plays all runs.
 */
export const planSampleRuns = (assignment) =>
  planRuns(assignment, 1).filter(({ seed, kind }) => isNightly || (seed === 0 && kind !== 'heavy'));

/** A mistake of the zoo, with the witnesses that `npm run zoo` has recorded for it. */
export function bugNamed(name: string) {
  const bug = bugs.find((each) => each.name === name);
  return { ...bug, witnesses: recordOf(bug).witnesses };
}

/**
 * Returns the test result of the main failure, with its `diagnosis`. `text` is what `grade` prints:
 * the verdict, and then the details.
 */
export function explainWitness(assignment, node, run: string, { source, traced } = {}) {
  const plans = planNamedRuns(assignment, run);
  const assessment = assessNode(assignment, node, 1, { plans, source, stopsAtFailure: true });
  const { results, diagnosis } = assessment.explained({ traced });

  const main = results.find(({ isMain }) => isMain);
  return { ...main, diagnosis, text: `${main.verdict}\n${main.details}` };
}

/** Like `explainWitness`, for an exercise with this text. */
export async function explainExercise(chapter, text: string, run: string) {
  const source = { file: 'exercise.ts', text };
  return explainWitness(chapter, await loadExercise(chapter, text), run, { source });
}

/** Lists what the grader holds against a node in these runs: advice, checks' names, and harms. */
export function listAccusations(assignment, node, plans): string[] {
  const verdict = computeVerdict(assignment, node, 1, { plans });

  const { contract, exhausted, unsafe, missed, departures } = verdict;
  const failures = [unsafe ?? [], ...missed.values(), ...departures].flat();
  const names = failures.map(({ check, harm }) => check?.property.name ?? harm);
  return [contract ?? [], exhausted ?? [], names].flat();
}
