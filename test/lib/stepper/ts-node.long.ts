// ts-node hooks only `require`, so tsconfig.json has it compile each `import()` to that.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';

test('under ts-node, the stepper can load the parts that it imports on demand', (t) => {
  const line = 'npx ts-node chapters/03-voting/run.ts --challenge --print';
  const { stdout, stderr } = spawnSync(line, { cwd: packageRoot, shell: true, encoding: 'utf8' });
  t.match(stdout + stderr, /^Chapter 3: Voting/);
  t.end();
});

test('ts-node reports a type error only with --typeCheck', async (t) => {
  const file = join(
    createFolderWith({ 'typo.ts': "export const term: number = 'one';" }),
    'typo.ts',
  );
  const run = (flags) =>
    spawnSync(`npx ts-node --project tsconfig.json ${flags} "${file}"`, {
      cwd: packageRoot,
      shell: true,
      encoding: 'utf8',
    });
  t.equal(run('').status, 0);
  t.match(run('--typeCheck').stderr, /TS2322/);
});
