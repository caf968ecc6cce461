// The `search` command from end to end. A large search takes minutes, so it must show that it is
// working, even without a terminal.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import test from 'tape';
import { createFolderWith } from '../grader/handed-in.ts';
import { cliPath, runCliIn } from './command.ts';

test('a search without a condition saves a violation, which the suggested command opens', (t) => {
  const folder = createFolderWith({});
  const flags = ['--without', 'grant-vote/has not voted', '--out', 'found.trace.jsonl'];

  const { status, stdout } = runCliIn(folder, ['search', '3', ...flags]);
  const [, command] = /npx raft-notebook (run .*)/.exec(stdout);
  const opened = runCliIn(folder, command.split(' '));

  t.equal(status, 1);
  t.match(opened.stdout, /Broken: One vote per term/);
  t.end();
});

/** A pipe gets a line only every few seconds. */
const fastClock = `data:text/javascript,
  const now = performance.now.bind(performance);
  performance.now = () => 100 * now();`;

test('a long search reports its progress to a pipe, as plain lines on stderr', async (t) => {
  const args = ['--import', fastClock, cliPath, 'search', '6', '--nodes', '5'];
  const child = spawn(process.execPath, args);
  t.teardown(() => void child.kill('SIGKILL'));

  const [progress] = await once(child.stderr.setEncoding('utf8'), 'data');

  // "Pass 1: 120,000 states, 9 steps from the start"
  t.match(progress, /^Pass \d+: [\d,]+ states, \d+ steps from the start\n/);
});
