// The settings that give an editor the sandbox's types must not change what a student's test runs.

import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../../../../lib/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';
import { runCliIn } from '../command.ts';

/** The sandbox's modules have neither of these functions. */
const ownTest = `
  import { promisify } from 'util';
  import { rejects } from 'node:assert/strict';
  console.log(typeof promisify, typeof rejects);
`;

test("under tsx, a student's own test gets Node's util and assert in every folder", (t) => {
  const project = createFolderWith({});
  runCliIn(project, ['init', '.']);
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(packageRoot, join(project, 'node_modules/raft-notebook'), 'junction');

  for (const folder of ['capstone', 'chapters']) {
    const cwd = join(project, folder);
    writeFileSync(join(cwd, 'own.test.ts'), ownTest);

    const command = [require.resolve('tsx/cli'), 'own.test.ts'];
    const { stdout } = spawnSync(process.execPath, command, { cwd, encoding: 'utf8' });

    t.equal(stdout, 'function function\n', folder);
  }
  t.end();
});
