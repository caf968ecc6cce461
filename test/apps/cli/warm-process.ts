// The process that warm.ts starts. It runs one command after another, and keeps its modules and
// its grading threads in between. It reads each command from the named pipe `requests`, and writes
// the exit code to the named pipe `replies`.

import { readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import threads from 'node:worker_threads';
import { Workers } from '../../../apps/grader/jobs/workers.ts';
import './lasting-esbuild.ts';

// Each thread loads its own esbuild, so each needs lasting-esbuild.ts, too.
threads.Worker = class extends threads.Worker {
  constructor(file, options) {
    super(file, {
      ...options,
      execArgv: ['--import', import.meta.resolve('./lasting-esbuild.ts')],
    });
  }
};
syncBuiltinESMExports();

const [requests, replies] = process.argv.slice(2);

// All commands use this pool in place of their own, except those that ask for no threads.
const shared = new Workers(2);
const { run } = Workers.prototype;
Workers.prototype.run = function (...given) {
  const result = run.apply(this.size === 0 ? this : shared, given);
  // An idle thread must not look like a command that is still at work.
  return result.finally(() => shared.all.forEach((thread) => thread.unref()));
};

let commandCount = 0;

/** Blocks until a request arrives, and then starts its command. */
function runNext() {
  const { cwd, args } = JSON.parse(readFileSync(requests, 'utf8'));
  process.chdir(cwd);
  process.argv.splice(2, Infinity, ...args);
  process.exitCode = undefined;

  // main.ts starts a command when it loads, and Node.js loads it again for each new URL. Its
  // subcommands stay loaded, because Commander resets their flags before it parses.
  commandCount++;
  setImmediate(() => import(`../../../apps/cli/main.ts?command=${commandCount}`));
}

// A command has ended when it has nothing left to wait for, just as in a process of its own.
process.on('beforeExit', () => {
  writeFileSync(replies, JSON.stringify({ status: process.exitCode ?? 0 }));
  runNext();
});
process.stdout.setMaxListeners(0);
runNext();
