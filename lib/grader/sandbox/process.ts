// Runs a program, writes lines to it, and waits for the line after each of them. The judge cannot go on without the answer.

import { ThrownError } from './errors.ts';
import { NamedPipes } from './named-pipes.ts';
import { selectFramesInFolder } from './own-frames.ts';
import type { LaunchOptions, Pipes, SystemLimits } from './pipes.ts';
import { maxOutputBytes } from './pipes.ts';
import { parseCrash } from './stack-locations.ts';
import { RelayedPipes } from './relayed-pipes.ts';
import { restartLoopMarker } from './start-over.ts';

/** Starts a program in the fastest way that this system has. */
export const spawnWithPipes = (launch: LaunchOptions): Pipes =>
  process.platform === 'win32' ? new RelayedPipes(launch) : new NamedPipes(launch);

/** Of what a program printed, a message shows this many characters. */
const shownCharacters = 200;

const newline = 10;
const carriageReturn = 13;
const bytes = Buffer.allocUnsafe(maxOutputBytes);

/** The program did something other than answer with one line. */
export class ProtocolViolation extends Error {}

/** The program printed something other than an answer, usually debug output. */
export class StrayOutput extends ProtocolViolation {
  constructor(message: string) {
    super(`standard output is only for answers, so debug on standard error; ${message}`);
  }
}

/** The program printed more than an answer may have. */
export class AnswerTooLong extends ProtocolViolation {}

/** The program took too long by the clock, which also depends on the machine. */
export class TooSlow extends ProtocolViolation {}

/** The program ended, or closed its output, before it answered. */
export class ProgramEnded extends ThrownError {}

export class ProgramProcess {
  private readonly pipes: Pipes;
  private readonly launch: LaunchOptions;
  /** Whether its command is one of start-over.ts. */
  private readonly isLoop: boolean;
  private isAtMark = false;

  constructor(launch: LaunchOptions, start = spawnWithPipes, isLoop = false) {
    this.isLoop = isLoop;
    this.launch = launch;
    this.pipes = start(launch);
  }

  /** Writes a line, and returns the line that the program answers. Throws ProtocolViolation or ProgramEnded. */
  ask(line: string, seconds: number): string {
    const patience = new Patience(seconds, this.pipes);
    // A program that prints at each step must not reach a limit on files.
    this.pipes.dropErrorsOver(maxOutputBytes);
    const early = this.readSome(0);
    if (early) throw new StrayOutput(`it printed this before it was asked: ${shown(early)}`);
    this.write(Buffer.from(`${line}\n`), patience);
    const length = this.read(patience);
    if (bytes.indexOf(newline) < length - 1) {
      const lines = bytes.subarray(0, length).filter((byte) => byte === newline).length;
      throw new StrayOutput(`expected one line, but it printed ${lines}: ${shown(length)}`);
    }
    return bytes.toString('utf8', 0, length - (bytes[length - 2] === carriageReturn ? 2 : 1));
  }

  /** What it has printed to standard error since the last call. */
  takeStderr(): string {
    const errors = this.pipes.errors();
    this.pipes.dropErrorsOver(0);
    return errors;
  }

  /** Starts a program over that has ended. False if that takes a new process. */
  startOver(): boolean {
    if (!this.isAtMark) return false;
    this.isAtMark = false;
    this.pipes.dropErrorsOver(0);
    return this.pipes.write(Buffer.from(`\n${restartLoopMarker}\n`), 0) !== undefined;
  }

  /** Ends the program, and everything that it has started. */
  stop(): void {
    this.pipes.stop();
  }

  private write(line: Buffer, patience: Patience): void {
    let written = 0;
    while (written < line.length) {
      const count = this.pipes.write(line, written);
      if (count === undefined) patience.pause();
      else written += count;
    }
  }

  /** Like `Pipes.read`, but the mark of a loop counts as the end of the output. */
  private readSome(start: number): number | undefined {
    if (this.isAtMark) return 0;
    const count = this.pipes.read(bytes, start);
    if (!count || !this.isLoop) return count;
    this.isAtMark = bytes[start + count - 1] === restartLoopMarker.charCodeAt(0);
    return this.isAtMark ? count - 1 : count;
  }

  /** Reads up to the end of a line. Returns the number of bytes. */
  private read(patience: Patience): number {
    let length = 0;
    while (length === 0 || bytes[length - 1] !== newline) {
      if (length === maxOutputBytes) {
        throw new AnswerTooLong(`it printed more than ${maxOutputBytes} bytes`);
      }
      const count = this.readSome(length);
      if (count) length += count;
      else if (count === 0) throw this.ended();
      else patience.pause();
    }
    return length;
  }

  /** Why the program has ended, according to its standard error. */
  private ended(): ProgramEnded {
    const { says, frames } = parseCrash(this.pipes.errors().replaceAll('\r\n', '\n'));
    const { folder, limits } = this.launch;
    return new ProgramEnded(
      says === ''
        ? 'it ended, or closed its output'
        : says.slice(0, shownCharacters) + describeLimitHit(says, limits),
      selectFramesInFolder(folder, frames),
    );
  }
}

/** Whether a program's standard error says that it ran out of memory, in the words of Python, Go, or the system. */
export const isOutOfMemory = (errors: string): boolean =>
  /MemoryError|out of memory|cannot allocate memory/i.test(errors);

/** The end of a message, if the errors of a program show that the system has stopped it at one of these limits. */
export function describeLimitHit(errors: string, limits: SystemLimits | undefined): string {
  if (!limits) return '';
  if (isOutOfMemory(errors)) return ` (a process may use ${limits.memoryMegabytes} MB)`;
  return /file too large/i.test(errors) ? ` (a file may have ${limits.fileMegabytes} MB)` : '';
}

/** Waits for a program: not at all at first, then longer and longer. */
class Patience {
  private readonly start = performance.now();
  private readonly seconds: number;
  private readonly pipes: Pipes;

  constructor(seconds: number, pipes: Pipes) {
    this.pipes = pipes;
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
    if (waited > 0.3) this.pipes.wait(waited / 20);
  }
}

/** What a program printed besides its answer, short enough for a message. */
function shown(length: number): string {
  const text = bytes.toString('utf8', 0, length);
  return truncateOutput(text.replace(/^\{".*\r?\n/gm, '') || text);
}

export const truncateOutput = (text: string): string =>
  text.trim().replace(/\r?\n/g, ' ↵ ').slice(0, shownCharacters) || 'an empty line';
