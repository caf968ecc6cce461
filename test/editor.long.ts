// An editor in a clone. package.long.ts asks the same of an editor in a student's project.

import { parse } from 'jsonc-parser';
import test from 'tape';
import { submissionCompilerOptions } from '../lib/grader/sandbox/type-scope.ts';
import { packageRoot, readPackageFile } from '../lib/root.ts';
import { checkExercises } from './editor.ts';
import { startEditor } from './tsserver.ts';

test('an editor gets the same options as the type check of watch', (t) => {
  const settings = parse(readPackageFile('lib/grader/sandbox/tsconfig.submission.json'));
  t.deepEqual(
    { ...settings.compilerOptions, paths: {} },
    { ...submissionCompilerOptions, paths: {} },
  );
  t.end();
});

test('in a clone, an editor agrees with watch, gives nothing away, and is stricter with our own source', async (t) => {
  const editor = startEditor(t, packageRoot);
  await checkExercises(t, editor);
  for (const file of ['voting.ts', 'finished.ts', 'run.ts', 'teaching/hints.ts']) {
    const { errorLines } = await editor.open(
      `chapters/03-voting/${file}`,
      (text) => `export const first: number = [1].map(Number)[0];\n${text}`,
    );
    t.deepEqual(await errorLines(), [1], file);
  }
});
