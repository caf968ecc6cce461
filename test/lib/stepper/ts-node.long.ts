// A student may run a chapter with ts-node. These tests check the settings for it in tsconfig.json.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';

const runInPackage = (command) =>
  spawnSync(command, { cwd: packageRoot, shell: true, encoding: 'utf8' });

test('under ts-node, the stepper can load the parts that it imports on demand', (t) => {
  const command = 'npx ts-node chapters/03-voting/run.ts --challenge --print';

  const { stdout, stderr } = runInPackage(command);

  t.match(stdout + stderr, /^Chapter 3: Voting/);
  t.end();
});

test('ts-node reports a type error only with --typeCheck', async (t) => {
  const folder = createFolderWith({ 'typo.ts': "export const term: number = 'one';" });
  const file = join(folder, 'typo.ts');

  const unchecked = runInPackage(`npx ts-node --project tsconfig.json "${file}"`);
  const checked = runInPackage(`npx ts-node --project tsconfig.json --typeCheck "${file}"`);

  t.equal(unchecked.status, 0);
  t.match(checked.stderr, /TS2322: Type 'string' is not assignable to type 'number'/);
});
