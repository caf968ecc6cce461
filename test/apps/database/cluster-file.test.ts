// The file of a cluster survives a power failure.

import fs from 'node:fs';
import { join } from 'node:path';
import { mock } from 'node:test';
import test from 'tape';
import { createClusterConfig } from '../../../apps/cli/database/cluster.ts';
import { readClusterFile, writeClusterFile } from '../../../apps/database/cluster-file.ts';
import { createEmptyFolder } from './folders.ts';

test('cluster.json is synced before it gets its name, and its folder afterward', (t) => {
  const path = join(createEmptyFolder(t), 'cluster.json');
  const synced: string[] = [];
  const sync = mock.method(fs, 'fsyncSync', (file: number) => {
    const kind = fs.fstatSync(file).isFile() ? 'file' : 'folder';
    synced.push(`${kind} ${fs.existsSync(path) ? 'after' : 'before'}`);
  });
  t.teardown(() => sync.mock.restore());
  const cluster = createClusterConfig(3, 8000);
  writeClusterFile(path, cluster);
  t.deepEqual(synced, ['file before', 'folder after']);
  t.deepEqual(readClusterFile(path), cluster);
  t.end();
});
