// `raft-notebook node` runs one node of a real database. It must not start from a damaged disk,
// or without the files that it once had.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { createClusterConfig } from '../../../../apps/cli/database/cluster.ts';
import { port } from '../../database/clusters.ts';
import { packageRoot } from '../../../../lib/files/root.ts';
import { createEmptyFolder } from '../../database/folders.ts';

function runNodeA(dataFolder: string) {
  const args = [join(packageRoot, 'bin/raft-notebook.js'), 'node', 'A', '--data', dataFolder];
  return spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 });
}

test('a node that has run before, but whose files are gone, is refused with exit code 2', (t) => {
  const dataFolder = createEmptyFolder(t);
  writeFileSync(join(dataFolder, 'cluster.json'), JSON.stringify(createClusterConfig(1, port)));
  writeFileSync(join(dataFolder, 'started.txt'), 'A\n');

  const { status, stderr } = runNodeA(dataFolder);

  t.equal(status, 2);
  // "Node A has run before, but its files …/A/disk.log and …/A.receipt are gone. …"
  t.match(stderr, /^Node A has run before, but its files .* are gone/);
  t.deepEqual(readdirSync(dataFolder).sort(), ['cluster.json', 'started.txt']);
  t.end();
});

test('a node with a damaged disk.log says so, leaves the file alone, and has exit code 2', (t) => {
  const dataFolder = createEmptyFolder(t);
  const oneNodeCluster = createClusterConfig(1, port);
  writeFileSync(join(dataFolder, 'cluster.json'), JSON.stringify(oneNodeCluster));
  mkdirSync(join(dataFolder, 'A'));
  const diskFile = join(dataFolder, 'A/disk.log');
  writeFileSync(diskFile, 'something else\n');

  const { status, stderr } = runNodeA(dataFolder);

  t.equal(status, 2);
  // "Node A stopped: …/A/disk.log:1: the checksum does not match, so this file is damaged."
  t.match(stderr, /^Node A stopped: .*this file is damaged/);
  t.equal(readFileSync(diskFile, 'utf8'), 'something else\n');
  t.end();
});
