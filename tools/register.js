// `node --require ./tools/register.js` lets Node load TypeScript files. The tests and generators
// use it instead of tsx, because it compiles files as for dist/, and that code runs faster.
// Compiled files are cached by a hash of their source and of the compiler.

const { createHash } = require('node:crypto');
const { existsSync, readFileSync } = require('node:fs');
const { basename, join } = require('node:path');
const { writeAtomically } = require('./compile.js');
const { transform } = require('./transform.js');

const compilerIdentity =
  require('esbuild/package.json').version + readFileSync(join(__dirname, 'transform.js'));

process.setSourceMapsEnabled(true);

function loadTypeScript(module, path) {
  const text = readFileSync(path, 'utf8');
  // The source map gets no absolute path, so that a copy of the checkout can use the same cache.
  const name = basename(path);
  const hash = createHash('sha256').update(`${compilerIdentity}\0${name}\0${text}`).digest('hex');

  const cacheFile = join('node_modules/.cache/raft-notebook', `${hash}.js`);
  const absoluteCacheFile = join(__dirname, '..', cacheFile);
  if (!existsSync(absoluteCacheFile)) {
    writeAtomically(
      cacheFile,
      transform(text, name, { sourcemap: 'inline', sourcesContent: false }),
    );
  }

  module._compile(readFileSync(absoluteCacheFile, 'utf8'), path);
}

require.extensions['.ts'] = loadTypeScript;
require.extensions['.tsx'] = loadTypeScript;
