// `raft-notebook node` runs one node of a real database. It must not start from a damaged disk.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../../apps/cli/database/cluster.ts';
import { port } from '../../database/clusters.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { createEmptyFolder } from '../../database/folders.ts';

test('a node with a damaged disk.log says so, leaves the file alone, and has exit code 2', (t) => {
  const dataFolder = createEmptyFolder(t);
  const oneNodeCluster = createClusterConfig(1, port);
  writeFileSync(join(dataFolder, 'cluster.json'), JSON.stringify(oneNodeCluster));
  mkdirSync(join(dataFolder, 'A'));
  const diskFile = join(dataFolder, 'A/disk.log');
  writeFileSync(diskFile, 'something else\n');

  const args = [join(packageRoot, 'bin/raft-notebook.js'), 'node', 'A', '--data', dataFolder];
  const { status, stderr } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    timeout: 60_000,
  });

  t.equal(status, 2);
  // "Node A stopped: …/A/disk.log:1: the checksum does not match, so this file is damaged."
  t.match(stderr, /^Node A stopped: .*this file is damaged/);
  t.equal(readFileSync(diskFile, 'utf8'), 'something else\n');
  t.end();
});
