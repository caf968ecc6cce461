// In a checkout, compiles the sources that have changed. An installed package has no tools/, and is never written to.

const { existsSync } = require('node:fs');
const { join } = require('node:path');

if (existsSync(join(__dirname, '../tools/compile.js'))) require('../tools/compile.js').compile();
