// A student may hand in the exercise of one chapter for another. The grader recognizes such a file
// by the names of the Raft node and the rules that it declares. It must never say that about a file
// with work on the chapter that is being graded.

import test from 'tape';
import { findOtherChapter } from '../../../../apps/grader/submission/wrong-chapter.ts';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { gradedChapters } from '../../../../chapters/chapters.ts';
import { exerciseFile } from '../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { longTest } from '../../../tiers.ts';

/** The name of the chapter to which the text belongs instead of the graded one, if any. */
const findOtherChapterName = (gradedName, text) =>
  findOtherChapter(assignmentNamed(gradedName), text)?.name;

const termsExercise = readPackageFile('chapters/02-terms/exercise.ts');

longTest('each exercise is recognized when it is handed in for any other chapter', (t) => {
  for (const chapter of gradedChapters) {
    const exercise = readPackageFile(exerciseFile(chapter));

    const found = gradedChapters.map((graded) => findOtherChapterName(graded.name, exercise));

    const expected = gradedChapters.map((graded) =>
      graded === chapter ? undefined : chapter.name,
    );
    t.deepEqual(found, expected, chapter.name);
  }
  t.end();
});

test("a file is not taken for chapter 2's just because its node is named `terms`", (t) => {
  // Chapter 2 calls its node `terms`. Chapter 3 has the node `voting`, and a rule `grantVote`.
  const votingExercise = readPackageFile('chapters/03-voting/exercise.ts');
  const cases = {
    "chapter 3's exercise with its node renamed": votingExercise.replace(
      'const voting',
      'const terms',
    ),
    "chapter 2's exercise with a rule of chapter 3": `${termsExercise}\nconst grantVote = rule({});`,
    'a node without any rules': 'export const terms = { init, step };',
  };

  for (const [label, text] of Object.entries(cases)) {
    t.equal(findOtherChapterName('03-voting', text), undefined, label);
  }
  t.end();
});

test('no exercise is the wrong one for a set of features, such as figure-2', (t) => {
  t.equal(findOtherChapterName('figure-2', termsExercise), undefined);
  t.end();
});
