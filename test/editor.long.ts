// Tests what an editor (TypeScript's language server) shows in a clone of this repository.
// In a student's files, it must report the same type errors as the command `watch`.
// package.long.ts asks the same of an editor in a student's own project.

import { parse } from 'jsonc-parser';
import test from 'tape';
import { submissionCompilerOptions } from '../lib/type-check/type-scope.ts';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';
import { checkExercises } from './editor.ts';
import { startEditor } from './tsserver.ts';

test("an editor gets the same compiler options as watch's type check, apart from paths", (t) => {
  const tsconfig = parse(readPackageFile('lib/grader/sandbox/tsconfig.submission.json'));

  t.deepEqual(
    { ...tsconfig.compilerOptions, paths: {} },
    { ...submissionCompilerOptions, paths: {} },
  );
  t.end();
});

test('in a clone, an editor checks the exercises as watch does, and our own source more strictly', async (t) => {
  const editor = startEditor(t, packageRoot);

  // The exercises have no errors, their hover texts help, and no definition leads to an answer.
  await checkExercises(t, editor);

  // A student may write this line, but in our source, an array's element may be undefined.
  const uncheckedIndex = 'export const first: number = [1].map(Number)[0];';
  for (const file of ['voting.ts', 'finished.ts', 'run.ts', 'teaching/hints.ts']) {
    const opened = await editor.open(
      `chapters/03-voting/${file}`,
      (text) => `${uncheckedIndex}\n${text}`,
    );

    t.deepEqual(await opened.errorLines(), [1], `${file} has an error in the added first line`);
  }
});
