// Recognizes an exercise that was handed in for the wrong chapter, by the names that it declares.

import { gradedChapters } from '../../../chapters/chapters.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { NamedSourceFile } from '../../../lib/exercise/imports.ts';
import { isExerciseFor, listDeclaredNames } from '../intake/declared-chapter.ts';

/** Finds the chapter whose node and rules a text declares, unless it also has work on `graded`. */
export function findOtherChapter(graded: Assignment, text: string): Chapter | undefined {
  // Only a stand-alone task, such as a set of features, has `standsIn`. It may grade any exercise.
  if (graded.standsIn) return undefined;

  const { node, rules } = listDeclaredNames(graded, text);
  return gradedChapters.find((other) => {
    if (!isExerciseFor(other, text)) return false;

    // Two chapters may export their versions of a rule under the same name. A name that `other`
    // also uses for a rule is therefore no sign of work on the graded chapter.
    const rulesOfOther = listDeclaredNames(other, text).rules;
    return [...node, ...rules].every((name) => rulesOfOther.includes(name));
  });
}

const formatChapter = ({ name, title }: Chapter) =>
  `chapter ${parseChapterNumber(name)} (${title})`;

/** A sentence for the student and the instructor, if the file belongs to another chapter. */
export function describeOtherChapter(
  graded: Assignment,
  { name, text }: NamedSourceFile,
): string | undefined {
  const other = findOtherChapter(graded, text);
  return (
    other && `The file ${name} belongs to ${formatChapter(other)}, not to ${formatChapter(graded)}.`
  );
}
