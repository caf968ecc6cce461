// Starts the command as a process, the way somebody does in a folder of their own.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Test } from 'tape';
import { root } from '../../../lib/root.ts';

export const bin = join(root, 'bin/raft-notebook.js');

/** After an npm script, the command would work in the checkout. */
export const outsideNpm = { ...process.env, npm_package_name: '' };

/** Waits for its end. `env` has more variables. */
export const typedIn = (cwd: string, args: readonly string[], env = {}) =>
  spawnSync(process.execPath, [bin, ...args], {
    cwd,
    env: { ...outsideNpm, ...env },
    encoding: 'utf8',
  });

/** Runs `watch` until the test ends. `until` waits for a text, and returns all that was printed. */
export function watchIn(t: Test, cwd: string, args: readonly string[]) {
  const child = spawn(process.execPath, [bin, 'watch', ...args], { cwd, env: outsideNpm });
  t.teardown(() => void child.kill());
  let said = '';
  child.stdout.on('data', (chunk: Buffer) => (said += chunk.toString()));
  const until = async (text: string) => {
    while (!said.includes(text)) await once(child.stdout, 'data');
    return said;
  };
  return { child, until };
}
