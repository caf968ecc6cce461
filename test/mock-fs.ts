// Replaces a function of `node:fs` during a test. Our modules import those functions by name, and
// such an import follows a change only when it is told to.

import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { mock } from 'node:test';
import type { Test } from 'tape';

/** Returns a function that restores the original early. Otherwise, the end of the test does. */
export function mockFs(t: Test, name: keyof typeof fs, replacement: Function): () => void {
  const mocked = mock.method(fs, name, replacement);
  syncBuiltinESMExports();

  const restore = () => {
    mocked.mock.restore();
    syncBuiltinESMExports();
  };
  t.teardown(restore);
  return restore;
}
