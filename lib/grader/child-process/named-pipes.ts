// Starts a student's program, and talks to it through POSIX named pipes. The grader waits for each
// answer without returning to its event loop, and named pipes can be read and written that way.

import type { ChildProcess } from 'node:child_process';
import { execFileSync, spawn } from 'node:child_process';
import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  mkdtempDisposableSync,
  openSync,
  readSync,
  writeSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { LaunchOptions, Pipes } from './pipes.ts';
import { maxOutputBytes } from './pipes.ts';
import { findSignal, readUncollectedStatus } from './signals.ts';

/**
 * Shell code that goes before the command. It waits in the background until our end of the pipe at
 * descriptor 3 is closed, and then kills the process group. So no process is left behind, even if
 * the grader itself is killed. The final `exec` closes descriptor 3 for the command itself.
 */
const killOnClosePrefix = '(read -r line <&3; kill -9 0) >/dev/null 2>&1 & exec 3<&-\n';

const { O_NONBLOCK, O_RDONLY, O_RDWR } = constants;
/** Nobody ever notifies this cell, so `Atomics.wait` on it is a plain synchronous sleep. */
const sleepCell = new Int32Array(new SharedArrayBuffer(4));

/** A process closes its output just before it ends, but a program may also close it and go on. */
const maxMsToExit = 1000;

/** The open files for one program. */
interface Descriptors {
  /** We never write to this pipe. Closing it kills the program: see `killOnClosePrefix`. */
  readonly alive: number;
  readonly input: number;
  readonly output: number;
  readonly errorFile: number;
  readonly interrupts: number;
  /** These become the program's descriptors 0 to 3, and 4 if it `readsInterrupts`. */
  readonly childDescriptors: number[];
}

/**
 * Node.js can make a named pipe only by running `mkfifo`, which costs us as much as starting the
 * program does. A grading starts hundreds of programs, so one `mkfifo` serves this many.
 */
const programsPerBatch = 8;

/** No program has had these yet. They are closed when this thread ends. */
const unusedDescriptors: Descriptors[] = [];

function takeDescriptors(): Descriptors {
  const unused = unusedDescriptors.pop();
  if (unused) return unused;

  unusedDescriptors.push(...openBatch());
  return takeDescriptors();
}

function openBatch(): Descriptors[] {
  // The folder is removed on return, but open files outlive their names.
  using tempFolder = mkdtempDisposableSync(join(tmpdir(), 'raft-node-'));
  const batch = Array.from({ length: programsPerBatch }, (_, number) => ({
    alive: join(tempFolder.path, `alive${number}`),
    input: join(tempFolder.path, `in${number}`),
    output: join(tempFolder.path, `out${number}`),
    errors: join(tempFolder.path, `errors${number}`),
    interrupts: join(tempFolder.path, `interrupts${number}`),
  }));
  const pipes = batch.flatMap((paths) => [
    paths.alive,
    paths.input,
    paths.output,
    paths.interrupts,
  ]);
  execFileSync('mkfifo', pipes);

  return batch.map(({ alive, input, output, errors, interrupts }) => ({
    // Opening one end of a named pipe normally blocks until the other end is open. These flags
    // avoid that, and the program's ends then open at once.
    alive: openSync(alive, O_RDWR),
    input: openSync(input, O_RDWR | O_NONBLOCK),
    output: openSync(output, O_RDONLY | O_NONBLOCK),
    errorFile: openSync(errors, 'a+'),
    interrupts: openSync(interrupts, O_RDWR),
    childDescriptors: [
      openSync(input, 'r'),
      openSync(output, 'w'),
      openSync(errors, 'a'),
      openSync(alive, 'r'),
      openSync(interrupts, 'r'),
    ],
  }));
}

export class NamedPipes implements Pipes {
  private readonly alive: number;
  private readonly input: number;
  private readonly output: number;
  private readonly errorFile: number;
  private readonly interrupts: number;
  private readonly child: ChildProcess;

  constructor({ command, folder, env, readsInterrupts }: LaunchOptions) {
    const { alive, input, output, errorFile, interrupts, childDescriptors } = takeDescriptors();
    this.alive = alive;
    this.input = input;
    this.output = output;
    this.errorFile = errorFile;
    this.interrupts = interrupts;

    const child = spawn('sh', ['-c', killOnClosePrefix + command], {
      cwd: folder,
      env,
      // The program gets its own process group, which is what `kill -9 0` kills.
      detached: true,
      stdio: readsInterrupts ? childDescriptors : childDescriptors.slice(0, -1),
    });
    this.child = child;
    child.unref();
    // A program can make its own folder unusable. A failed start shows as the end of its output.
    child.on('error', () => undefined);

    // The program has inherited its descriptors.
    childDescriptors.forEach(closeSync);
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
    if (this.countErrorBytes() > bytes) ftruncateSync(this.errorFile);
  }

  countErrorBytes(): number {
    return fstatSync(this.errorFile).size;
  }

  waitForSignal(): string | undefined {
    const { pid, exitCode, signalCode } = this.child;
    if (exitCode !== null || signalCode !== null) return findSignal(this.child);
    if (pid === undefined) return undefined;

    const deadline = performance.now() + maxMsToExit;
    while (performance.now() < deadline) {
      const status = readUncollectedStatus(pid);
      if (status !== 'running') return status && findSignal(status);
      this.wait(0.2);
    }
    return undefined;
  }

  errors(): string {
    const size = this.countErrorBytes();
    const bytes = Buffer.allocUnsafe(Math.min(size, maxOutputBytes));
    const length = readSync(this.errorFile, bytes, 0, bytes.length, size - bytes.length);
    return bytes.toString('utf8', 0, length);
  }

  interrupt(): void {
    writeSync(this.interrupts, '!');
  }

  stop(): void {
    const { alive, input, output, errorFile, interrupts } = this;
    for (const descriptor of [alive, input, output, errorFile, interrupts]) closeSync(descriptor);
  }
}

/** What a call to a pipe returns, or undefined if it would have to wait. */
function unlessWouldBlock(call: () => number): number | undefined {
  // Node.js reports an empty pipe by throwing, at least once for each answer. Collecting the
  // stack of each such error would cost more than the call itself.
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return call();
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EAGAIN') return undefined;
    throw error;
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}
