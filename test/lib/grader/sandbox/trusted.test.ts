// A course's tests and a node for a real cluster import the package, also from a folder in which it is not installed.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { Client } from '../../../../apps/database/client.ts';
import { start } from '../../../../chapters/12-paxos/scenarios/start.ts';
import { Log } from '../../../../lib/node/log.ts';
import { loadTrusted } from '../../../../lib/grader/sandbox/trusted.ts';
import { scratchFolder } from '../../../apps/stress/command.ts';

test('each kind of public import path gives a trusted file the value that we use', async (t) => {
  const file = join(scratchFolder(t), 'own.ts');
  for (const [path, ours] of [
    ['raft-notebook', Log],
    ['raft-notebook/lib/node/log.ts', Log],
    ['raft-notebook/host/client.ts', Client],
    ['raft-notebook/tools/client.ts', Client],
    ['raft-notebook/chapters/12-paxos/start.ts', start],
  ]) {
    writeFileSync(file, `export { ${ours.name} as theirs } from '${path}';`);
    t.equal((await loadTrusted(file)).theirs, ours, path);
  }
});

test('a trusted file may have its ending in capitals, and a Markdown fence', async (t) => {
  const file = join(scratchFolder(t), 'course.TS');
  writeFileSync(file, '```ts\nexport const one: number = 1;\n```\n');
  t.equal((await loadTrusted(file)).one, 1);
});
