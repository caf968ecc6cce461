// The file of a cluster survives a power failure.

import fs from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import test from 'tape';
import { newCluster } from '../../../apps/cli/database/cluster.ts';
import { readCluster, writeCluster } from '../../../apps/database/cluster-file.ts';
import { emptyFolder } from './folders.ts';

test('cluster.json is synced before it gets its name, and its folder afterward', (t) => {
  const path = join(emptyFolder(t), 'cluster.json');
  const synced: string[] = [];
  const sync = mock.method(fs, 'fsyncSync', (file: number) => {
    const kind = fs.fstatSync(file).isFile() ? 'file' : 'folder';
    synced.push(`${kind} ${fs.existsSync(path) ? 'after' : 'before'}`);
  });
  t.teardown(() => sync.mock.restore());
  const cluster = newCluster(3, 8000);
  writeCluster(path, cluster);
  t.deepEqual(synced, ['file before', 'folder after']);
  t.deepEqual(readCluster(path), cluster);
  t.end();
});
