// Runs test files in a process of `npm test`, which names them one by one.

import { once } from 'node:events';
import { resolve } from 'node:path';
import test from 'tape';
import { root } from '../lib/root.ts';
import { cpuSecondsOfChildren } from './bench/process.ts';

/** The CPU time of this process. Only Linux also tells that of the children that have ended. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 + (cpuSecondsOfChildren() || 0);
}

/** Adds the tests of the next file, so that they run after this one. */
async function addNextFile(t: test.Test): Promise<void> {
  const named = once(process, 'message');
  process.send?.('next');
  const [file] = (await named) as [string];
  if (file === '') return;
  t.comment(file);
  const startSeconds = cpuSeconds();
  const startMs = performance.now();
  require(resolve(root, file));
  test('next file', (next) => {
    const cpu = (cpuSeconds() - startSeconds).toFixed(1);
    const elapsed = ((performance.now() - startMs) / 1000).toFixed(1);
    if (process.argv.includes('--times')) next.comment(`${elapsed} s, ${cpu} s of CPU: ${file}`);
    return addNextFile(next);
  });
}

test('next file', addNextFile);
