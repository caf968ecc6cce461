// `typeCheck` runs the TypeScript compiler on a student's submission. It must find the mistakes,
// and keep each submission apart from the next one, and from other files on the grader's machine.

import { join, relative } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { typeCheck } from '../../../lib/type-check/type-check.ts';
import { buildSubmittedFromText } from '../../../apps/grader/intake/imports.ts';
import { chapterNamed } from '../../support.ts';
import { solutionText } from '../../apps/cli/solutions.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';
import { longTest } from '../../tiers.ts';

const chapter = chapterNamed('03-voting');
const solution = solutionText(chapter);

/** Type-checks a submission with these files, and returns its mistakes as `line: message`. */
async function findMistakes(textByName) {
  // A submission lists its files by their place in our project, without the extension.
  const files = new Map(
    Object.entries(textByName).map(([name, text]) => [
      `chapters/03-voting/${name.replace(/\.ts$/, '')}`,
      { name, text },
    ]),
  );
  const mistakes = await typeCheck({ ...buildSubmittedFromText(chapter, ''), files });
  return mistakes.map(({ line, message }) => `${line}: ${message}`);
}

longTest('a type mistake in the exercise is reported with its line', async (t) => {
  const wrongCode = 'me.votedFor = 7';
  const exercise = solution.replace('me.votedFor = me.id', wrongCode);
  const line = exercise.slice(0, exercise.indexOf(wrongCode)).split('\n').length;

  const mistakes = await findMistakes({ 'exercise.ts': exercise });

  t.deepEqual(mistakes, [`${line}: This is a number, but it must be a string.`]);
});

longTest('a type mistake in a file that the exercise imports is reported, too', async (t) => {
  const exercise = "import { half } from './lib/half.ts';\nexport const two: string = half(4);\n";
  const wrongHelper = 'export const half = (all: number): string => all / 2;\n';

  const mistakes = await findMistakes({ 'exercise.ts': exercise, 'lib/half.ts': wrongHelper });

  t.deepEqual(mistakes, ['1: This is a number, but it must be a string.']);
});

test('code that passes `strict` has no mistakes, even if stricter options would refuse it', async (t) => {
  // It has an enum, an optional field that is set to undefined, and an unchecked array index.
  const exercise = `enum Role { Leader }
interface Read { client?: string }
export const read: Read = { client: undefined };
export const length = (names: string[]): number => names[Role.Leader].length;
`;

  t.deepEqual(await findMistakes({ 'exercise.ts': exercise }), []);
});

longTest('what one submission declares does not reach the next one', async (t) => {
  const breaksSharedTypes = `declare global { interface Array<T> { sort: never } interface Object { votedFor: never } }
declare module '../../lib/node/contract.ts' { interface NodeState { votedFor: never } }
${solution}`;
  const declaresVariable = 'declare const request: never;\nexport const x = request;\n';

  const ofFirst = await findMistakes({ 'exercise.ts': breaksSharedTypes });
  const ofSecond = await findMistakes({ 'exercise.ts': declaresVariable });
  const ofSolution = await findMistakes({ 'exercise.ts': solution });

  t.notEqual(ofFirst.length, 0, 'the declarations break the submission that has them');
  t.deepEqual(ofSecond, [], 'the next submission is unaffected');
  t.deepEqual(ofSolution, [], 'our solution is unaffected by both');
});

longTest('an import of a file outside the submission, or a reference to one, fails', async (t) => {
  const outsideText = 'export type Secret = 1;\ndeclare global { type Leaked = 1 }\n';
  const file = join(createFolderWith({ 'other.ts': outsideText }), 'other.ts');
  // The same file, by a path that starts in our package: <package>/lib/../../tmp/…/other.ts
  const viaOurPackage = `${packageRoot}/lib/${relative(join(packageRoot, 'lib'), file)}`;
  // Each of these would have no mistake if the compiler could read the outside file.
  const exercises = [
    `import type { Secret } from '${file}'; export const one: Secret = 1;`,
    `export const one: import('${file}').Secret = 1;`,
    `/// <reference path="${file}" />\nexport const one: Leaked = 1;`,
    `/// <reference path="${viaOurPackage}" />\nexport const one: Leaked = 1;`,
    '/// <reference types="node" />\nexport const bytes = Buffer.alloc(1);',
  ];

  for (const exercise of exercises) {
    t.notDeepEqual(await findMistakes({ 'exercise.ts': exercise }), [], exercise);
  }
});
