// An exercise in which the student has done nothing must earn nothing, even if its todos are gone.
// That takes care in the attacks, because a rule that never fires, or always does, avoids many
// mistakes by accident. And a goal must not be reached without the rules that the chapter adds.

import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import { countTodos, listTodoCalls } from '../../../lib/exercise/gaps.ts';
import { parseSyntaxTree } from '../../../lib/exercise/lezer-tree.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import { graded } from '../../../tools/zoo.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { writeExercise } from './student.ts';
import { isNightly } from '../../tiers.ts';

/** Returns the text of a chapter's exercise, with the same code in place of every todo. */
function replaceTodos(chapter, replacement) {
  const todos = listTodoCalls(parseSyntaxTree(readPackageFile(exerciseFile(chapter))));
  const codeByRule = {};
  for (const { rule } of todos) codeByRule[rule] = [...(codeByRule[rule] ?? []), replacement];
  return writeExercise(chapter, codeByRule);
}

/**
 * Further runs can only cost points. So CI plays just the first runs of the goals without which a
 * node earns nothing, and the nightly tier plays all.
 */
async function gradeText(chapter, text) {
  const node = await loadExercise(chapter, text);
  const mainRuns = chapter.rubric.idea.flatMap(({ name }) => [`${name} 0`, `${name} 1`]);
  return graded({ chapter: chapter.name, node }, 1, isNightly ? undefined : mainRuns);
}

for (const chapter of gradedChapters) {
  test(`the untouched exercise of ${chapter.name} earns no points`, async (t) => {
    const { points } = await gradeText(chapter, readPackageFile(exerciseFile(chapter)));

    t.equal(points, 0);
  });

  // `undefined` empties a todo: as a statement it does nothing, and as a condition it never holds.
  for (const replacement of ['undefined', 'true']) {
    test(`${chapter.name} earns no points with \`${replacement}\` for every todo`, async (t) => {
      const text = replaceTodos(chapter, replacement);

      const { points } = await gradeText(chapter, text);

      t.equal(countTodos(text), 0, 'no todo is left');
      t.equal(points, 0);
    });
  }
}
