// Grades a member of the family.

import { chapter as chapter11 } from '../../../chapters/11-membership/teaching/chapter.ts';
import { withFeatures } from '../../../chapters/teaching/features.ts';
import { isAboutSafety } from '../../../lib/checks/stakes.ts';
import { computeVerdict } from '../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../lib/grader/judge/plans.ts';
import { selectChecksForNode, playPlan } from '../../../lib/grader/judge/play.ts';
import { buildTestResults } from '../../../lib/grader/report/results.ts';
import { safetyTest } from '../../../lib/grader/score/score.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import type { Shard } from '../../../tools/test-files.ts';
import { inShard } from '../../../tools/test-files.ts';
import type { Design } from './design.ts';
import { slownessOf } from './design.ts';
import { nodeWith } from './node.ts';

/** What asks for all that a design has. Only chapter 11 asks for transfers. */
export const assignmentFor = ({ features }: Design): Assignment =>
  features.includes('transfers')
    ? chapter11
    : withFeatures(features.filter((name) => name !== 'transfers'));

/**
 * The tests that a member fails and must not, each with its verdict. A slow one has to pass only
 * that of safety. With a `shard`, such as the second of four, it plays only that share of the runs.
 */
export function failuresOf(design: Design, seed: number, shard?: Shard): string[] {
  const assignment = assignmentFor(design);
  const plans = shard && inShard(planRuns(assignment, seed), shard);
  const verdict = computeVerdict(assignment, nodeWith(design), seed, { plans });

  return buildTestResults(assignment, verdict)
    .filter((result) => !isPassed(result))
    .filter(({ id }) => !slownessOf(design) || id.endsWith(`/${safetyTest.name}`))
    .map(({ id, verdict, details }) => `${id}: ${verdict} ${details}`);
}

/** The first check of safety that a design fails in the runs that are the same for everybody, and where. */
export function catchOf(
  design: Design,
  assignment = assignmentFor(design),
  plans = planRuns(assignment, 1),
): string | undefined {
  const { rubric } = assignment;
  const node = nodeWith(design);
  const checks = selectChecksForNode(node, rubric).filter(isAboutSafety);
  // Without its goal, a run ends at the first violation.
  for (const { goal: _goal, ...plan } of plans.filter(({ kind }) => kind !== 'drawn')) {
    const [check] = playPlan(plan, node, rubric, { checks, maxThrows: 100 }).broken.keys();
    if (check) return `"${check.property.name}" in ${plan.script.name} ${plan.seed}`;
  }
  return undefined;
}
