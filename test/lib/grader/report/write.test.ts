// `writeAtomically` replaces a file by way of a temporary one, so that a results file is complete
// at every moment, even while the grader is still at work.

import { mkdirSync, readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { writeAtomically } from '../../../../lib/trace/files.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

test('a file that is written twice has the second text, and no temporary file is left', (t) => {
  const folder = createFolderWith({});
  const file = join(folder, 'results.json');

  for (const text of ['the first text', 'the second']) writeAtomically(file, text);

  t.equal(readFileSync(file, 'utf8'), 'the second');
  t.deepEqual(readdirSync(folder), ['results.json']);
  t.end();
});

test('a write onto a folder, or into a missing folder, throws and leaves nothing behind', (t) => {
  const folder = createFolderWith({});
  mkdirSync(join(folder, 'taken'));

  t.throws(() => writeAtomically(join(folder, 'taken'), 'text'));
  t.throws(() => writeAtomically(join(folder, 'no-such-folder', 'file'), 'text'), /ENOENT/);

  t.deepEqual(readdirSync(folder), ['taken']);
  t.end();
});
