// Writes the exercise of a student who has made some of a chapter's repairs, and has the obvious code elsewhere.

import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listTodoCalls } from '../../../lib/exercise/gaps.ts';
import { flattenTree, childOf, parseSyntaxTree } from '../../../lib/exercise/lezer-tree.ts';
import { readPackageFile } from '../../../lib/root.ts';

/** What replaces a todo, or the whole body of the function that has it. */
type Code = string | { readonly body: string };

/** By rule, the code for each of its todos, in the order of the file. `knows` is true once that attack has taught its repair. */
export type Student = (
  knows: (attack: string) => boolean,
) => Readonly<Record<string, readonly Code[]>>;

/** The conjunction of those conditions that are there. */
export const all = (...conditions: (string | false | undefined)[]): string =>
  conditions.filter(Boolean).join(' && ') || 'true';

/** The exercise with this code. The other rules keep their todos. */
export function writeExercise(chapter: Chapter, code: ReturnType<Student>): string {
  const exercise = readPackageFile(exerciseFile(chapter));
  const tree = parseSyntaxTree(exercise);
  const todos = listTodoCalls(tree).filter(({ rule }) => rule in code);
  for (const rule of new Set([...todos.map((todo) => todo.rule), ...Object.keys(code)])) {
    const count = todos.filter((todo) => todo.rule === rule).length;
    if (count !== code[rule]?.length)
      throw new Error(`${rule} has ${count} todos, and code for ${code[rule]?.length ?? 0}`);
  }
  return todos.reduceRight((text, { rule, start }, at) => {
    const written = code[rule]?.[todos.slice(0, at).filter((todo) => todo.rule === rule).length];
    const around = flattenTree(tree).filter((each) => each.start <= start && start < each.end);
    const call = around.findLast(({ kind }) => kind === 'CallExpression');
    const body = around.findLast((each) => childOf(each, 'ParamList'))?.children.at(-1);
    const [place, instead] =
      typeof written === 'string' ? [call, written] : [body, `{\n${written?.body}\n}`];
    return text.slice(0, place?.start) + instead + text.slice(place?.end);
  }, exercise);
}
