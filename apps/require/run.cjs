// What `require('raft-notebook/run')` loads. Like api.cjs, it keeps tsx and ts-node from loading
// our modules as CommonJS.

require('#node-version');

exports.runChapter = async (name) => (await import('raft-notebook/run')).runChapter(name);
