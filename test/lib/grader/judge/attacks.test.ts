// What a node reports about its own rules has no effect on whether it loses an attack.

import test from 'tape';
import { grade } from '../../../../apps/api/grade.ts';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { loadExercise, withEdits } from '../../../bugs/edited.ts';
import { chapterNamed } from '../../../support.ts';

test('a safe node that loses an attack gains no points by reporting a malformed `fired`', async (t) => {
  const paxos = chapterNamed('12-paxos');
  const faulty = withEdits(readMergedSolution(paxos), [['me.wanted !== null', 'true']]);
  const pointsOf = async (text: string) => grade(await loadExercise(paxos, text), 12).points;
  t.equal(await pointsOf(faulty), 9);

  for (const fired of ['5', '[null]']) {
    const misreporting = `${withEdits(faulty, [['export const paxos', 'const inner']])}
      export const paxos = {
        ...inner,
        step: (state, event) => ({ ...inner.step(state, event), fired: ${fired} }),
      };`;
    t.equal(await pointsOf(misreporting), 9, fired);
  }
});
