// Type-checking a submission finds its mistakes, and nothing that one submission declares reaches the next.

import { join, relative } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { typeCheck } from '../../../../lib/grader/sandbox/type-check.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { chapterNamed } from '../../../support.ts';
import { solutionText } from '../../../apps/cli/solutions.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';
import { longTest } from '../../../tiers.ts';

const chapter = chapterNamed('03-voting');
const solution = solutionText(chapter);

/** The mistakes in a submission with these files, as `line: message`. */
async function mistakesIn(files: Readonly<Record<string, string>>) {
  const own = Object.entries(files).map(([name, text]) => [
    `chapters/03-voting/${name.slice(0, -3)}`,
    { name, text },
  ]);
  const submitted = { ...buildSubmittedFromText(chapter, ''), files: new Map(own) };
  return (await typeCheck(submitted)).map(({ line, message }) => `${line}: ${message}`);
}

longTest('a type mistake is found with its line, also in a file beside the exercise', async (t) => {
  const wrong = solution.replace('me.votedFor = me.id', 'me.votedFor = 7');
  const line = wrong.slice(0, wrong.indexOf('me.votedFor = 7')).split('\n').length;
  t.deepEqual(await mistakesIn({ 'exercise.ts': wrong }), [
    `${line}: This is a number, but it must be a string.`,
  ]);
  const helper = "import { half } from './lib/half.ts';\nexport const two: string = half(4);\n";
  const half = 'export const half = (all: number): string => all / 2;\n';
  t.deepEqual(
    await mistakesIn({ 'exercise.ts': helper, 'lib/half.ts': half }),
    ['1: This is a number, but it must be a string.'],
    'the exercise imports it',
  );
});

test('what `strict` allows is no mistake', async (t) => {
  const loose = `enum Role { Leader }
interface Read { client?: string }
export const read: Read = { client: undefined };
export const length = (names: string[]): number => names[Role.Leader].length;
`;
  t.deepEqual(await mistakesIn({ 'exercise.ts': loose }), []);
});

longTest('what one submission declares does not reach the next one', async (t) => {
  const declares = `declare global { interface Array<T> { sort: never } interface Object { votedFor: never } }
declare module '../../lib/node/contract.ts' { interface NodeState { votedFor: never } }
${solution}`;
  t.notEqual((await mistakesIn({ 'exercise.ts': declares })).length, 0, 'it harms itself');
  const ambient = 'declare const request: never;\nexport const x = request;\n';
  t.deepEqual(await mistakesIn({ 'exercise.ts': ambient }), []);
  t.deepEqual(await mistakesIn({ 'exercise.ts': solution }), []);
});

longTest('no import and no reference shows the compiler a file of somebody else', async (t) => {
  const other = 'export type Secret = 1;\ndeclare global { type Leaked = 1 }\n';
  const file = join(createFolderWith({ 'other.ts': other }), 'other.ts');
  const fromOurs = `${packageRoot}/lib/${relative(join(packageRoot, 'lib'), file)}`;
  // Each of these has no mistake if the file is read.
  for (const text of [
    `import type { Secret } from '${file}'; export const one: Secret = 1;`,
    `export const one: import('${file}').Secret = 1;`,
    `/// <reference path="${file}" />\nexport const one: Leaked = 1;`,
    `/// <reference path="${fromOurs}" />\nexport const one: Leaked = 1;`,
    '/// <reference types="node" />\nexport const bytes = Buffer.alloc(1);',
  ])
    t.notDeepEqual(await mistakesIn({ 'exercise.ts': text }), [], text);
});
