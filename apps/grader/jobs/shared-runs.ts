// Connects a job to the other jobs of its grading, so that a run is played only once among them.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { Lookahead } from '../../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../../lib/grader/judge/precheck.ts';
import type { JsonNode } from '../../../lib/grader/sandbox/json-node.ts';
import type { GradingJob, ProgramPassedRuns } from './job.ts';
import type { NodeRunner } from './runner.ts';

export function shareRuns(job: GradingJob, { fingerprint: program }: NodeRunner, node: JsonNode) {
  const { chapter, seed, shared, later = [], passed = [] } = job;
  const stages = later.flatMap((name) => assignmentNamed(name) ?? []);
  const lookahead = new Lookahead(stages, seed);
  const precheck = new Precheck({
    memory: shared,
    shareUsed: () => node.shareUsed(),
    passed: passed.filter((each) => each.assignment === chapter && each.program === program),
  });
  const passedForLater = (): ProgramPassedRuns[] =>
    lookahead.listPassedRuns(node.shareUsed()).map((each) => ({ ...each, program }));
  return { precheck, lookahead, passedForLater };
}
