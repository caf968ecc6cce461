// Starts main.ts for bin/raft-notebook.js, and reports what goes wrong outside of a command. This
// file imports little, because it must work if a package is missing, or if a reader's edit keeps
// main.ts from loading.

import { findMissingPackage } from '../../lib/files/missing-package.ts';

// Node.js would exit with 1, which means that a test has failed.
process.on('uncaughtException', (error) => {
  const missingPackage = findMissingPackage(error);
  if (missingPackage === undefined) {
    console.error(error);
    console.error(
      'raft-notebook crashed with an internal error. This does not mean that your input is wrong.',
    );
  } else {
    console.error(`Cannot find module '${missingPackage}'. Run \`npm install\` first.`);
  }
  process.exit(3);
});

void import('./main.ts').catch(async (error: unknown) => {
  const { reportErrorByEdits } = await import('../../lib/chapter/edited-rules.ts');
  reportErrorByEdits(error);
});
