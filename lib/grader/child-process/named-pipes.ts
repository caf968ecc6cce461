// Starts a student's program, and talks to it through POSIX named pipes. The grader waits for each
// answer without returning to its event loop, and named pipes can be read and written that way.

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
 * Shell code that goes before the command. It waits in the background until our end of the pipe at
 * descriptor 3 is closed, and then kills the process group. So no process is left behind, even if
 * the grader itself is killed. The final `exec` closes descriptor 3 for the command itself.
 */
const killOnClosePrefix = '(read -r line <&3; kill -9 0) >/dev/null 2>&1 & exec 3<&-\n';

const { O_NONBLOCK, O_RDONLY, O_RDWR } = constants;
/** Nobody ever notifies this cell, so `Atomics.wait` on it is a plain synchronous sleep. */
const sleepCell = new Int32Array(new SharedArrayBuffer(4));

export class NamedPipes implements Pipes {
  /** We never write to this pipe. Closing it kills the program: see `killOnClosePrefix`. */
  private readonly alive: number;
  private readonly input: number;
  private readonly output: number;
  private readonly errorFile: number;

  constructor({ command, folder, env }: LaunchOptions) {
    const tempFolder = mkdtempSync(join(tmpdir(), 'raft-node-'));
    const alive = join(tempFolder, 'alive');
    const input = join(tempFolder, 'in');
    const output = join(tempFolder, 'out');
    const errors = join(tempFolder, 'errors');
    execFileSync('mkfifo', [alive, input, output]);

    // Opening one end of a named pipe normally blocks until the other end is open. These flags
    // avoid that, and the program's ends then open at once.
    this.alive = openSync(alive, O_RDWR);
    this.input = openSync(input, O_RDWR | O_NONBLOCK);
    this.output = openSync(output, O_RDONLY | O_NONBLOCK);
    this.errorFile = openSync(errors, 'a+');

    // These become the program's descriptors 0 to 3.
    const childDescriptors = [
      openSync(input, 'r'),
      openSync(output, 'w'),
      openSync(errors, 'a'),
      openSync(alive, 'r'),
    ];
    const child = spawn('sh', ['-c', killOnClosePrefix + command], {
      cwd: folder,
      env,
      // The program gets its own process group, which is what `kill -9 0` kills.
      detached: true,
      stdio: childDescriptors,
    });
    child.unref();
    // A program can make its own folder unusable. A failed start shows as the end of its output.
    child.on('error', () => undefined);

    // The program has inherited its descriptors, and open files outlive their names.
    childDescriptors.forEach(closeSync);
    rmSync(tempFolder, { recursive: true });
  }

  write(bytes: Buffer, start: number): number | undefined {
    return unlessWouldBlock(() => writeSync(this.input, bytes, start));
  }

  read(bytes: Buffer, start: number): number | undefined {
    return unlessWouldBlock(() => readSync(this.output, bytes, start, bytes.length - start, null));
  }

  wait(ms: number): void {
    Atomics.wait(sleepCell, 0, 0, ms);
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
function unlessWouldBlock(call: () => number): number | undefined {
  try {
    return call();
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EAGAIN') return undefined;
    throw error;
  }
}
