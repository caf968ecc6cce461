// Counts how often one more repair lowers, keeps, or raises the points of an exercise. A chapter's
// simulated student (see students/) has one bug for each attack. A repair is the fix of one bug,
// and has the name of its attack.

import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { graded } from '../../../tools/zoo.ts';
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

  const pointsBySubset = [];
  for (let subset = 2 ** repairs.length - 1; subset >= 0; subset--) {
    const missingRepairs = repairs.filter((_, index) => !hasRepair(subset, index));
    const code = student((attack) => !missingRepairs.includes(attack));
    const node = await loadExercise(chapter, writeExercise(chapter, code));
    pointsBySubset[subset] = graded({ chapter: name, node }).points;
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
