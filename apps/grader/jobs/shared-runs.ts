// The stages of a grading, such as the capstone's milestones, have many simulated runs in common,
// and a second thread may help with a stage. This file connects a job to those other jobs, so that
// a run that has passed in one of them is not played again.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { Lookahead } from '../../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../../lib/grader/judge/precheck.ts';
import type { JsonNode } from '../../../lib/student-code/json-node.ts';
import type { GradingJob, ProgramPassedRuns } from './job.ts';
import type { NodeRunner } from './runner.ts';

/**
 * Returns a `precheck`, which knows the runs that this job may skip, and a `lookahead`, which
 * checks this job's runs for the later stages, too. After the runs, `passedForLater` lists what
 * those stages may skip.
 */
export function shareRuns(job: GradingJob, { fingerprint: program }: NodeRunner, node: JsonNode) {
  const { chapter, seed, shared, later = [], passed = [] } = job;
  const stages = later.flatMap((name) => assignmentNamed(name) ?? []);
  const lookahead = new Lookahead(stages, seed);
  // `shareUsed` is the fraction of its limits that the node has used up. `shared` is the memory in
  // which the second thread reports, and `passed` has the runs from earlier stages.
  const precheck = new Precheck({
    memory: shared,
    shareUsed: () => node.shareUsed(),
    passed: passed.filter((each) => each.assignment === chapter && each.program === program),
  });
  const passedForLater = (): ProgramPassedRuns[] =>
    lookahead.listPassedRuns(node.shareUsed()).map((each) => ({ ...each, program }));
  return { precheck, lookahead, passedForLater };
}
