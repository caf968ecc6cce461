// The process that warm.ts starts. It runs one compiled command after another, and keeps its
// modules and its grading threads in between. It reads each command from the named pipe `requests`,
// and writes the exit code to the named pipe `replies`.

const { readFileSync, writeFileSync } = require('node:fs');
const { join } = require('node:path');
const threads = require('node:worker_threads');
require('../../../bin/refresh.js');
require('./lasting-esbuild.js');

// Each thread loads its own esbuild, so each needs lasting-esbuild.js, too.
threads.Worker = class extends threads.Worker {
  constructor(file, options) {
    super(file, { ...options, execArgv: ['--require', require.resolve('./lasting-esbuild.js')] });
  }
};

const { Workers } = require('../../../dist/apps/grader/jobs/workers.js');

const [requests, replies] = process.argv.slice(2);
const commands = join(__dirname, '../../../dist/apps/cli');

// All commands use this pool in place of their own, except those that ask for no threads.
const shared = new Workers(2);
const { run } = Workers.prototype;
Workers.prototype.run = function (...given) {
  const result = run.apply(this.size === 0 ? this : shared, given);
  // An idle thread must not look like a command that is still at work.
  return result.finally(() => shared.all.forEach((thread) => thread.unref()));
};

/** Blocks until a request arrives, and then starts its command. */
function runNext() {
  const { cwd, args } = JSON.parse(readFileSync(requests, 'utf8'));
  process.chdir(cwd);
  process.argv.splice(2, Infinity, ...args);
  process.exitCode = undefined;

  // These modules hold the flags of the last command, and main.js starts a command when it loads.
  for (const file of Object.keys(require.cache))
    if (file.startsWith(commands)) delete require.cache[file];
  setImmediate(() => require(join(commands, 'main.js')));
}

// A command has ended when it has nothing left to wait for, just as in a process of its own.
process.on('beforeExit', () => {
  writeFileSync(replies, JSON.stringify({ status: process.exitCode ?? 0 }));
  runNext();
});
process.stdout.setMaxListeners(0);
runNext();
