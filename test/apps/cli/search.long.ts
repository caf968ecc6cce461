// A large search takes minutes, so it must show that it is working, even without a terminal.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import test from 'tape';
import { cliPath } from './command.ts';

test('a long search reports its progress to a pipe, as plain lines on stderr', async (t) => {
  const child = spawn(process.execPath, [cliPath, 'search', '6', '--nodes', '5']);
  t.teardown(() => void child.kill('SIGKILL'));

  const [progress] = await once(child.stderr.setEncoding('utf8'), 'data');

  // "Pass 1: 120,000 states, 9 steps from the start"
  t.match(progress, /^Pass \d+: [\d,]+ states, \d+ steps from the start\n/);
});
