// The cluster that a course's test starts.

import { describeViolation } from '../checks/property.ts';
import type { NodeId, RaftNode } from '../node/contract.ts';
import type { Rubric } from '../chapter/rubric.ts';
import { safetyOf } from '../chapter/rubric.ts';
import { endless } from '../trials/trial.ts';
import { WaitingRun } from './waiting-run.ts';

/** Five of our nodes take about 200 steps in a second. */
const maxSteps = 200_000;

/** A step in which a node throws or is unsafe ends the test, so that no test can forget to look. */
export class TestRun extends WaitingRun {
  constructor(node: RaftNode, rubric: Rubric, nodes: readonly NodeId[], seed: number) {
    super(node, { nodes, seed, properties: safetyOf(rubric) });
    this.listen(() => {
      if (this.violation) throw new Error(describeViolation(this.violation));
      if (this.steps > maxSteps) throw new Error(endless(maxSteps));
    });
  }
}
