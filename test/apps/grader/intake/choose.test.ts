// Which files count as rivals of the exercise that is graded.

import test from 'tape';
import { submissionAt } from '../../../../apps/grader/submission/submissions.ts';
import { textOf } from '../../../../lib/root.ts';
import { chapterNamed } from '../../../support.ts';
import { holding } from '../handed-in.ts';

const exercise = textOf('chapters/10-snapshots/exercise.ts');
const plans = textOf('chapters/teaching/exercises/exercise-plans.ts');

async function notesOn(more) {
  const folder = holding({
    'chapters/chapters.ts': textOf('chapters/chapters.ts'),
    'chapters/10-snapshots/exercise.ts': exercise,
    ...more,
  });
  const { exercises } = await submissionAt(folder, { chapters: [chapterNamed('10-snapshots')] });
  return [...exercises.values()].flatMap(({ notes }) => notes).join(' ');
}

test("in a checkout of any age, our own sources are no rivals, but a student's second copy is", async (t) => {
  for (const folder of ['chapters', 'chapters/teaching/exercises'])
    t.equal(await notesOn({ [`${folder}/exercise-plans.ts`]: plans }), '', folder);
  t.match(await notesOn({ 'exercise.ts': `${exercise}// mine` }), /unclear which file is meant/);
});
