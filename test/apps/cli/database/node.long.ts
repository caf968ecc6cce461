// What `raft-notebook node` does with a folder that it must not use.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../../apps/cli/database/cluster.ts';
import { port } from '../../database/clusters.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { createEmptyFolder } from '../../database/folders.ts';

test('a node that refuses its folder says why, changes nothing, and has exit code 2', (t) => {
  const data = createEmptyFolder(t);
  const cluster = createClusterConfig(1, port);
  writeFileSync(join(data, 'cluster.json'), JSON.stringify(cluster));
  mkdirSync(join(data, 'A'));
  const disk = join(data, 'A/disk.log');
  writeFileSync(disk, 'something else\n');
  const args = [join(packageRoot, 'bin/raft-notebook.js'), 'node', 'A', '--data', data];
  const { status, stderr } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    timeout: 60_000,
  });
  t.equal(status, 2);
  t.match(stderr, /^Node A stopped: .*this file is damaged/);
  t.equal(readFileSync(disk, 'utf8'), 'something else\n');
  t.end();
});
