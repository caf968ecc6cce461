// Talks to a program through the named pipes of POSIX, which a thread can read and write without an event loop.

import { execFileSync, spawn } from 'node:child_process';
import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  mkdtempSync,
  openSync,
  readSync,
  rmSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LaunchOptions, Pipes } from './pipes.ts';
import { maxOutputBytes } from './pipes.ts';

/**
 * Goes before the command. When the other end of pipe 3 is closed, the program ends with everything that it has started. So
 * nothing is left behind, even if the judge is stopped.
 */
const untilStopped = '(read -r line <&3; kill -9 0) >/dev/null 2>&1 & exec 3<&-\n';

const { O_NONBLOCK, O_RDONLY, O_RDWR } = constants;
const nothing = new Int32Array(new SharedArrayBuffer(4));

export class NamedPipes implements Pipes {
  private readonly alive: number;
  private readonly input: number;
  private readonly output: number;
  private readonly errorFile: number;

  constructor({ command, folder, env }: LaunchOptions) {
    const home = mkdtempSync(join(tmpdir(), 'raft-node-'));
    const alive = join(home, 'alive');
    const input = join(home, 'in');
    const output = join(home, 'out');
    const errors = join(home, 'errors');
    execFileSync('mkfifo', [alive, input, output]);
    this.alive = openSync(alive, O_RDWR);
    this.input = openSync(input, O_RDWR | O_NONBLOCK);
    this.output = openSync(output, O_RDONLY | O_NONBLOCK);
    this.errorFile = openSync(errors, 'a+');
    const theirs = [
      openSync(input, 'r'),
      openSync(output, 'w'),
      openSync(errors, 'a'),
      openSync(alive, 'r'),
    ];
    spawn('sh', ['-c', untilStopped + command], {
      cwd: folder,
      env,
      // A group of its own, for `kill -9 0`.
      detached: true,
      stdio: theirs,
    }).unref();
    theirs.forEach(closeSync);
    rmSync(home, { recursive: true });
  }

  write(bytes: Buffer, start: number): number | undefined {
    return unlessBusy(() => writeSync(this.input, bytes, start));
  }

  read(bytes: Buffer, start: number): number | undefined {
    return unlessBusy(() => readSync(this.output, bytes, start, bytes.length - start, null));
  }

  wait(ms: number): void {
    Atomics.wait(nothing, 0, 0, ms);
  }

  dropErrorsOver(bytes: number): void {
    if (fstatSync(this.errorFile).size > bytes) ftruncateSync(this.errorFile);
  }

  errors(): string {
    const bytes = Buffer.allocUnsafe(maxOutputBytes);
    const start = Math.max(0, fstatSync(this.errorFile).size - maxOutputBytes);
    return bytes.toString('utf8', 0, readSync(this.errorFile, bytes, 0, maxOutputBytes, start));
  }

  stop(): void {
    for (const pipe of [this.alive, this.input, this.output, this.errorFile]) closeSync(pipe);
  }
}

/** What a call to a pipe returns, or undefined if it would have to wait. */
function unlessBusy(call: () => number): number | undefined {
  try {
    return call();
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EAGAIN') return undefined;
    throw error;
  }
}
