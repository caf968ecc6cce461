// Compiled files export plain values, which mean the same as the bindings of their sources.

import { execFileSync } from 'node:child_process';
import test from 'tape';
import { listProjectFilesIn } from '../apps/website/markdown/files.ts';
import { packageRoot, readPackageFile } from '../lib/root.ts';
import { longTest } from './tiers.ts';

test('no file exports a variable, because its importers would keep its first value', (t) => {
  const folders = ['apps', 'chapters', 'compat', 'lib', 'myths'];
  const files = folders
    .flatMap((folder) => listProjectFilesIn(folder))
    .filter((file) => file.endsWith('.ts'));
  t.deepEqual(
    files.filter((file) => /^export (let|var) /m.test(readPackageFile(file))),
    [],
  );
  t.end();
});

longTest(
  'an ES module imports by name what the package passes on, and gets the same class by both paths',
  (t) => {
    const script = `import { Log } from 'raft-notebook';
import { Log as Same } from 'raft-notebook/lib/node/log.ts';
console.log(Log === Same, Log.empty.lastIndex);`;
    const args = ['--input-type=module', '--eval', script];
    t.equal(
      execFileSync(process.execPath, args, { cwd: packageRoot, encoding: 'utf8' }),
      'true 0\n',
    );
    t.end();
  },
);
