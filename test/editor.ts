// Assertions about what a student's editor shows, both in a clone and in a project from `init`.
// A student edits two files in a chapter: exercise.ts, with a `todo(…)` for each gap, and bug.ts.
// The command `watch` checks their types too, and the editor must agree with it.

import type { Test } from 'tape';
import { classifySolutionExports } from '../apps/generate/exercises/exercises.ts';
import { readChapterRuleFiles } from '../apps/generate/exercises/rule-files.ts';
import { buildSubmittedFromText } from '../apps/grader/intake/imports.ts';
import { gradedChapters } from '../chapters/chapters.ts';
import { bugFile, exerciseFile } from '../lib/chapter/files.ts';
import { flattenTree, parseSyntaxTree } from '../lib/exercise/lezer-tree.ts';
import { findTypeMistakes } from '../lib/type-check/type-mistakes.ts';
import { chapterNamed } from './support.ts';
import { isNightly } from './tiers.ts';
import type { Editor } from './tsserver.ts';

/** Lines that a student may write. Our own stricter options would refuse the first three. */
const allowed = [
  'export const first: number = [1].map(Number)[0];',
  'export const optional: { term?: number } = { term: undefined };',
  'export enum Answer { Yes }',
  'console.log(structuredClone(first));',
  "import assert from 'node:assert'; assert.equal(first, 1);",
];

/** Lines that are type errors. A browser's or Node's types would accept the first three. */
const refused = [
  'console.log(event);',
  'setTimeout(() => {}, 1);',
  "import { readFileSync } from 'node:fs';",
  "export const term: number = 'one';",
];

/** Fills the file with the lines above. The editor and `watch` must flag just the refused ones. */
export async function checkSameErrorsAsWatch(t: Test, editor: Editor, file: string) {
  const { text, errorLines } = await editor.open(file, () => [...allowed, ...refused].join('\n'));
  const linesAt = (numbers: number[]) =>
    [...new Set(numbers)].sort((a, b) => a - b).map((line) => text.split('\n')[line - 1]);

  const submission = buildSubmittedFromText(chapterNamed('04-replication'), text);
  const errorLinesInWatch = findTypeMistakes(submission).map(({ line }) => line);

  t.deepEqual(linesAt(await errorLines()), refused, `the editor, in ${file}`);
  t.deepEqual(linesAt(errorLinesInWatch), refused, `watch, in ${file}`);
}

type OpenFile = Awaited<ReturnType<Editor['open']>>;

/** Tries "go to definition" on every word of an exercise. It must never reveal a solution. */
async function checkDefinitions(t: Test, chapter, { text, definitionFiles }: OpenFile) {
  const words = flattenTree(parseSyntaxTree(text)).filter(
    (node) => node.children.length === 0 && /^\w+$/.test(node.text),
  );
  // A name that is repeated with the same qualifier, as in `me.log`, is tried only once.
  const qualify = (word) => /\w*\.?$/.exec(text.slice(word.start - 30, word.start)) + word.text;
  const tried = isNightly ? words : new Map(words.map((word) => [qualify(word), word])).values();

  const reached = new Set<string>();
  for (const { start } of tried) {
    for (const file of await definitionFiles(start)) reached.add(file);
  }

  // In a project, a name leads to the declarations in the package.
  const isReached = (file: string) =>
    [...reached].some((each) => each.replace(/\.d\.ts$/, '.ts').endsWith(file));
  const solutionFiles = readChapterRuleFiles(chapter).map(({ file }) => file);

  t.ok(isReached('lib/exercise/todo.ts'), 'go to definition works');
  t.deepEqual(solutionFiles.filter(isReached), [], 'and leads to none of the answers');
}

/** Hovering must explain the rules that an exercise is given, a todo, and a rule's action. */
async function checkHoverTexts(t: Test, chapter, { text, hoverText }: OpenFile) {
  // An exercise lists each rule that it is given as `finished.someRule,`.
  for (const match of text.matchAll(/(?<=\bfinished\.)\w+(?=,)/g)) {
    const [name] = match;
    const description = classifySolutionExports(chapter).rules.get(name).says;
    const hover = await hoverText(match.index);
    t.ok(hover.startsWith(description), `${name} says what it does`);
  }

  t.match(await hoverText(text.indexOf("todo('")), /Replace the whole call with your code/);

  // A rule's action is a method `then(…)` or `also(…)`.
  for (const { index } of text.matchAll(/(?<=^ {2})(then|also)\(/gm)) {
    // "… `me` is the node's state, and `act` sends messages and restarts timers."
    t.match(await hoverText(index), /`me` is the node's state.*`act` /);
  }
}

/** Checks errors, definitions, hover texts, and completions in the files that students edit. */
export async function checkExercises(t: Test, editor: Editor, chapters = gradedChapters) {
  for (const chapter of chapters) {
    const bug = await editor.open(bugFile(chapter));
    t.deepEqual(await bug.errorLines(), [], `${bugFile(chapter)} has no errors`);

    const exercise = await editor.open(exerciseFile(chapter));
    t.deepEqual(await exercise.errorLines(), [], `${exerciseFile(chapter)} has no errors`);

    await checkDefinitions(t, chapter, exercise);
    await checkHoverTexts(t, chapter, exercise);
  }

  // After `me.`, the editor offers only the fields that a node has in chapter 1.
  const roles = await editor.open('chapters/01-roles/exercise.ts');
  const afterMe = roles.text.indexOf('me.role') + 'me.'.length;
  t.deepEqual(await roles.completions(afterMe), ['id', 'peers', 'role']);

  await checkSameErrorsAsWatch(t, editor, 'chapters/04-replication/exercise.ts');
  await checkSameErrorsAsWatch(t, editor, 'chapters/04-replication/bug.ts');

  t.deepEqual(editor.configErrors, [], 'the editor finds no error in a tsconfig');
}
