// What `require('raft-notebook')` loads, and so what an `import` loads in a CommonJS project.
//
// Node.js can require an ES module. But tsx and ts-node take over `require` for the file extensions
// that they know: tsx runs a second copy of the module, with classes of its own, and ts-node
// refuses a TypeScript file that is an ES module. Both leave a file without an extension to
// Node.js. So `require` always enters the package through such a file, a "forwarder". The
// forwarders of single files are in dist/, where tools/build.ts writes them.

require('#node-version');

module.exports = require('./api-forwarder');
