// In a checkout, each command first calls `compile` of tools/compile.js, which brings dist/ up to
// date. It notices changed sources by their modification times, which it keeps in dist/stamps.json.

import fs, { readFileSync, renameSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../lib/files/root.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';

/** Creates a tiny checkout with its own copy of the compiler, and compiles it once. */
function createCompiledCheckout() {
  const home = createFolderWith({
    'tools/compile.js': readPackageFile('tools/compile.js'),
    'tools/transform.js': `module.exports = require(${JSON.stringify(join(packageRoot, 'tools/transform.js'))});`,
    'lib/rule.ts': "export const rule = 'wrong';",
    // On some disks, macOS keeps the attributes of rule.ts in this binary file.
    'lib/._rule.ts': '\0\x05\x16\x07',
    backup: "export const rule = 'right';",
  });
  const { compile } = require(join(home, 'tools/compile.js'));
  compile();
  return { home, compile };
}

/** Sets a file's times to one second after the start of 1970. */
const backdate = (file) => utimesSync(file, 1, 1);

test('a backup that replaces a source is compiled, although it is older', (t) => {
  const { home, compile } = createCompiledCheckout();
  backdate(join(home, 'backup'));
  renameSync(join(home, 'backup'), join(home, 'lib/rule.ts'));

  compile();

  t.match(readFileSync(join(home, 'dist/lib/rule.js'), 'utf8'), /rule = "right"/);
  t.end();
});

test('the ._rule.ts that macOS leaves beside rule.ts is not compiled', (t) => {
  const { home } = createCompiledCheckout();

  t.same(fs.readdirSync(join(home, 'dist/lib')), ['rule.js']);
  t.end();
});

test('a read-only checkout compiles nothing, even if the time of a source has changed', async (t) => {
  const { home, compile } = createCompiledCheckout();
  // `compile` accepts a read-only dist/ only if it has this file. Its content doesn't matter.
  fs.cpSync(join(home, 'backup'), join(home, 'dist/apps/cli/main.js'));
  backdate(join(home, 'lib/rule.ts'));
  // File modes don't stop root, so the read-only disk is simulated.
  t.capture(fs, 'accessSync', () => {
    throw Object.assign(new Error(), { code: 'EROFS' });
  });
  const listReads = t.capture(fs, 'readFileSync', fs.readFileSync);

  compile();

  const filesRead = listReads().map(({ args }) => args[0]);
  t.same(filesRead, [join(home, 'dist/stamps.json')], 'no source is read');
});

test('a link to a missing source is skipped', { skip: process.platform === 'win32' }, async (t) => {
  const { home, compile } = createCompiledCheckout();
  fs.symlinkSync('gone.ts', join(home, 'lib/link.ts'));

  t.doesNotThrow(compile);
});
