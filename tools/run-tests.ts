// Runs test files in a process of `npm test`, which names them one by one.

import { once } from 'node:events';
import { resolve } from 'node:path';
import test from 'tape';
import { root } from '../lib/root.ts';

/** Adds the tests of the next file, so that they run after this one. */
async function addNextFile(t: test.Test): Promise<void> {
  const named = once(process, 'message');
  process.send?.('next');
  const [file] = (await named) as [string];
  if (file === '') return;
  t.comment(file);
  require(resolve(root, file));
  test('next file', addNextFile);
}

test('next file', addNextFile);
