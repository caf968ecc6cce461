// `npm run generate -- exercises` runs in a clone in which a student may be working.

import test from 'tape';
import { readPackageFile } from '../../lib/files/root.ts';
import { generateExerciseFiles } from '../../tools/exercises.ts';

test('a deleted exercise is generated, but an edited one that still has every todo is kept', async (t) => {
  const deleted = 'chapters/01-roles/exercise.ts';
  const edited = ['chapters/03-voting/exercise.ts', 'chapters/03-voting/bug.ts'];
  function readFromClone(file) {
    if (file === deleted) return undefined;
    const addition = edited.includes(file) ? 'const myHelper = () => true;\n' : '';
    return readPackageFile(file) + addition;
  }

  const files = await generateExerciseFiles(readFromClone);

  t.equal(files.get(deleted), readPackageFile(deleted));
  for (const file of edited) t.notOk(files.has(file), `${file} is not written`);
});
