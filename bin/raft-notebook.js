#!/usr/bin/env node
// The command. It runs the compiled sources, because that starts several times as fast as compiling them each time.

require('./node-version.js');

// Node.js would exit with 1, which means that a test has failed.
process.on('uncaughtException', (error) => {
  const isMissing = error instanceof Error && error.code === 'MODULE_NOT_FOUND';
  console.error(isMissing ? `${error.message.split('\n')[0]}. Run npm install first.` : error);
  if (!isMissing)
    console.error('raft-notebook itself has failed. That says nothing about your input.');
  process.exit(3);
});

require('./refresh.js');
require('../dist/apps/cli/main.js');
