// Ends the process if Node.js is too old. Any version must be able to read this file, and those that load it.

if (parseInt(process.versions.node, 10) < 26) {
  console.error(
    `raft-notebook does not support Node.js ${process.versions.node}. It needs Node.js 26 or newer. Download a newer version from https://nodejs.org`,
  );
  process.exit(2);
}
