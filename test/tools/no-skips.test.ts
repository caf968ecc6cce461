// Tests skip themselves if a tool is missing. With NO_SKIPS set, as in CI, that is a failure.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { packageRoot } from '../../lib/files/root.ts';
import { hasBrowser } from '../../tools/browser.ts';
import { skipUnlessNewGo } from '../apps/stress/virtual/new-go.ts';

test('every tool that a test needs is installed', { skip: !process.env.NO_SKIPS }, (t) => {
  t.notOk(skipUnlessNewGo.skip, 'a Go that is new enough for virtual time');
  t.equal(spawnSync('python3', ['--version']).status, 0, 'Python');
  // No test opens a browser on Windows.
  if (process.platform !== 'win32') t.ok(hasBrowser(), 'Chromium or Chrome');
  t.end();
});

test('looking for a browser and for Go prints nothing if they are missing', (t) => {
  const script = `require('./tools/browser.ts').hasBrowser();
    console.log(require('./test/apps/stress/virtual/new-go.ts').skipUnlessNewGo.skip);`;

  // With an empty PATH, no tool is found by its name.
  const { stdout } = spawnSync(process.execPath, ['-e', script], {
    cwd: packageRoot,
    env: { PATH: '' },
  });

  t.equal(String(stdout), 'true\n', "the only output is the script's own: Go is skipped");
  t.end();
});

test('a test that needs a missing shell is skipped, but not with NO_SKIPS', (t) => {
  const script = `const { skipUnlessPossible } = require('./test/capabilities.ts');
    const startShell = () => require('node:child_process').execFileSync('no-such-shell');
    console.log(JSON.stringify([startShell, () => {}].map(skipUnlessPossible)));`;
  const findSkips = (NO_SKIPS) => {
    const options = { cwd: packageRoot, env: { ...process.env, NO_SKIPS } };
    const { stdout } = spawnSync(process.execPath, ['-e', script], options);
    return JSON.parse(String(stdout)).map(({ skip }) => skip);
  };

  t.deepEqual(findSkips(''), [true, false]);
  t.deepEqual(findSkips('1'), [false, false]);
  t.end();
});
