// Gives the builds of labs the same few folders, because Go compiles our adapter again for every new path.

const fs = require('node:fs');
const { tmpdir } = require('node:os');
const { join } = require('node:path');

/** Makes the first such folder that doesn't exist. That locks it, until its owner deletes it. */
function claimBuildFolder() {
  for (let number = 1; ; number++) {
    const folder = join(tmpdir(), `raft-lab-${number}`);
    try {
      fs.mkdirSync(folder, { mode: 0o700 });
      return folder;
    } catch (error) {
      if (error.code !== 'EEXIST') throw error;
    }
  }
}

if (module.isPreloading) {
  const { mkdtempSync } = fs;
  fs.mkdtempSync = (prefix) =>
    prefix.endsWith('raft-lab-') ? claimBuildFolder() : mkdtempSync(prefix);
}

module.exports = { claimBuildFolder };
