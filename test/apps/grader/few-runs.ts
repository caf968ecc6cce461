// Most of a grading's time goes into the runs of its rubric. A test that needs a real verdict, but
// not those runs, names the few that it does need.

import type { Test } from 'tape';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';

/** A test may call `playOnly` again, which must not take the few runs for the rubric's own. */
const allRunsByRubric = new WeakMap();

/**
 * Until the test ends, the rubric of a chapter or a milestone has only the runs of these scripts,
 * such as `recovery`. A goal without runs is reached. The attacks, the scenarios, and the check of
 * liveness are still played. An own chapter that is loaded meanwhile inherits only these runs.
 *
 * This affects only the test's own thread.
 */
export function playOnly(t: Test, assignmentName: string, ...scriptNames: string[]): void {
  const { rubric } = assignmentNamed(assignmentName);
  const allRuns = allRunsByRubric.getOrInsert(rubric, rubric.runs);

  const unknown = scriptNames.find((name) => !allRuns.some(({ script }) => script.name === name));
  if (unknown !== undefined) throw new Error(`${assignmentName} has no script ${unknown}`);

  rubric.runs = allRuns.filter(({ script }) => scriptNames.includes(script.name));
  t.teardown(() => {
    rubric.runs = allRuns;
  });
}
