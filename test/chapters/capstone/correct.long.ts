// Two correct capstones that once lost points for something that they never do.

import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import test from 'tape';
import { root } from '../../../lib/root.ts';

for (const file of ['correct.py', 'correct-but-stopped.ts']) {
  test(`${file} passes every milestone`, (t) => {
    const cwd = mkdtempSync(join(tmpdir(), 'raft-capstone-'));
    t.teardown(() => rmSync(cwd, { recursive: true, force: true }));
    // After an npm script, the command would work in the checkout.
    const options = {
      cwd,
      env: { ...process.env, npm_package_name: '' },
      encoding: 'utf8',
    } as const;
    const typed = (...args: string[]) =>
      spawnSync(process.execPath, [join(root, 'bin/raft-notebook.js'), ...args], options);
    typed('init', '.');
    cpSync(join(root, 'test/cases/capstone', file), join(cwd, `capstone/raft${extname(file)}`));
    const { status, stdout } = typed('grade', 'capstone', '--seed', '1');
    t.equal(status, 0);
    t.ok(stdout.includes(`capstone/raft${extname(file)} passes every milestone`), stdout);
    t.end();
  });
}
