// Tells from its code which chapter an exercise is for. Such a file may not load, so we read its
// source. An exercise declares its Raft node and its rules under the same names as our solution of
// its chapter does, and those names give the chapter away.

import { exportsOf } from '../../../chapters/teaching/exercises/solutions.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { parseModuleOutline } from '../../../lib/exercise/module-outline.ts';

export interface DeclaredNames {
  readonly node: readonly string[];
  readonly rules: readonly string[];
}

/** Lists the names of a chapter's node and rules that a text declares. */
export function listDeclaredNames(chapter: Chapter, text: string): DeclaredNames {
  const declaredNames = parseModuleOutline(text).declared.map(({ name }) => name);
  const listNamesOf = (values: readonly unknown[]) =>
    Object.entries(exportsOf(chapter))
      .filter(([name, value]) => values.includes(value) && declaredNames.includes(name))
      .map(([name]) => name);

  return { node: listNamesOf([chapter.node]), rules: listNamesOf(chapter.node.rules) };
}

export function isExerciseFor(chapter: Chapter, text: string): boolean {
  const { node, rules } = listDeclaredNames(chapter, text);
  return node.length > 0 && rules.length > 0;
}
