// In a student's project, the stepper asks before it shows a rule that the student has yet to write.

import test from 'tape';
import { markSpoilers } from '../../../../apps/cli/common/open-chapter.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { enterProject } from '../enter-project.ts';

test("a todo in a project marks its chapter and the later ones as spoilers, but not a checkout's", (t) => {
  const listSpoilers = () =>
    ['01-roles', '02-terms', '03-voting'].filter(
      (name) => markSpoilers(chapterNamed(name)).answersTodos,
    );
  t.deepEqual(listSpoilers(), []);

  using _ = enterProject(
    createFolderWith({
      'chapters/01-roles/exercise.ts': '// Solved.',
      'chapters/02-terms/exercise.ts': "todo('adopt-newer-term');",
    }),
  );

  t.deepEqual(listSpoilers(), ['02-terms', '03-voting']);
  t.end();
});
