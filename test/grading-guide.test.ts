// A grader reads docs/grading.md in a clone, or in a folder where the package is installed. Its
// first commands must work in both. package.long.ts also runs them on a package from a tarball.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot } from '../lib/files/root.ts';
import { createFolderWith } from './apps/grader/handed-in.ts';
import { needsPosixShell } from './capabilities.ts';
import { firstCommands, forgetfulVoterSource } from './grading-guide.ts';

test("in a clone, the guide's first commands make Ada's submission", needsPosixShell, (t) => {
  // The test must not leave a file in the clone, so it takes the text from standard output.
  const commands = firstCommands.replace('> ada.ts', '');

  const source = execFileSync('sh', ['-ec', commands], { cwd: packageRoot, encoding: 'utf8' });

  t.equal(source, forgetfulVoterSource);
  t.end();
});

test("in a project, the guide's first commands make Ada's submission", needsPosixShell, (t) => {
  const project = createFolderWith({ 'package.json': '{ "name": "my-raft" }' });
  mkdirSync(join(project, 'node_modules'));
  symlinkSync(packageRoot, join(project, 'node_modules/raft-notebook'));

  execFileSync('sh', ['-ec', firstCommands], { cwd: project });

  t.equal(readFileSync(join(project, 'ada.ts'), 'utf8'), forgetfulVoterSource);
  t.end();
});
