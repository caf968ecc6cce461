// Ends the process if Node.js is too old. Any version must be able to read this file, and those that load it.

// These are the versions in which require() loads ES modules, as some of our dependencies are.
const [major, minor] = process.versions.node.split('.').map(Number);
const isNewEnough = major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19);

if (!isNewEnough) {
  console.error(
    `raft-notebook does not support Node.js ${process.versions.node}. It needs Node.js 22.12 or newer, or Node.js 20.x starting at 20.19. Download a newer version from https://nodejs.org`,
  );
  process.exit(2);
}
