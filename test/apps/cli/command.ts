// Runs the command the way somebody does in a folder of their own.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import type { Test } from 'tape';
import { packageRoot } from '../../../lib/root.ts';
import { runWarm } from './warm.ts';
import { nextCheck, withMarks } from './watch/marks.js';

export const cliPath = join(packageRoot, 'bin/raft-notebook.js');

/** After an npm script, the command would work in the checkout. */
export const envOutsideNpm = { ...process.env, npm_package_name: '' };

/**
 * Waits for its end. `more` has more variables. It runs in a warm process if it can: test/tools/scripts.long.ts and
 * test/package.long.ts give each command a real start.
 */
export function runCliIn(cwd: string, args: readonly string[], more = {}) {
  const env = { ...envOutsideNpm, ...more };
  // `init` would pack this checkout, which builds dist/ again while other tests use it. test/package.long.ts packs a copy.
  if (args[0] === 'init' && !args.includes('--from')) args = [...args, '--from', '0.0.0'];
  // Tape runs only once in a process, and Windows has no `mkfifo`.
  return args[0] === 'test' || process.platform === 'win32'
    ? spawnSync(process.execPath, [cliPath, ...args], { cwd, env, encoding: 'utf8' })
    : runWarm(resolve(cwd), args, env);
}

/** Runs `watch` until the test ends. Call `until` right after the start or a save: it returns all that was printed up to a text, and throws if the check ends without it. */
export function startWatchIn(
  t: Test,
  cwd: string,
  args: readonly string[],
  more = {},
  command = cliPath,
) {
  const child = spawn(process.execPath, [command, 'watch', ...args], {
    cwd,
    env: withMarks({ ...envOutsideNpm, ...more }),
  });
  t.teardown(() => void child.kill());
  let said = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (chunk: string) => (said += chunk));
  let hasEnded = false;
  const ended = once(child, 'close').then(() => (hasEnded = true));
  const until = async (text: string) => {
    const isChecked = nextCheck();
    while (!said.includes(text)) {
      if (hasEnded || isChecked(said)) throw new Error(`watch did not say "${text}":\n${said}`);
      await Promise.race([once(child.stdout, 'data'), ended]);
    }
    return said;
  };
  return { child, until };
}
