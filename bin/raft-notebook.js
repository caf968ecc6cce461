#!/usr/bin/env node
// The command. It runs the compiled sources, because that starts faster than compiling them each time.

require('./node-version.js');

const { existsSync } = require('node:fs');
const { join } = require('node:path');

// Node.js would exit with 1, which means that a test has failed.
process.on('uncaughtException', (error) => {
  const isMissing = error instanceof Error && error.code === 'MODULE_NOT_FOUND';
  console.error(isMissing ? `${error.message.split('\n')[0]}. Run \`npm install\` first.` : error);
  if (!isMissing)
    console.error(
      'raft-notebook crashed with an internal error. This does not mean that your input is wrong.',
    );
  process.exit(3);
});

require('./refresh.js');
if (!existsSync(join(__dirname, '../dist'))) {
  console.error(
    `raft-notebook was installed without being built, because npm blocked or ignored its prepare script.
Install it from a tarball instead, because a tarball is already built:
1. In a clone of raft-notebook, run:
     npm ci
     npm pack --ignore-scripts=false
2. Repeat your \`npm install\` command with the path of the resulting .tgz file.`,
  );
  process.exit(3);
}
require('../dist/apps/cli/main.js');
