// Runs a program, writes lines to it, and waits for the line after each of them. The judge cannot go on without the answer.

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
import { ThrownError } from './errors.ts';
import { framesWithin } from './own-frames.ts';
import { crashIn } from './places.ts';

/**
 * Goes before the command. When the other end of pipe 3 is closed, the program ends with everything that it has started. So
 * nothing is left behind, even if the judge is stopped.
 */
const untilStopped = '(read -r line <&3; kill -9 0) >/dev/null 2>&1 & exec 3<&-\n';

const maxBytes = 400_000;
/** Of what a program printed, a message shows this many characters. */
const shownCharacters = 200;

const { O_NONBLOCK, O_RDONLY, O_RDWR } = constants;
const newline = 10;
const bytes = Buffer.allocUnsafe(maxBytes);
const nothing = new Int32Array(new SharedArrayBuffer(4));

/** The program did something else than to answer with one line. */
export class WrongAnswer extends Error {}

/** The program printed something that is no answer, as a rule to debug. */
export class StrayOutput extends WrongAnswer {
  constructor(message: string) {
    super(`standard output is only for answers, so debug on standard error; ${message}`);
  }
}

/** The program printed more than an answer may have. */
export class AnswerTooLong extends WrongAnswer {}

/** The program took too long by the clock, which also depends on the machine. */
export class TooSlow extends WrongAnswer {}

/** The program ended, or closed its output, before it answered. */
export class ProgramEnded extends ThrownError {}

export class Process {
  private readonly alive: number;
  private readonly input: number;
  private readonly output: number;
  private readonly errors: number;
  private readonly folder: string;

  /** Runs a shell command in a folder. */
  constructor(command: string, folder: string) {
    this.folder = folder;
    const home = mkdtempSync(join(tmpdir(), 'raft-node-'));
    const inHome = (name: string) => join(home, name);
    const [alive, input, output, errors] = ['alive', 'in', 'out', 'errors'].map(inHome) as [
      string,
      string,
      string,
      string,
    ];
    execFileSync('mkfifo', [alive, input, output]);
    // Our ends never block, so that a program that hangs can be stopped.
    this.alive = openSync(alive, O_RDWR);
    this.input = openSync(input, O_RDWR | O_NONBLOCK);
    this.output = openSync(output, O_RDONLY | O_NONBLOCK);
    this.errors = openSync(errors, 'a+');
    const theirs = [
      openSync(input, 'r'),
      openSync(output, 'w'),
      openSync(errors, 'a'),
      openSync(alive, 'r'),
    ];
    spawn('sh', ['-c', untilStopped + command], {
      cwd: folder,
      // A group of its own, for `kill -9 0`.
      detached: true,
      stdio: theirs,
    }).unref();
    theirs.forEach(closeSync);
    rmSync(home, { recursive: true });
  }

  /** Writes a line, and returns the line that the program answers. Throws WrongAnswer or ProgramEnded. */
  ask(line: string, seconds: number): string {
    const patience = new Patience(seconds);
    const early = this.readNow(0);
    if (early) throw new StrayOutput(`it printed this before it was asked: ${shown(early)}`);
    this.write(Buffer.from(`${line}\n`), patience);
    const length = this.read(patience);
    if (bytes.indexOf(newline) < length - 1) {
      const lines = bytes.subarray(0, length).filter((byte) => byte === newline).length;
      throw new StrayOutput(`expected one line, but it printed ${lines}: ${shown(length)}`);
    }
    // Only the end of it is ever read, and a program that prints at each step must not reach a limit on files.
    if (fstatSync(this.errors).size > maxBytes) ftruncateSync(this.errors);
    return bytes.toString('utf8', 0, length - 1);
  }

  /** Ends the program, and everything that it has started. */
  stop(): void {
    for (const pipe of [this.alive, this.input, this.output, this.errors]) closeSync(pipe);
  }

  private write(line: Buffer, patience: Patience): void {
    let written = 0;
    while (written < line.length) {
      const count = unlessBusy(() => writeSync(this.input, line, written));
      if (count === undefined) patience.pause();
      else written += count;
    }
  }

  /** Reads up to the end of a line. Returns the number of bytes. */
  private read(patience: Patience): number {
    let length = 0;
    while (length === 0 || bytes[length - 1] !== newline) {
      if (length === maxBytes) throw new AnswerTooLong(`it printed more than ${maxBytes} bytes`);
      const count = this.readNow(length);
      if (count) length += count;
      else if (count === 0) throw this.ended();
      else patience.pause();
    }
    return length;
  }

  /** The number of bytes that can be read now. 0 if nobody can write any. */
  private readNow(start: number): number | undefined {
    return unlessBusy(() => readSync(this.output, bytes, start, maxBytes - start, null));
  }

  /** Why the program has ended, according to its standard error. */
  private ended(): ProgramEnded {
    const start = Math.max(0, fstatSync(this.errors).size - maxBytes);
    const length = readSync(this.errors, bytes, 0, maxBytes, start);
    const { says, frames } = crashIn(bytes.toString('utf8', 0, length));
    return new ProgramEnded(
      says === '' ? 'it ended, or closed its output' : says.slice(0, shownCharacters),
      framesWithin(this.folder, frames),
    );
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

/** Waits for a program: not at all at first, then longer and longer. */
class Patience {
  private readonly start = performance.now();
  private readonly seconds: number;

  constructor(seconds: number) {
    this.seconds = seconds;
  }

  pause(): void {
    const waited = performance.now() - this.start;
    if (waited > 1000 * this.seconds) {
      throw new TooSlow(
        `expected a line within ${this.seconds} s, but it printed none; does it flush its output?`,
      );
    }
    // Most answers take less time than to fall asleep and wake up.
    if (waited > 0.3) Atomics.wait(nothing, 0, 0, waited / 20);
  }
}

/** What a program printed besides its answer, short enough for a message. */
function shown(length: number): string {
  const text = bytes.toString('utf8', 0, length);
  return shortened(text.replace(/^\{".*\n/gm, '') || text);
}

export const shortened = (text: string): string =>
  text.trim().replaceAll('\n', ' ↵ ').slice(0, shownCharacters) || 'an empty line';
