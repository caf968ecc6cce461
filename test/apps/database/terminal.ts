// Runs the raft-notebook command as a child process, and types into it as a user would.
// `cluster --own` grades the user's node first, and `tinyGradingEnv` keeps that grading brief.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import type { Test } from 'tape';
import { cliPath, envOutsideNpm } from '../cli/command.ts';
import { tinyGradingEnv } from '../cli/tiny-gradings.ts';

/** Starts the command, which is stopped when the test ends. */
export function startInteractiveCli(t: Test, cwd: string, args: readonly string[]) {
  const child = spawn(process.execPath, [cliPath, ...args], {
    cwd,
    env: { ...envOutsideNpm, ...(args.includes('--own') && tinyGradingEnv) },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (part) => {
      output += part;
    });
  }

  /** Resolves to the exit code and all output, once the command has ended. */
  const ended = once(child, 'close').then(([code]) => ({ code, output }));

  async function stop(signal?: NodeJS.Signals) {
    child.kill(signal);
    await ended;
  }
  t.teardown(() => stop());

  /**
   * Types the lines, and asserts that the output from then on matches within three minutes, and
   * before the command ends. Returns all output since the command started.
   */
  async function type(lines: string, expected: RegExp) {
    const start = output.length;
    const newOutput = () => output.slice(start);
    child.stdin.write(lines);

    const deadline = performance.now() + 180_000;
    const mayPrintMore = () => child.exitCode === null && performance.now() < deadline;
    while (!expected.test(newOutput()) && mayPrintMore()) await setTimeout(20);

    t.match(newOutput(), expected);
    return output;
  }

  return { ended, stop, type };
}
