// What npm runs after an install in a checkout, and before it packs one. A link to an installed package gets here, too.

require('./node-version.js');

const { accessSync, constants, existsSync, rmSync } = require('node:fs');
const { join, sep } = require('node:path');

const root = join(__dirname, '..');

/** Somebody else's checkout is used as they have built it. */
function canWrite() {
  try {
    accessSync(root, constants.W_OK);
    return true;
  } catch (error) {
    if (!['EACCES', 'EPERM', 'EROFS'].includes(error.code)) throw error;
    return false;
  }
}

/** apps/cli/init/tarball-cache.ts describes this folder. */
function emptyTarballCache() {
  rmSync(join(root, 'node_modules/.cache/raft-notebook-tarball'), { recursive: true, force: true });
}

// The first `npx raft-notebook` in a checkout links it into npx's cache, and gets here. The command compiles what it needs.
const isOwnNpx =
  process.env.npm_command === 'exec' && `${process.env.INIT_CWD}${sep}`.startsWith(root + sep);

if (existsSync(join(root, 'tools')) && canWrite() && !isOwnNpx) {
  // npm 11 passes --global on to the install in its clone, which then gets none of the tools for the build.
  if (process.env.npm_config_global === 'true' && !existsSync(join(root, 'node_modules'))) {
    console.error(
      'This version of npm cannot build raft-notebook during a global install. Create a tarball with `npm pack URL`, and then install the tarball.',
    );
    process.exit(2);
  }
  // A tarball that `init` packs during this build may lack files, so it must not be reused.
  if (!process.env.RAFT_NOTEBOOK_PACKS_FOR_INIT) {
    emptyTarballCache();
    process.on('exit', emptyTarballCache);
  }
  rmSync(join(root, 'dist'), { recursive: true, force: true });
  require('./refresh.js');
  require('../tools/build.js');
}
