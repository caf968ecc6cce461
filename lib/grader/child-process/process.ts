// Runs a student's program as a process, and exchanges lines with it: one line of request, and one
// line of answer (docs/protocol.md). The calls block, because the grader cannot go on without the
// answer. Each way in which the exchange can fail has an error class, with a message for the
// student.

import { ThrownError } from '../../student-code/errors.ts';
import { NamedPipes } from './named-pipes.ts';
import { selectFramesInFolder } from '../../student-code/own-frames.ts';
import type { LaunchOptions, Pipes, SystemLimits } from './pipes.ts';
import { maxOutputBytes } from './pipes.ts';
import { parseCrash } from '../../student-code/stack-locations.ts';
import { RelayedPipes } from './relayed-pipes.ts';
import { describeSignal, killSignals } from './signals.ts';
import { restartLoopMarker } from './start-over.ts';

/** Starts a program in the fastest way that this system has. */
export const spawnWithPipes = (launch: LaunchOptions): Pipes =>
  process.platform === 'win32' ? new RelayedPipes(launch) : new NamedPipes(launch);

/** A message quotes at most this many characters of a program's output. */
const shownCharacters = 200;

/**
 * What a program may print to standard error for one request. Standard error is a file, and this is
 * below a confined program's limit on files, at which it could no longer say why it fails.
 */
const maxErrorMegabytes = 20;

const newline = 10;
const carriageReturn = 13;
/** All processes share this buffer, which is safe because reading an answer is synchronous. */
const readBuffer = Buffer.allocUnsafe(maxOutputBytes);

/** The program did something other than answer with one line. */
export class ProtocolViolation extends Error {}

/** The program printed something other than an answer, usually debug output. */
export class StrayOutput extends ProtocolViolation {
  constructor(message: string) {
    super(
      `standard output is only for answers, so print debug output to standard error; ${message}`,
    );
  }
}

/** The program printed more than an answer may have. */
export class AnswerTooLong extends ProtocolViolation {}

/** The program took too long by the clock, which also depends on the machine. */
export class TooSlow extends ProtocolViolation {}

/** The program ended, or closed its output, before it answered. */
export class ProgramEnded extends ThrownError {}

/** The program ended, and its standard error says why. */
export class ProgramCrashed extends ProgramEnded {}

/** The program was killed, which may be no fault of its own. */
export class ProgramKilled extends ProgramEnded {}

export class ProgramProcess {
  private readonly pipes: Pipes;
  private readonly launch: LaunchOptions;
  /**
   * Whether the command is a restart loop (start-over.ts). When the program crashes, such a loop
   * prints a marker, and waits for `startOver`.
   */
  private readonly isRestartLoop: boolean;
  private hasReadRestartMarker = false;
  private hasAnswered = false;
  /** Whether the program has had a request since it was last started. */
  private wasAsked = false;

  constructor(launch: LaunchOptions, connect = spawnWithPipes, isRestartLoop = false) {
    this.isRestartLoop = isRestartLoop;
    this.launch = launch;
    this.pipes = connect(launch);
  }

  /**
   * Writes a line, and returns the program's answer, without its line ending. Throws
   * ProtocolViolation or ProgramEnded.
   */
  ask(line: string, seconds: number): string {
    this.wasAsked = true;
    const backoff = new Backoff(seconds, this.pipes);
    // Standard error may be a file, and a program that logs each step must not hit its size limit.
    this.pipes.dropErrorsOver(maxOutputBytes);

    // No output yet (undefined) is normal, and an ended output (0) is reported by `read` below.
    const earlyBytes = this.readSome(0);
    if (earlyBytes) {
      throw new StrayOutput(
        `the program printed this before it got a request: ${formatStrayOutput(earlyBytes)}`,
      );
    }

    this.write(Buffer.from(`${line}\n`), backoff);
    const length = this.read(backoff);
    this.throwIfErrorsFlood();

    const hasSeveralLines = readBuffer.indexOf(newline) < length - 1;
    if (hasSeveralLines) {
      // The last line counts whether or not it has ended.
      const lines =
        readBuffer.subarray(0, length - 1).filter((byte) => byte === newline).length + 1;
      throw new StrayOutput(
        `expected one line, but the program printed ${lines}: ${formatStrayOutput(length)}`,
      );
    }

    this.hasAnswered = true;
    const lineEndingBytes = readBuffer[length - 2] === carriageReturn ? 2 : 1;
    return readBuffer.toString('utf8', 0, length - lineEndingBytes);
  }

  /** Returns what the program has printed to standard error since the last call. */
  takeStderr(): string {
    const errors = this.pipes.errors();
    this.pipes.dropErrorsOver(0);
    return errors;
  }

  /** Has the restart loop run a crashed program again. Returns false if a new process is needed. */
  startOver(): boolean {
    if (!this.hasReadRestartMarker) return false;
    this.hasReadRestartMarker = false;
    this.wasAsked = false;
    this.pipes.dropErrorsOver(0);

    // The loop waits for the marker on a line of its own, and the input may end in half a request.
    const written = this.pipes.write(Buffer.from(`\n${restartLoopMarker}\n`), 0);
    const isPipeFull = written === undefined;
    return !isPipeFull;
  }

  /** Whether `restart` can be called. */
  get isInterruptible(): boolean {
    return this.launch.readsInterrupts === true;
  }

  /**
   * Has the restart loop end the program, and run it again as a new process. Returns false if the
   * loop doesn't do that within this time.
   */
  restart(seconds: number): boolean {
    this.hasAnswered = false;
    // After a crash, the loop has just started a new process.
    if (!this.wasAsked) return true;

    this.pipes.interrupt?.();

    // Skip whatever the program has printed since its last answer, up to the loop's marker.
    const backoff = new Backoff(seconds, this.pipes);
    while (this.readSome(0) !== 0 && !backoff.isOver()) backoff.pause();

    return this.startOver();
  }

  /** Ends the program, and everything that it has started. */
  stop(): void {
    this.pipes.stop();
  }

  private write(line: Buffer, backoff: Backoff): void {
    let written = 0;
    while (written < line.length) {
      const count = this.pipes.write(line, written);
      if (count === undefined) this.pause(backoff, 0);
      else written += count;
    }
  }

  /**
   * Reads into the buffer at `start`. Returns the number of bytes, undefined if there are none yet,
   * or 0 if the output has ended. A restart loop's marker counts as the end of the output.
   */
  private readSome(start: number): number | undefined {
    if (this.hasReadRestartMarker) return 0;
    const count = this.pipes.read(readBuffer, start);
    if (!count || !this.isRestartLoop) return count;

    // The loop waits after it prints the marker, so the marker can only be the last byte.
    this.hasReadRestartMarker = readBuffer[start + count - 1] === restartLoopMarker.charCodeAt(0);
    return this.hasReadRestartMarker ? count - 1 : count;
  }

  /**
   * Reads until a line has ended. Returns the number of bytes, including any that came after that
   * line, such as a prompt for the next request.
   */
  private read(backoff: Backoff): number {
    let length = 0;
    while (length === 0 || !readBuffer.subarray(0, length).includes(newline)) {
      if (length === maxOutputBytes) {
        throw new AnswerTooLong(`the program printed more than ${maxOutputBytes} bytes`);
      }

      const count = this.readSome(length);
      if (count === 0) {
        this.throwIfErrorsFlood();
        throw this.explainEnd();
      }
      if (count === undefined) this.pause(backoff, length);
      else length += count;
    }
    return length;
  }

  /** Waits a little for the program, which has printed `length` bytes of its answer so far. */
  private pause(backoff: Backoff, length: number): void {
    if (backoff.isOver()) {
      throw new TooSlow(
        `the program did not print a line within ${backoff.seconds} s; ${this.describeSilence(length)}`,
      );
    }

    const hasSlept = backoff.pause();
    if (hasSlept) this.throwIfErrorsFlood();
  }

  /** Names the likely reasons why no answer has come. */
  private describeSilence(length: number): string {
    if (length > 0) {
      const output = truncateOutput(readBuffer.toString('utf8', 0, length));
      return `it printed \`${output}\` without a newline. Does it end each answer with one, and flush it?`;
    }
    if (this.hasAnswered) {
      return 'it answered earlier requests, so does this step sleep, loop forever, or not flush its output?';
    }
    return 'does it flush its output? If so, does it sleep, loop forever, or wait for the end of its input, as `readlines()` does?';
  }

  private throwIfErrorsFlood(): void {
    const errorBytes = this.pipes.countErrorBytes?.() ?? 0;
    if (errorBytes <= maxErrorMegabytes * 1_000_000) return;

    throw new ProtocolViolation(
      `the program printed more than ${maxErrorMegabytes} MB to standard error for one request; does it print in an endless loop?`,
    );
  }

  /** Why the program has ended, according to its signal and its standard error. */
  private explainEnd(): ProgramEnded {
    // A restart loop that has printed its marker is still running.
    const signal = this.hasReadRestartMarker ? undefined : this.pipes.waitForSignal?.();
    if (signal !== undefined && killSignals.includes(signal)) {
      return new ProgramKilled(`the program ${describeSignal(signal)}`, []);
    }

    // A program that aborts has usually said why. After any other signal, the last line of standard
    // error is just what the program happened to log.
    const { says, frames } = parseCrash(this.pipes.errors().replaceAll('\r\n', '\n'));
    const hasSaidWhy = says !== '' && (signal === 'SIGABRT' || signal === 'SIGINT');
    if (signal !== undefined && !hasSaidWhy) {
      return new ProgramEnded(`the program ${describeSignal(signal)}`, []);
    }

    if (says === '') {
      return new ProgramEnded(
        'the program exited or closed its standard output; it must keep answering requests until its input is closed',
        [],
      );
    }

    const { folder, limits } = this.launch;
    const message = says.slice(0, shownCharacters) + describeLimitHit(says, limits);
    return new ProgramCrashed(message, selectFramesInFolder(folder, frames));
  }
}

/** Whether standard error reports a lack of memory, as Python, Go, or the system words it. */
export const isOutOfMemory = (errors: string): boolean =>
  /MemoryError|out of memory|cannot allocate memory/i.test(errors);

/**
 * If standard error shows that the program hit one of these limits, returns a suffix for the
 * message that names the limit. Otherwise, returns an empty string.
 */
export function describeLimitHit(errors: string, limits: SystemLimits | undefined): string {
  if (!limits) return '';
  if (isOutOfMemory(errors)) {
    return ` (the memory limit is ${limits.memoryMegabytes} MB per process)`;
  }
  return /file too large/i.test(errors)
    ? ` (the size limit is ${limits.fileMegabytes} MB per file)`
    : '';
}

/** Paces the polling for one answer, with ever longer sleeps. */
class Backoff {
  private readonly start = performance.now();
  readonly seconds: number;
  private readonly pipes: Pipes;

  constructor(seconds: number, pipes: Pipes) {
    this.pipes = pipes;
    this.seconds = seconds;
  }

  isOver(): boolean {
    return performance.now() - this.start > 1000 * this.seconds;
  }

  /** Returns whether it has slept. */
  pause(): boolean {
    // Most answers come faster than a thread can fall asleep and wake up, so we spin for 0.3 ms.
    // After that, each sleep is 5% of the time waited so far.
    const waitedMs = performance.now() - this.start;
    if (waitedMs <= 0.3) return false;

    this.pipes.wait(waitedMs / 20);
    return true;
  }
}

/**
 * Quotes the first `length` bytes of the buffer, without the lines that look like JSON answers,
 * unless nothing else is there.
 */
function formatStrayOutput(length: number): string {
  const text = readBuffer.toString('utf8', 0, length);
  return truncateOutput(text.replace(/^\{".*\r?\n/gm, '') || text);
}

export const truncateOutput = (text: string): string =>
  text.trim().replace(/\r?\n/g, ' ↵ ').slice(0, shownCharacters) || 'an empty line';
