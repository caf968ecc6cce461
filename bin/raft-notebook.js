#!/usr/bin/env node
// The command. It runs the compiled sources, because that starts several times as fast as compiling them each time.

require('./refresh.js');
require('../dist/cli/main.js');
