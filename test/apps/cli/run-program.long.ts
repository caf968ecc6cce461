// `run --exercise` plays only TypeScript or JavaScript. For a program in another language, such as
// Python, it suggests a `grade` command instead.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { readPackageFile } from '../../../lib/files/root.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { cliPath, envOutsideNpm } from './command.ts';

const skip = process.platform === 'win32';

/** Runs our command through a shell, so that the quotes in the arguments are tested, too. */
function runInShell(cwd, args) {
  const command = [process.execPath, cliPath].map((path) => quoteForShell(path)).join(' ');
  const options = { cwd, env: envOutsideNpm, shell: true, encoding: 'utf8' } as const;
  return spawnSync(`${command} ${args}`, options);
}

test('--exercise refuses a Python node, and the command that it suggests works', { skip }, (t) => {
  // The space in the folder's name has to be quoted in the suggested command.
  const cwd = createFolderWith({ 'my node/node.py': readPackageFile('starters/python/node.py') });

  const withFile = runInShell(cwd, "run 1 --exercise 'my node/node.py'");
  const withFolder = runInShell(cwd, "run 1 --exercise 'my node'");

  t.deepEqual(
    [withFile.status, withFolder.stderr],
    [2, withFile.stderr],
    'the file is refused, and its folder gets the same message',
  );

  const [, suggestedArgs] = withFile.stderr.split('npx raft-notebook ');
  const grading = runInShell(cwd, suggestedArgs);

  t.equal(grading.status, 0, suggestedArgs);
  t.end();
});
