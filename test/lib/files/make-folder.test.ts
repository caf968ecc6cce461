// `makeFolder` creates the folder for a command's output.

import fs from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { makeFolder } from '../../../lib/files/make-folder.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';
import { mockFs } from '../../mock-fs.ts';

test('a folder on a read-only disk is reported as read-only, and not as missing', (t) => {
  const disk = createFolderWith({});
  const fail = (code, path) => {
    throw Object.assign(new Error(`${code}: ${path}`), { code });
  };
  // These are the errors that Node.js gives on a read-only disk, which a test can't mount.
  mockFs(t, 'mkdirSync', (path) => fail('ENOENT', path));
  mockFs(t, 'accessSync', (path) => fail(fs.existsSync(path) ? 'EROFS' : 'ENOENT', path));

  t.throws(() => makeFolder(join(disk, 'graded/runs')), { message: `EROFS: ${disk}` });
  t.end();
});
