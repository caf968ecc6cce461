// Speeds up the tests that build a lab (Go code for MIT 6.5840). `stress` builds each lab in a new
// temporary folder, and Go compiles our adapter again for every path that it has not seen. So the
// tests reuse a few paths: `raft lab-1`, `raft lab-2`, and so on. The space checks that each kind of
// build copes with one.

const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');

/** Creates the first of those folders that doesn't exist. It is taken until it is deleted. */
function claimBuildFolder() {
  for (let number = 1; ; number++) {
    const folder = join(tmpdir(), `raft lab-${number}`);
    try {
      fs.mkdirSync(folder, { mode: 0o700 });
      return folder;
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
    }
  }
}

// command.ts preloads this file into the `stress` process with `--require`. There, a request for a
// build folder gets one of ours instead of a random name.
if (module.isPreloading) {
  const { mkdtempSync } = fs;
  fs.mkdtempSync = (prefix) =>
    prefix.endsWith('raft-lab-') ? claimBuildFolder() : mkdtempSync(prefix);
}

module.exports = { claimBuildFolder };
