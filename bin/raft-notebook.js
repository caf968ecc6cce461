#!/usr/bin/env node
// The command. It runs the compiled sources, because that starts several times as fast as compiling them each time.

require('./node-version.js');

const { existsSync } = require('node:fs');
const { join } = require('node:path');

// Node.js would exit with 1, which means that a test has failed.
process.on('uncaughtException', (error) => {
  const isMissing = error instanceof Error && error.code === 'MODULE_NOT_FOUND';
  console.error(isMissing ? `${error.message.split('\n')[0]}. Run npm install first.` : error);
  if (!isMissing)
    console.error('raft-notebook itself has failed. That says nothing about your input.');
  process.exit(3);
});

require('./refresh.js');
if (!existsSync(join(__dirname, '../dist'))) {
  console.error(
    `raft-notebook was installed without being built, because npm blocked or ignored its prepare script.
Make a tarball, which needs no script to install. In a clone of raft-notebook, run:
  npm ci
  npm pack --ignore-scripts=false
Then repeat your npm install with the path of that .tgz file.`,
  );
  process.exit(3);
}
require('../dist/apps/cli/main.js');
