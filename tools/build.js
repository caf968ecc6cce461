// Adds to dist/ what only the packaged project needs: the type declarations and the website.
// bin/prepare.js runs this file during an install or `npm pack`, after it has compiled the sources.

const { execFileSync } = require('node:child_process');
const { isAbsolute, join, relative } = require('node:path');

const root = join(__dirname, '..');

/**
 * Returns the program and first arguments that run `tsc`. The native TypeScript 7 is several times
 * as fast, but npm has no build of it for some platforms, so the JavaScript compiler is the
 * fallback.
 */
function findCompilerCommand() {
  const { platform, arch } = process;
  try {
    const manifest = require.resolve(`@typescript/typescript-${platform}-${arch}/package.json`);
    return [join(manifest, '../lib', platform === 'win32' ? 'tsc.exe' : 'tsc')];
  } catch {
    return [process.execPath, require.resolve('typescript/bin/tsc')];
  }
}

const [compiler, ...compilerArgs] = findCompilerCommand();
execFileSync(compiler, [...compilerArgs, '-p', join(__dirname, 'tsconfig.types.json')], {
  stdio: 'inherit',
});

// A checkout builds the website when it is opened, so installing the checkout's dependencies need
// not wait for it. npm sets INIT_CWD to the folder in which the user ran npm.
const { npm_command: npmCommand = '', INIT_CWD: invokedIn = root } = process.env;
const relativePath = relative(root, invokedIn);
// On Windows, the relative path to another drive is an absolute path.
const isInsideCheckout = !relativePath.startsWith('..') && !isAbsolute(relativePath);
const isInstallingCheckout = ['ci', 'install'].includes(npmCommand) && isInsideCheckout;
if (!isInstallingCheckout) void require('../dist/apps/website/html/site.js').buildSiteOfPackage();
