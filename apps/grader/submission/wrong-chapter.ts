// Recognizes an exercise that was handed in for the wrong chapter. It reads the source, because such a file often doesn't load.

import { gradedChapters } from '../../../chapters/chapters.ts';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import type { Assignment } from '../../../lib/chapter/assignment.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { NamedSourceFile } from '../../../lib/exercise/imports.ts';
import { parseModuleOutline } from '../../../lib/exercise/module-outline.ts';

/** The chapter whose node and rules a text declares, unless it also has work on the graded chapter. */
export function findOtherChapter(graded: Assignment, text: string): Chapter | undefined {
  // Any chapter's exercise may be graded by features.
  if (graded.standsIn) return undefined;
  const declared = parseModuleOutline(text).declared.map(({ name }) => name);
  const declaredAmong = ({ name: chapter }: Chapter, values: readonly unknown[]) =>
    Object.entries(solutions[chapter] ?? {}).flatMap(([name, value]) =>
      values.includes(value) && declared.includes(name) ? name : [],
    );
  const ofGraded = declaredAmong(graded, [graded.node, ...graded.node.rules]);
  return gradedChapters.find((other) => {
    const rules = declaredAmong(other, other.node.rules);
    const hasNode = declaredAmong(other, [other.node]).length > 0;
    // A refined rule keeps its name, so a name that both chapters have is no sign of work on the graded one.
    return hasNode && rules.length > 0 && ofGraded.every((name) => rules.includes(name));
  });
}

const sayChapter = ({ name, title }: Chapter) => `chapter ${parseChapterNumber(name)} (${title})`;

/** A sentence for the student and the instructor, if the file belongs to another chapter. */
export function describeOtherChapter(
  graded: Assignment,
  { name, text }: NamedSourceFile,
): string | undefined {
  const other = findOtherChapter(graded, text);
  return other && `${name} belongs to ${sayChapter(other)}, not to ${sayChapter(graded)}.`;
}
