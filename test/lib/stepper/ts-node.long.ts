// ts-node hooks only `require`, so tsconfig.json has it compile each `import()` to that.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { root } from '../../../lib/root.ts';

test('under ts-node, the stepper can load the parts that it imports on demand', (t) => {
  const line = 'npx ts-node --transpileOnly chapters/03-voting/run.ts --challenge --print';
  const { stdout, stderr } = spawnSync(line, { cwd: root, shell: true, encoding: 'utf8' });
  t.match(stdout + stderr, /^Chapter 3: Voting/);
  t.end();
});
