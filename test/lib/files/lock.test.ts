// Only one process at a time may use a folder. `tryLock` returns a function that unlocks the
// folder, or undefined if it is locked already.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { lockNodeFolder } from '../../../apps/database/folder.ts';
import { tryLock } from '../../../lib/files/lock.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { longTest } from '../../tiers.ts';
import { needsSymlinks } from '../../capabilities.ts';
import { folderInUse } from '../../phrases.ts';

test(
  'a lock holds for every path to its folder, and for no other folder',
  needsSymlinks,
  async (t) => {
    const data = createEmptyFolder(t);
    const folder = join(data, 'A');
    const link = join(data, 'link');
    const moved = join(data, 'moved');
    fs.mkdirSync(folder);
    fs.symlinkSync(folder, link);

    const simultaneousLocks = await Promise.all([folder, link, `${folder}/../A/`].map(tryLock));
    fs.renameSync(folder, moved);
    const lockAfterMove = await tryLock(moved);
    const lockOfParent = await tryLock(data);

    t.equal(simultaneousLocks.filter(Boolean).length, 1, 'one of three attempts succeeds');
    t.notOk(lockAfterMove, 'the folder stays locked after it was moved');
    t.ok(lockOfParent, 'another folder is free');

    for (const unlock of [...simultaneousLocks, lockOfParent]) unlock?.();
  },
);

/** Starts a process that locks the folder and keeps running. Returns it once it has the lock. */
async function lockInChildProcess(t, folder) {
  const script = `require('./lib/files/lock.ts').tryLock(process.argv[1]).then(console.log); process.stdin.resume()`;
  const child = spawn(process.execPath, ['-e', script, folder], {
    cwd: packageRoot,
  });
  t.teardown(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  return child;
}

longTest('a paused process keeps its lock, and a killed one leaves nothing behind', async (t) => {
  const folder = createEmptyFolder(t);
  const child = await lockInChildProcess(t, folder);

  child.kill('SIGSTOP');
  const lockWhilePaused = await tryLock(folder);

  t.notOk(lockWhilePaused);

  child.kill('SIGKILL');
  await once(child, 'exit');
  const filesLeft = fs.readdirSync(folder);
  const unlock = await tryLock(folder);

  t.deepEqual(filesLeft, []);
  t.ok(unlock, 'the folder is free again');
  unlock?.();
});

test("a node's folder that was created only to be locked is removed on unlocking", async (t) => {
  const data = createEmptyFolder(t);

  const unlock = await lockNodeFolder(data, 'A');
  const secondAttempt = await lockNodeFolder(data, 'A').catch((error) => error);
  unlock();

  t.match(String(secondAttempt), folderInUse);
  t.deepEqual(fs.readdirSync(data), []);
});
