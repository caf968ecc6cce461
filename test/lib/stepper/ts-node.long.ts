// A student may run their own script with the checkout's settings for ts-node, in tsconfig.json.
// test/lib/chapter/edited-rules.long.ts runs a chapter with ts-node, also with `--typeCheck`.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';

test('ts-node runs a CommonJS script outside the checkout, and ignores its type error', (t) => {
  const folder = createFolderWith({ 'typo.ts': "export const term: number = 'one';" });
  const command = `npx ts-node --project tsconfig.json "${join(folder, 'typo.ts')}"`;

  const { status, stderr } = spawnSync(command, {
    cwd: packageRoot,
    shell: true,
    encoding: 'utf8',
  });

  t.equal(status, 0, stderr);
  t.end();
});
