// What npm runs after an install in a checkout, and before it packs one. A link to an installed package gets here, too.

const { existsSync, rmSync } = require('node:fs');
const { join } = require('node:path');

if (existsSync(join(__dirname, '../tools'))) {
  rmSync(join(__dirname, '../dist'), { recursive: true, force: true });
  require('./refresh.js');
  require('../tools/build.js');
}
