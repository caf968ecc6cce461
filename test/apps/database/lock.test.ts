// Only one process at a time gets a folder.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { lockNodeFolder } from '../../../apps/database/folder.ts';
import { tryLock } from '../../../apps/database/lock.ts';
import { packageRoot } from '../../../lib/root.ts';
import { createEmptyFolder } from './folders.ts';
import { longTest } from '../../tiers.ts';

test('of several that ask at once, by any path, exactly one gets the folder', async (t) => {
  const data = createEmptyFolder(t);
  const folder = join(data, 'A');
  fs.mkdirSync(folder);
  fs.symlinkSync(folder, join(data, 'link'));
  const locks = await Promise.all([folder, join(data, 'link'), `${folder}/../A/`].map(tryLock));
  t.equal(locks.filter(Boolean).length, 1);
  fs.renameSync(folder, join(data, 'moved'));
  t.notOk(await tryLock(join(data, 'moved')), 'also after it was moved');
  const other = await tryLock(data);
  t.ok(other, 'another folder is free');
  for (const unlock of [...locks, other]) unlock?.();
});

longTest('a paused process keeps its lock, and a killed one leaves nothing behind', async (t) => {
  const folder = createEmptyFolder(t);
  const script = `require('./apps/database/lock.ts').tryLock(process.argv[1]).then(console.log); process.stdin.resume()`;
  const child = spawn(process.execPath, ['--require', 'tsx/cjs', '-e', script, folder], {
    cwd: packageRoot,
  });
  t.teardown(() => void child.kill('SIGKILL'));
  await once(child.stdout, 'data');
  child.kill('SIGSTOP');
  t.notOk(await tryLock(folder));
  child.kill('SIGKILL');
  await once(child, 'exit');
  t.deepEqual(fs.readdirSync(folder), []);
  const unlock = await tryLock(folder);
  t.ok(unlock);
  unlock?.();
});

test('a node that does not start leaves no empty folder', async (t) => {
  const data = createEmptyFolder(t);
  const unlock = await lockNodeFolder(data, 'A');
  t.match(await lockNodeFolder(data, 'A').then(String, String), /is in use/);
  unlock();
  t.deepEqual(fs.readdirSync(data), []);
});
