// Counts how often one more repair lowers, keeps, or raises the points of an exercise.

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

/** Tries all subsets of the last `count` repairs of a chapter. The repairs before them are made. */
export async function countRepairs(name: string, count = Infinity) {
  const chapter = assignmentNamed(name);
  const student = await studentOf(chapter);
  const repairs = chapter.attacks.map((attack) => attack.name).slice(-count);
  const pointsOf = quickGrader(chapter);
  const points = [];
  for (let subset = 2 ** repairs.length - 1; subset >= 0; subset--) {
    const lacking = repairs.filter((_, place) => !(subset & (1 << place)));
    const text = writeExercise(
      chapter,
      student((attack) => !lacking.includes(attack)),
    );
    points[subset] = pointsOf(await loadExercise(chapter, text));
  }
  const changes = points.flatMap((before, subset) =>
    repairs.flatMap((repair, place) =>
      subset & (1 << place) ? [] : { repair, subset, before, after: points[subset | (1 << place)] },
    ),
  );
  return {
    falls: changes.filter(({ before, after }) => after < before),
    stays: changes.filter(({ before, after }) => after === before).length,
    rises: changes.filter(({ before, after }) => after > before).length,
  };
}

/** Once `safety` fails, other runs can't change the points. So the runs in which earlier nodes have failed it come first. */
function quickGrader(chapter) {
  const manifest = resolveAssignmentPoints([chapter]);
  let witnesses = [];
  return (node) => {
    const attacks = judgeAttacks(chapter, node);
    const shortcuts = [...witnesses.map((plan) => ({ plans: [plan] })), { stopsAtFailure: true }];
    for (const options of [...shortcuts, {}]) {
      const { verdict, unexplained } = assessNode(chapter, node, 1, { ...options, attacks });
      const hasStopped = options.stopsAtFailure && findWorstFailure(verdict);
      const failure =
        verdict.unsafe ?? chapter.rubric.idea.map((goal) => verdict.missed.get(goal)).find(Boolean);
      if (failure) witnesses = [...new Set([failure.plan, ...witnesses])];
      if (failure || !(options.plans || hasStopped))
        return computeScore(assignPoints(manifest, [chapter.name], unexplained())).points;
    }
  };
}
