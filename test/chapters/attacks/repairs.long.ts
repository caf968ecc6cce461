// Checks the claim in docs/scoring.md that fixing a bug in chapter 3 raises the points. The bugs are
// those of the simulated student in students/03-voting.ts, and a repair is the fix of one of them.

import test from 'tape';
import { chapter } from '../../../chapters/03-voting/teaching/chapter.ts';
import { graded } from '../../../tools/zoo.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { writeExercise } from './student.ts';
import { student } from './students/03-voting.ts';

/** A repair has the name of the attack that exposes its bug. */
const repairs = chapter.attacks.slice(-4).map(({ name }) => name);

/** `missing` is a set of `repairs` as a bit mask, so 0b0101 lacks the first and the third. */
async function gradeWithout(missing: number): Promise<number> {
  const missingRepairs = repairs.filter((_, index) => missing & (1 << index));
  const code = student((attack) => !missingRepairs.includes(attack));
  const node = await loadExercise(chapter, writeExercise(chapter, code));
  return graded({ chapter: chapter.name, node }).points;
}

test('each of the last four repairs of chapter 3 raises the points, in any order', async (t) => {
  const sets = [...Array(2 ** repairs.length).keys()];

  const points = await Array.fromAsync(sets, gradeWithout);

  for (const [index, repair] of repairs.entries()) {
    const bit = 1 << index;
    const withoutGain = sets.filter((set) => set & bit && points[set - bit] <= points[set]);
    t.deepEqual(withoutGain, [], repair);
  }
});
