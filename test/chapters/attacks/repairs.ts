// Counts how often one more repair lowers, keeps, or raises the points of an exercise. A chapter's
// simulated student (see students/) has one bug for each attack, which is a scripted run that
// exposes that bug. A repair is the fix of one bug, and has the name of its attack.

import { resolveAssignmentPoints } from '../../../apps/grader/course/points.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { findWorstFailure } from '../../../lib/grader/judge/verdict.ts';
import { assignPoints } from '../../../lib/grader/report/manifest.ts';
import { computeScore } from '../../../lib/grader/report/report.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { writeExercise } from './student.ts';
import { studentOf } from './student-of.ts';

/** A subset of the repairs is a bit mask. */
const hasRepair = (subset: number, index: number) => (subset & (1 << index)) !== 0;
const withRepair = (subset: number, index: number) => subset | (1 << index);

/**
 * Grades the exercise with every subset of the chapter's last `count` repairs, and with all earlier
 * ones. Then it compares each subset with those that have one more repair. Returns the cases in
 * which the points fall, and the numbers of cases in which they stay and rise.
 */
export async function countRepairs(name: string, count = Infinity) {
  const chapter = assignmentNamed(name);
  const student = await studentOf(chapter);
  const repairs = chapter.attacks.map((attack) => attack.name).slice(-count);
  const computePoints = createQuickGrader(chapter);

  const pointsBySubset = [];
  for (let subset = 2 ** repairs.length - 1; subset >= 0; subset--) {
    const missingRepairs = repairs.filter((_, index) => !hasRepair(subset, index));
    const code = student((attack) => !missingRepairs.includes(attack));
    const node = await loadExercise(chapter, writeExercise(chapter, code));
    pointsBySubset[subset] = computePoints(node);
  }

  const changes = [];
  for (const [subset, before] of pointsBySubset.entries()) {
    for (const [index, repair] of repairs.entries()) {
      if (hasRepair(subset, index)) continue;
      changes.push({ repair, subset, before, after: pointsBySubset[withRepair(subset, index)] });
    }
  }

  return {
    falls: changes.filter(({ before, after }) => after < before),
    stays: changes.filter(({ before, after }) => after === before).length,
    rises: changes.filter(({ before, after }) => after > before).length,
  };
}

/**
 * Returns a function that computes a node's points with as few runs as it can. Once a node fails
 * the test `safety`, other runs can't change its points. So the function first plays the runs in
 * which earlier nodes have failed that test.
 */
function createQuickGrader(chapter) {
  const seed = 1;
  const manifest = resolveAssignmentPoints([chapter]);
  let revealingPlans = [];

  /** A node fails `safety` if it is unsafe, or if it misses a goal of the chapter's new idea. */
  const findSafetyFailure = (verdict) =>
    verdict.unsafe ?? chapter.rubric.idea.map((goal) => verdict.missed.get(goal)).find(Boolean);

  return (node) => {
    const attacks = judgeAttacks(chapter, node);
    // From cheap to expensive: single runs, all runs up to the first failure, and all runs.
    const singleRuns = revealingPlans.map((plan) => ({ plans: [plan] }));
    for (const options of [...singleRuns, { stopsAtFailure: true }, {}]) {
      const { verdict, unexplained } = assessNode(chapter, node, seed, { ...options, attacks });

      const safetyFailure = findSafetyFailure(verdict);
      if (safetyFailure) revealingPlans = [...new Set([safetyFailure.plan, ...revealingPlans])];

      const hasStoppedEarly = options.stopsAtFailure && findWorstFailure(verdict);
      const hasPlayedAllRuns = !options.plans && !hasStoppedEarly;
      if (safetyFailure || hasPlayedAllRuns) {
        return computeScore(assignPoints(manifest, [chapter.name], unexplained())).points;
      }
    }
  };
}
