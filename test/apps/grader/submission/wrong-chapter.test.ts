// An exercise is recognized in any other chapter, and work on the graded chapter is never taken for another's.

import test from 'tape';
import { findOtherChapter } from '../../../../apps/grader/submission/wrong-chapter.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { longTest } from '../../../tiers.ts';

const found = (graded, text) => findOtherChapter(assignmentNamed(graded), text)?.name;
const terms = readPackageFile('chapters/02-terms/exercise.ts');

longTest('each exercise is recognized in every chapter but its own', (t) => {
  for (const chapter of gradedChapters) {
    const text = readPackageFile(exerciseFile(chapter));
    t.deepEqual(
      gradedChapters.map(({ name }) => found(name, text)),
      gradedChapters.map((graded) => (graded === chapter ? undefined : chapter.name)),
      chapter.name,
    );
  }
  t.end();
});

test('the name of a node alone does not make it belong to another chapter', (t) => {
  const renamed = readPackageFile('chapters/03-voting/exercise.ts').replace(
    'const voting',
    'const terms',
  );
  const extended = `${terms}\nconst grantVote = rule({});`;
  for (const text of [renamed, extended, 'export const terms = { init, step };'])
    t.equal(found('03-voting', text), undefined);
  t.end();
});

test('by features, any exercise may be graded', (t) => {
  t.equal(found('figure-2', terms), undefined);
  t.end();
});
