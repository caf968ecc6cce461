// A student's folder can vanish in the middle of a check, for example when they switch branches.
// saves.long.ts deletes the folder at whatever moment the machine allows. These tests pick the two
// worst moments. Each runs a script in a process of its own, because it deletes its working folder.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';
import { createFolderWith } from '../../grader/handed-in.ts';

const skipOnWindows = { skip: process.platform === 'win32' };

/** Runs the script in an empty folder, which it knows as `folder`. Returns what it prints. */
function runScript(script: string): string {
  const prelude = `
    const fs = require('node:fs');
    const folder = process.cwd();
    const root = ${JSON.stringify(packageRoot)};`;
  const args = ['--eval', prelude + script];

  const { stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: createFolderWith({}),
    encoding: 'utf8',
  });
  return stdout + stderr;
}

test('if a check fails because its folder was deleted, watch waits for it', skipOnWindows, (t) => {
  const output = runScript(`
    async function check() {
      fs.rmdirSync(folder);
      // This runs after watch has handled the error, and before it looks for saves again.
      setImmediate(() => process.exit());
      throw new Error('spawn esbuild ENOENT');
    }
    const { keepWatching } = require(root + '/apps/cli/watch/session.ts');
    keepWatching({ name: 'exercise.ts', folder, scripts: [], check });`);

  t.match(output, /no\s+longer\s+exists/);
  t.end();
});

test('bundling works again after the working folder has been restored', skipOnWindows, (t) => {
  const output = runScript(`
    const { bundleSubmission } = require(root + '/lib/grader/sandbox/bundle.ts');
    const files = new Map([['exercise', { name: 'exercise.ts', text: 'export const x = 1;' }]]);
    const tryToBundle = () =>
      bundleSubmission({ kind: 'script', files, place: 'exercise', allowed: [], root }).then(
        () => 'bundled',
        () => 'failed',
      );

    (async () => {
      fs.rmdirSync(folder);
      console.log('without the folder:', await tryToBundle());
      fs.mkdirSync(folder);
      console.log('with the folder:', await tryToBundle());
    })();`);

  t.equal(output, 'without the folder: failed\nwith the folder: bundled\n');
  t.end();
});
