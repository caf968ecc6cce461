// Runs the command until a test ends, and types into it. `cluster --own` grades only briefly here.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { Test } from 'tape';
import { cliPath, envOutsideNpm } from '../cli/command.ts';
import { shortGradingEnv } from '../cli/short-gradings.ts';

export function startInteractiveCli(t: Test, cwd: string, args: readonly string[]) {
  const child = spawn(process.execPath, [cliPath, ...args], {
    cwd,
    env: { ...envOutsideNpm, ...shortGradingEnv },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (part) => (output += part));
  const ended = once(child, 'close').then(([code]) => ({ code, output }));
  const stop = async (signal?: NodeJS.Signals) => void (child.kill(signal), await ended);
  t.teardown(() => stop());
  /** Types the lines, and waits until the command says something that matches. Returns all that it has said. */
  const type = async (lines: string, expected: RegExp) => {
    const start = output.length;
    child.stdin.write(lines);
    const end = performance.now() + 180_000;
    const mayCome = () => child.exitCode === null && performance.now() < end;
    while (!expected.test(output.slice(start)) && mayCome()) await setTimeout(20);
    t.match(output.slice(start), expected);
    return output;
  };
  return { ended, stop, type };
}
