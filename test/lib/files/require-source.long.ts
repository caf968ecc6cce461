// `requireSource` must give the copy of a module that our own imports get, whatever has loaded us.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import test from 'tape';
import { packageRoot } from '../../../lib/files/root.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';

test('under tsx, both an ES module and a CommonJS script get the class Log that they import', (t) => {
  const urlOf = (file) => JSON.stringify(pathToFileURL(join(packageRoot, file)).href);
  const pathOf = (file) => JSON.stringify(join(packageRoot, file));
  const buildScript = (quote) => `
    import { requireSource } from ${quote('lib/files/require-source.ts')};
    import { Log } from ${quote('lib/node/log.ts')};
    console.log(String(requireSource('lib/node/log.ts').Log === Log));`;
  const folder = createFolderWith({ 'a.mts': buildScript(urlOf), 'a.cts': buildScript(pathOf) });

  for (const script of ['a.mts', 'a.cts']) {
    const args = ['--import', import.meta.resolve('tsx'), script];

    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });

    t.equal(stdout + stderr, 'true\n', script);
  }
  t.end();
});
