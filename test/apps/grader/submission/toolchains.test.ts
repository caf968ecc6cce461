// Python and other programs are found under the names that they have on Windows. Scripts stand in for them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test from 'tape';
import {
  isCommandInstalled,
  findPythonCommand,
  pythonCommandNames,
} from '../../../../apps/grader/submission/toolchains.ts';

const skip = process.platform === 'win32';

/** Until the test ends, these are the only programs. */
function install(t, programs: Record<string, string>) {
  const [folder, { PATH }] = [mkdtempSync(join(tmpdir(), 'raft-installed-')), process.env];
  for (const [name, code] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${code}`, { mode: 0o755 });
  process.env.PATH = folder;
  t.teardown(() => {
    process.env.PATH = PATH;
    rmSync(folder, { recursive: true });
  });
}

test('a python that only points to the store is passed over', { skip }, (t) => {
  const store = 'echo Python was not found >&2; exit 49';
  install(t, { python: store, python3: store, py: `printf '/Program Files/python.exe\\r\\n'` });
  t.equal(findPythonCommand(pythonCommandNames('win32')), "'/Program Files/python.exe'");
  t.false(isCommandInstalled('python3', 'win32'));
  t.true(isCommandInstalled('py', 'win32'));
  t.end();
});

test('on Windows, a program is found by its ending, without a shell', { skip }, (t) => {
  install(t, { 'go.exe': '', 'npx.cmd': '', cargo: '' });
  const names = ['go', 'npx', 'cargo', 'cc', 'cd', 'raft.exe'];
  t.deepEqual(
    names.filter((name) => isCommandInstalled(name, 'win32')),
    ['go', 'npx', 'cd', 'raft.exe'],
  );
  t.end();
});
