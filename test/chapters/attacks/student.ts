// Fills in the todos of an exercise as a simulated student would. The student begins with obvious
// but wrong code. Each attack teaches one repair. The students are in students/, one for each
// chapter.

import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { listTodoCalls } from '../../../lib/exercise/gaps.ts';
import { flattenTree, childOf, parseSyntaxTree } from '../../../lib/exercise/lezer-tree.ts';
import { readPackageFile } from '../../../lib/files/root.ts';

/** What replaces a todo, or the whole body of the function that has it. */
type Code = string | { readonly body: string };

/**
 * Returns, by rule, the code for each of its todos, in the order of the file. `knows` tells whether
 * the student has made the repair for an attack, so `student(() => true)` is a correct solution.
 */
export type Student = (
  knows: (attack: string) => boolean,
) => Readonly<Record<string, readonly Code[]>>;

/** Joins conditions with `&&`, leaving out those that are false or undefined. */
export const all = (...conditions: (string | false | undefined)[]): string =>
  conditions.filter(Boolean).join(' && ') || 'true';

/** Throws unless `code` has exactly one piece for each todo of the rules that it names. */
function checkPieceCounts(code: ReturnType<Student>, todos: readonly { rule: string }[]): void {
  for (const rule of new Set([...todos.map((todo) => todo.rule), ...Object.keys(code)])) {
    const count = todos.filter((todo) => todo.rule === rule).length;
    if (count !== code[rule]?.length) {
      throw new Error(`${rule} has ${count} todos, and code for ${code[rule]?.length ?? 0}`);
    }
  }
}

/** Returns the text of the chapter's exercise with this code. The other rules keep their todos. */
export function writeExercise(chapter: Chapter, code: ReturnType<Student>): string {
  const exercise = readPackageFile(exerciseFile(chapter));
  const tree = parseSyntaxTree(exercise);
  const todos = listTodoCalls(tree).filter(({ rule }) => rule in code);
  checkPieceCounts(code, todos);

  // The last todo is replaced first, so that the offsets of the earlier ones stay valid.
  return todos.reduceRight((text, { rule, start }, index) => {
    const indexInRule = todos.slice(0, index).filter((todo) => todo.rule === rule).length;
    const piece = code[rule]?.[indexInRule];

    const enclosing = flattenTree(tree).filter((each) => each.start <= start && start < each.end);
    const todoCall = enclosing.findLast(({ kind }) => kind === 'CallExpression');
    const functionBody = enclosing.findLast((each) => childOf(each, 'ParamList'))?.children.at(-1);

    const replaced = typeof piece === 'string' ? todoCall : functionBody;
    const replacement = typeof piece === 'string' ? piece : `{\n${piece?.body}\n}`;
    return text.slice(0, replaced?.start) + replacement + text.slice(replaced?.end);
  }, exercise);
}
