// Recognizes an exercise that was handed in for the wrong chapter. Such a file often doesn't load,
// so we read its source. An exercise declares its Raft node and its rules under the same names as
// our solution of its chapter does, and those names give the chapter away.

import { gradedChapters } from '../../../chapters/chapters.ts';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { NamedSourceFile } from '../../../lib/exercise/imports.ts';
import { parseModuleOutline } from '../../../lib/exercise/module-outline.ts';

/** Finds the chapter whose node and rules a text declares, unless it also has work on `graded`. */
export function findOtherChapter(graded: Assignment, text: string): Chapter | undefined {
  // Only a stand-alone task, such as a set of features, has `standsIn`. It may grade any exercise.
  if (graded.standsIn) return undefined;

  const declaredNames = parseModuleOutline(text).declared.map(({ name }) => name);
  const listDeclared = (chapter: Chapter, values: readonly unknown[]) =>
    listExportNames(chapter, values).filter((name) => declaredNames.includes(name));
  const namesOfGraded = listDeclared(graded, [graded.node, ...graded.node.rules]);

  return gradedChapters.find((other) => {
    const ruleNames = listDeclared(other, other.node.rules);
    const declaresNode = listDeclared(other, [other.node]).length > 0;
    // Two chapters may export their versions of a rule under the same name. A name that `other`
    // also uses for a rule is therefore no sign of work on the graded chapter.
    const hasWorkOnGraded = namesOfGraded.some((name) => !ruleNames.includes(name));
    return declaresNode && ruleNames.length > 0 && !hasWorkOnGraded;
  });
}

/** Lists the names under which our solution of a chapter exports any of these values. */
function listExportNames(chapter: Chapter, values: readonly unknown[]): string[] {
  return Object.entries(chapter.own?.exports ?? solutions[chapter.name] ?? {})
    .filter(([, value]) => values.includes(value))
    .map(([name]) => name);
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
