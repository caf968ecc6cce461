// Lets Node.js keep what it has compiled, in the system's temporary folder. Without that, each
// command in a checkout would strip the types of hundreds of files again. Only the modules that are
// loaded after this one are cached.

const { directory } = require('node:module').enableCompileCache();

// Our worker threads and child processes get the cache through the environment.
if (directory) process.env.NODE_COMPILE_CACHE ??= directory;
