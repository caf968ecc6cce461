// Makes ts-node compile the files of a checkout. By itself, it compiles only CommonJS, and leaves
// an ES module to Node.js, which checks no types. Only ts-node loads this file, by tsconfig.json.

require('../bin/node-version.js');

const { readFileSync } = require('node:fs');
const { registerHooks } = require('node:module');
const { fileURLToPath } = require('node:url');

const tsNode = process[Symbol.for('ts-node.register.instance')];

registerHooks({
  load(url, context, nextLoad) {
    if (!url.endsWith('.ts')) return nextLoad(url, context);

    const file = fileURLToPath(url);
    const source = tsNode.compile(readFileSync(file, 'utf8'), file);
    // A script outside the checkout may be CommonJS. The compiler goes by package.json, too.
    const format = context.format === 'module-typescript' ? 'module' : 'commonjs';
    return { format, source, shortCircuit: true };
  },
});
