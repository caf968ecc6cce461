// npm runs this script after an install in a checkout, before it packs one, and when a project
// links to one. Only the script's environment tells these apart.

require('./node-version.js');

const { accessSync, constants, existsSync, realpathSync } = require('node:fs');
const { join, sep } = require('node:path');

const root = join(__dirname, '..');
const { npm_command: npmCommand, npm_config_cache: npmCache, INIT_CWD: invokedIn } = process.env;

/** To install from a git URL, npm makes a clone in its cache, packs that, and deletes it. */
function isNpmsClone() {
  if (!npmCache || !existsSync(npmCache)) return false;
  return root.startsWith(join(realpathSync(npmCache), '_cacache', sep));
}

/** Somebody else's checkout is used as they have prepared it. */
function canWrite() {
  try {
    accessSync(root, constants.W_OK);
    return true;
  } catch (error) {
    if (!['EACCES', 'EPERM', 'EROFS'].includes(error.code)) throw error;
    return false;
  }
}

// `npm pack` leaves the checkout alone, and tools/finish-tarball.ts builds the package elsewhere.
const isPacking = npmCommand === 'pack';
// The first `npx raft-notebook` in a checkout links it into npx's cache, and needs nothing more.
const isOwnNpx = npmCommand === 'exec' && `${invokedIn}${sep}`.startsWith(root + sep);

if (isNpmsClone()) {
  // npm 11 passes --global on to the install in its clone, which then gets no tools for the build.
  if (process.env.npm_config_global === 'true' && !existsSync(join(root, 'node_modules'))) {
    console.error(
      'This version of npm cannot build raft-notebook during a global install. Create a tarball with `npm pack URL`, and then install the tarball.',
    );
    process.exit(2);
  }
  void require('../tools/build.ts').buildPackage(root);
} else if (!isPacking && !isOwnNpx && canWrite()) {
  require('../tools/build.ts').prepareCheckout();
}
