// What a student's editor must show, both in a clone and in a project from `init`.

import type { Test } from 'tape';
import {
  readChapterRuleFiles,
  classifySolutionExports,
} from '../apps/grader/exercises/exercises.ts';
import { buildSubmittedFromText } from '../apps/grader/intake/imports.ts';
import { gradedChapters } from '../chapters/chapters.ts';
import { bugFile, exerciseFile } from '../lib/chapter/files.ts';
import { flattenTree, parseSyntaxTree } from '../lib/exercise/lezer-tree.ts';
import { findTypeMistakes } from '../lib/grader/sandbox/type-mistakes.ts';
import { chapterNamed } from './support.ts';
import type { Editor } from './tsserver.ts';

/** Our own stricter options would refuse the first three. */
const allowed = [
  'export const first: number = [1].map(Number)[0];',
  'export const optional: { term?: number } = { term: undefined };',
  'export enum Answer { Yes }',
  'console.log(structuredClone(first));',
  "import assert from 'node:assert'; assert.equal(first, 1);",
];

/** A browser's or Node's types would accept the first three. */
const refused = [
  'console.log(event);',
  'setTimeout(() => {}, 1);',
  "import { readFileSync } from 'node:fs';",
  "export const term: number = 'one';",
];

export async function checkSameErrorsAsWatch(t: Test, editor: Editor, file: string) {
  const { text, errorLines } = await editor.open(file, () => [...allowed, ...refused].join('\n'));
  const linesAt = (numbers: number[]) =>
    [...new Set(numbers)].sort((a, b) => a - b).map((line) => text.split('\n')[line - 1]);
  const inWatch = findTypeMistakes(buildSubmittedFromText(chapterNamed('04-replication'), text));
  t.deepEqual(linesAt(await errorLines()), refused, `the editor, in ${file}`);
  t.deepEqual(linesAt(inWatch.map(({ line }) => line)), refused, `watch, in ${file}`);
}

export async function checkExercises(t: Test, editor: Editor) {
  for (const chapter of gradedChapters) {
    t.deepEqual(await (await editor.open(bugFile(chapter))).errorLines(), [], bugFile(chapter));
    const { text, errorLines, definitionFiles, hoverText } = await editor.open(
      exerciseFile(chapter),
    );
    t.deepEqual(await errorLines(), [], exerciseFile(chapter));

    const reached = new Set<string>();
    for (const { start, children, text: word } of flattenTree(parseSyntaxTree(text)))
      if (children.length === 0 && /^\w+$/.test(word))
        for (const file of await definitionFiles(start)) reached.add(file);
    // In a project, a name leads to the declarations in the package.
    const leadsTo = (file: string) =>
      [...reached].some((each) => each.replace(/\.d\.ts$/, '.ts').endsWith(file));
    t.ok(leadsTo('lib/exercise/todo.ts'), 'go to definition works');
    const answers = readChapterRuleFiles(chapter).map(({ file }) => file);
    t.deepEqual(answers.filter(leadsTo), [], 'and leads to none of the answers');

    for (const { 1: name, index } of text.matchAll(/(?<=\bfinished\.)(\w+)(?=,)/g)) {
      const { says } = classifySolutionExports(chapter).rules.get(name);
      t.ok((await hoverText(index)).startsWith(says), `${name} says what it does`);
    }
    t.match(await hoverText(text.indexOf("todo('")), /Replace the whole call/);
    for (const { index } of text.matchAll(/(?<=^ {2})(then|also)\(/gm))
      t.match(await hoverText(index), /`me` is the node's state.*`act` /);
  }
  const roles = await editor.open('chapters/01-roles/exercise.ts');
  const afterMe = roles.text.indexOf('me.role') + 'me.'.length;
  t.deepEqual(await roles.completions(afterMe), ['id', 'peers', 'role']);
  await checkSameErrorsAsWatch(t, editor, 'chapters/04-replication/exercise.ts');
  await checkSameErrorsAsWatch(t, editor, 'chapters/04-replication/bug.ts');
  t.deepEqual(editor.configErrors, []);
}
