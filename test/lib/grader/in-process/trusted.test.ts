// `loadTrusted` loads a file outside the sandbox: a course's tests, or a node for a real cluster.
// Such a file can import raft-notebook, even from a folder in which the package is not installed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { Client } from '../../../../apps/database/client.ts';
import { Log } from '../../../../lib/node/log.ts';
import { loadTrusted } from '../../../../lib/grader/in-process/trusted.ts';
import { scratchFolder } from '../../../apps/stress/command.ts';

test('each kind of public import path gives a trusted file the same object that we use', async (t) => {
  const file = join(scratchFolder(t), 'own.ts');
  const cases = [
    { path: 'raft-notebook', ours: Log },
    { path: 'raft-notebook/lib/node/log.ts', ours: Log },
    // `exports` in package.json maps these paths to files that are elsewhere.
    { path: 'raft-notebook/host/client.ts', ours: Client },
    { path: 'raft-notebook/tools/client.ts', ours: Client },
  ];

  for (const { path, ours } of cases) {
    writeFileSync(file, `export { ${ours.name} as theirs } from '${path}';`);

    const { theirs } = await loadTrusted(file);

    t.equal(theirs, ours, path);
  }
});

test('a file named course.TS loads as TypeScript, even with a Markdown fence around it', async (t) => {
  const file = join(scratchFolder(t), 'course.TS');
  writeFileSync(file, '```ts\nexport const one: number = 1;\n```\n');

  const loaded = await loadTrusted(file);

  t.equal(loaded.one, 1);
});
