// A run's temporary folder and processes must disappear, however `stress` ends.

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import test from 'tape';
import { packageRoot } from '../../../../lib/files/root.ts';

test(
  "if `stress` gets SIGKILL, the lab's process ends, and its temporary folder is removed",
  { timeout: 60_000 },
  async (t) => {
    // This script stands in for `stress`, and its `sleep` for the lab. It prints the folder's path.
    const script = `
    const { spawn } = require('node:child_process');
    const folder = require('./apps/stress/virtual/guarded-folder.ts').createGuardedFolder('raft-run-');
    const child = spawn('sleep', ['600'], { detached: true, stdio: 'inherit' });
    folder.guardGroup(child.pid);
    console.log(folder.path);`;
    const parent = spawn(process.execPath, ['-e', script], {
      cwd: packageRoot,
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    const guardedFolder = await new Promise<string>((resolve) =>
      parent.stdout.once('data', (text) => resolve(String(text).trim())),
    );
    t.ok(existsSync(guardedFolder));

    parent.kill('SIGKILL');

    // `sleep` shares the parent's output pipe, so 'close' comes only when both have ended. If the
    // process or the folder stays, the test fails by its timeout.
    await new Promise((resolve) => parent.once('close', resolve));
    while (existsSync(guardedFolder)) await new Promise((resolve) => setTimeout(resolve, 10));
    t.pass('the pipe has ended, and the folder is gone');
  },
);
