// The thread behind RelayedPipes: starts programs, passes their bytes on, and ends them.

import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { parentPort } from 'node:worker_threads';
import { killProcessTree, splitCommand } from './command.ts';
import type { LaunchOptions } from './pipes.ts';
import { maxOutputBytes } from './pipes.ts';
import type { RelayedOutput, SpawnRequest } from './relayed-pipes.ts';

/** A program that hasn't answered after this time may hang. */
const lateMs = 500;

/** How long a program may go on after its input has ended. Killing it holds up the others, so a busy machine must not lead to that. */
const graceMs = 3000;

let watchdog: Writable | undefined;

/** A thread can be stopped without notice. Then a program that waits for input ends, but one that hangs needs watchdog.ts. */
function watchOver(pid: number | undefined): void {
  if (!watchdog) {
    const child = spawn(process.execPath, [join(__dirname, 'watchdog.js')], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    watchdog = child.on('error', () => undefined).stdin.on('error', () => undefined);
  }
  watchdog.write(`${pid ?? 0}\n`);
}

function started({ command, folder, env }: LaunchOptions): ChildProcessWithoutNullStreams {
  // On Windows, a child that isn't detached ends with this process. Elsewhere, killProcessTree needs a group.
  const options = { cwd: folder, env, detached: process.platform !== 'win32' };
  const [file, ...args] = splitCommand(command);
  const child = file === undefined ? undefined : spawn(file, args, options);
  if (child?.pid !== undefined) return child;
  child?.on('error', () => undefined);
  // It may be a batch file, or a command of the shell.
  return spawn(command, { ...options, shell: true });
}

function relay({ launch, port, sent }: SpawnRequest): void {
  let errors = '';
  // Standard error is another pipe, which may be read later in the same turn of the event loop.
  const send = (output: RelayedOutput['output']) =>
    void setImmediate(() => {
      port.postMessage({ output, errors } satisfies RelayedOutput);
      errors = '';
      Atomics.add(sent, 0, 1);
      Atomics.notify(sent, 0);
    });
  const child = started(launch);
  const { stdin, stdout, stderr, pid } = child;
  let bytesSinceRequest = 0;
  let lateness: NodeJS.Timeout | undefined;
  let isLate = false;
  const stopWaiting = () => {
    clearTimeout(lateness);
    if (isLate) watchOver(undefined);
    isLate = false;
  };
  const kill = () => {
    // After that, the number may be that of another process.
    if (pid !== undefined && child.exitCode === null && child.signalCode === null) {
      killProcessTree(pid);
    }
  };

  child
    .on('error', ({ message }) => {
      errors = message;
      send(null);
    })
    .on('exit', stopWaiting);
  // That the program has ended is told by its output.
  stdin.on('error', () => undefined);
  stderr.setEncoding('utf8').on('data', (text: string) => {
    errors += text;
    if (errors.length > 2 * maxOutputBytes) errors = errors.slice(-maxOutputBytes);
  });
  stdout.on('data', (bytes: Buffer) => {
    // A copy, because a message would take along the whole pool that a buffer is part of.
    send(new Uint8Array(bytes));
    if (bytes.includes('\n')) stopWaiting();
    if ((bytesSinceRequest += bytes.length) > maxOutputBytes) stdout.pause();
  });
  stdout.on('end', () => {
    if (stderr.readableEnded) return send(null);
    stderr.on('end', () => send(null));
    // It may have closed only its output.
    setTimeout(() => send(null), lateMs);
  });

  port.on('message', (request: string | null) => {
    if (request === null) return port.close();
    stopWaiting();
    bytesSinceRequest = 0;
    stdin.write(request);
    lateness = setTimeout(() => {
      isLate = child.exitCode === null;
      if (isLate) watchOver(pid);
    }, lateMs);
  });
  port.on('close', () => {
    if (isLate) kill();
    stopWaiting();
    // Killing a tree takes a process of its own on Windows, and a grading ends hundreds of programs.
    stdin.end();
    setTimeout(() => {
      kill();
      for (const output of [stdout, stderr]) output.destroy();
    }, graceMs);
  });
}

parentPort?.on('message', relay);
