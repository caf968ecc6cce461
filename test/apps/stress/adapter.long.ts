// Our Go code is linted like the rest.

import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../lib/root.ts';

const skip = spawnSync('go', ['version']).status !== 0;

test('go vet finds nothing in the adapter, and all Go code is formatted', { skip }, (t) => {
  const vet = spawnSync('go', ['vet', './...'], { cwd: join(packageRoot, 'apps/stress/adapter') });
  t.equal(vet.status, 0, `go vet: ${vet.stderr}`);
  // gofmt succeeds even if it lists files.
  const { status, stdout } = spawnSync(
    'gofmt',
    ['-l', 'apps/stress/adapter', 'test/apps/stress/lab'],
    {
      cwd: packageRoot,
    },
  );
  t.deepEqual([status, `${stdout}`], [0, '']);
  t.end();
});
