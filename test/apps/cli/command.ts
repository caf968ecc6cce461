// Runs the command the way somebody does in a folder of their own.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join, resolve } from 'node:path';
import type { Test } from 'tape';
import { root } from '../../../lib/root.ts';
import { runWarm } from './warm.ts';

export const bin = join(root, 'bin/raft-notebook.js');

/** After an npm script, the command would work in the checkout. */
export const outsideNpm = { ...process.env, npm_package_name: '' };

/**
 * Waits for its end. `more` has more variables. It runs in a warm process if it can: test/tools/scripts.long.ts and
 * test/package.long.ts give each command a real start.
 */
export function typedIn(cwd: string, args: readonly string[], more = {}) {
  const env = { ...outsideNpm, ...more };
  // `init` would pack this checkout, which builds dist/ again while other tests use it. test/package.long.ts packs a copy.
  if (args[0] === 'init' && !args.includes('--from')) args = [...args, '--from', '0.0.0'];
  // Tape runs only once in a process, and Windows has no `mkfifo`.
  return args[0] === 'test' || process.platform === 'win32'
    ? spawnSync(process.execPath, [bin, ...args], { cwd, env, encoding: 'utf8' })
    : runWarm(resolve(cwd), args, env);
}

/** Runs `watch` until the test ends. `until` waits for a text, and returns all that was printed. */
export function watchIn(t: Test, cwd: string, args: readonly string[], more = {}, command = bin) {
  const child = spawn(process.execPath, [command, 'watch', ...args], {
    cwd,
    env: { ...outsideNpm, ...more },
  });
  t.teardown(() => void child.kill());
  let said = '';
  child.stdout.on('data', (chunk: Buffer) => (said += chunk.toString()));
  const until = async (text: string) => {
    while (!said.includes(text)) await once(child.stdout, 'data');
    return said;
  };
  return { child, until };
}
