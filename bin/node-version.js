// Ends the process if Node.js is too old. Any version must be able to read this file, and those that load it.

// These are the versions in which require() loads ES modules, as some of our dependencies are.
const [major, minor] = process.versions.node.split('.').map(Number);
const isNewEnough = major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19);

if (!isNewEnough) {
  console.error(
    `raft-notebook needs Node.js 22.12 or newer (or 20.19 or a later 20.x), but you are running ${process.versions.node}. Download a newer version from https://nodejs.org`,
  );
  process.exit(2);
}
