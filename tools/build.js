// Adds to dist/ what only a package needs: the declarations of its types, and the website.

const { execFileSync } = require('node:child_process');
const { isAbsolute, join, relative } = require('node:path');

const root = join(__dirname, '..');

// The native compiler is ten times as fast, but npm doesn't have one for every computer.
const native = require('../dist/lib/grader/sandbox/native-compiler.js').nativeCompilerFile();
const [compiler, ...script] = native
  ? [native]
  : [process.execPath, require.resolve('typescript/bin/tsc')];
execFileSync(compiler, [...script, '-p', join(__dirname, 'tsconfig.types.json')], {
  stdio: 'inherit',
});

// A checkout builds the website when it is opened, so installing its own dependencies need not wait for that.
const { npm_command: command = '', INIT_CWD: typedIn = root } = process.env;
// On Windows, the way to another drive is an absolute path.
const way = relative(root, typedIn);
const isOwnInstall =
  ['ci', 'install'].includes(command) && !way.startsWith('..') && !isAbsolute(way);
if (!isOwnInstall) void require('../dist/apps/website/html/site.js').buildSiteOfPackage();
