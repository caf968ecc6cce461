// What `import … from 'raft-notebook'` loads. In a checkout, it first compiles what has changed, so that a suite tests today's source.

require('./node-version.js');

const { existsSync } = require('node:fs');
const { join } = require('node:path');

// A bundler would follow a literal path to tools/, which an installed package lacks. A bundle has no command beside it.
if (existsSync(join(__dirname, 'raft-notebook.js'))) require(join(__dirname, 'refresh.js'));

module.exports = require('../dist/apps/api/index.js');
