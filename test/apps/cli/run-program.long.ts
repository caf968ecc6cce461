// `run --exercise` takes no Python or Go, and says what does.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { readPackageFile } from '../../../lib/root.ts';
import { quoteForShell } from '../../../lib/terminal/format-command.ts';
import { createFolderWith } from '../grader/handed-in.ts';
import { cliPath, envOutsideNpm } from './command.ts';

const skip = process.platform === 'win32';

test('the command that it recommends for a program grades that program', { skip }, (t) => {
  const cwd = createFolderWith({ 'my node/node.py': readPackageFile('starters/python/node.py') });
  const notebook = [process.execPath, cliPath].map((each) => quoteForShell(each)).join(' ');
  const typed = (line) =>
    spawnSync(`${notebook} ${line}`, { cwd, env: envOutsideNpm, shell: true, encoding: 'utf8' });
  const [ofFile, ofFolder] = ['my node/node.py', 'my node'].map((path) =>
    typed(`run 1 --exercise '${path}'`),
  );
  t.deepEqual([ofFile.status, ofFolder.stderr], [2, ofFile.stderr]);
  const [, advice] = ofFile.stderr.split('npx raft-notebook ');
  t.equal(typed(advice).status, 0, advice);
  t.end();
});
