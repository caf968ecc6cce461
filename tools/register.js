// `node --require ./tools/register.js` lets Node load TypeScript files. They run as fast as those in dist/, which they don't under tsx.

const { createHash } = require('node:crypto');
const { existsSync, readFileSync } = require('node:fs');
const { basename, join } = require('node:path');
const { write } = require('./compile.js');
const { transform } = require('./transform.js');

const compiler =
  require('esbuild/package.json').version + readFileSync(join(__dirname, 'transform.js'));

process.setSourceMapsEnabled(true);

function load(module, path) {
  const text = readFileSync(path, 'utf8');
  // With a relative name in the source map, a copy of the checkout can use the same cache.
  const name = basename(path);
  const hash = createHash('sha256').update(`${compiler}\0${name}\0${text}`).digest('hex');
  const cached = join('node_modules/.cache/raft-notebook', `${hash}.js`);
  const file = join(__dirname, '..', cached);
  if (!existsSync(file)) {
    write(cached, transform(text, name, { sourcemap: 'inline', sourcesContent: false }));
  }
  module._compile(readFileSync(file, 'utf8'), path);
}

require.extensions['.ts'] = load;
require.extensions['.tsx'] = load;
