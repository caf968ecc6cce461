// What `npm run grade` gives by features.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { emptyFolder } from '../database/folders.ts';
import { graded } from './solutions.ts';
import { anyNote } from '../../phrases.ts';

test('Figure 2 from a blank file gets full marks with --features figure-2', async (t) => {
  const folder = emptyFolder(t);
  const file = join(folder, 'handed-in.ts');
  cpSync('test/plain/figure-2.ts', file);
  const { ok, text } = await graded(file, '--runs', join(folder, 'runs'), '--features', 'Figure-2');
  t.ok(ok, text);
  t.doesNotMatch(text, anyNote);
});
