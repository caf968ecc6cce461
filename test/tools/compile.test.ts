// A checkout runs the sources that it has now.

import fs, { readFileSync, renameSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { packageRoot, readPackageFile } from '../../lib/root.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';

function compiledCheckout() {
  const home = createFolderWith({
    'tools/compile.js': readPackageFile('tools/compile.js'),
    'tools/transform.js': `module.exports = require(${JSON.stringify(join(packageRoot, 'tools/transform.js'))});`,
    'lib/rule.ts': "export const rule = 'wrong';",
    'lib/._rule.ts': '\0\x05\x16\x07',
    backup: "export const rule = 'right';",
  });
  const { compile } = require(join(home, 'tools/compile.js'));
  compile();
  return { home, compile };
}

test('a backup that is moved back is compiled, although it is older', (t) => {
  const { home, compile } = compiledCheckout();
  utimesSync(join(home, 'backup'), 1, 1);
  renameSync(join(home, 'backup'), join(home, 'lib/rule.ts'));
  compile();
  t.match(readFileSync(join(home, 'dist/lib/rule.js'), 'utf8'), /right/);
  t.end();
});

test('what macOS leaves beside a source is not compiled', (t) => {
  t.same(fs.readdirSync(join(compiledCheckout().home, 'dist/lib')), ['rule.js']);
  t.end();
});

test('a read-only copy with other times compiles nothing', async (t) => {
  const { home, compile } = compiledCheckout();
  fs.cpSync(join(home, 'backup'), join(home, 'dist/apps/cli/main.js'));
  utimesSync(join(home, 'lib/rule.ts'), 1, 1);
  // Modes don't stop root, so the refusal is simulated.
  t.capture(fs, 'accessSync', () => {
    throw Object.assign(new Error(), { code: 'EROFS' });
  });
  const reads = t.capture(fs, 'readFileSync', fs.readFileSync);
  compile();
  t.same(
    reads().map(({ args }) => args[0]),
    [join(home, 'dist/stamps.json')],
  );
});

test('a link to a missing source is skipped', { skip: process.platform === 'win32' }, async (t) => {
  const { home, compile } = compiledCheckout();
  fs.symlinkSync('gone.ts', join(home, 'lib/link.ts'));
  t.doesNotThrow(compile);
});
