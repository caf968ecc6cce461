// The interface through which the grader talks to a student's program that runs as a process. The
// grader waits for each answer without returning to its event loop, so it can't use the streams of
// Node.js. named-pipes.ts implements this interface for POSIX, and relayed-pipes.ts for Windows.

/** A command for the system's shell, and where it runs. */
export interface LaunchOptions {
  readonly command: string;
  readonly folder: string;
  /** The environment variables. By default, the program inherits the grader's. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /**
   * The limits that the command itself sets. They are given here so that messages can name them.
   */
  readonly limits?: SystemLimits;
  /** Whether the command gets the pipe for `interrupt`, as its descriptor 4. */
  readonly readsInterrupts?: boolean | undefined;
}

export interface SystemLimits {
  readonly memoryMegabytes: number;
  readonly fileMegabytes: number;
}

/** The size limit of a program's answer, and of what is kept of its standard error. */
export const maxOutputBytes = 400_000;

/** Only the waits block, and not for long, so that a program that hangs can be stopped. */
export interface Pipes {
  /** Writes from offset `start`. Returns the number of bytes, or undefined if the pipe is full. */
  write(bytes: Buffer, start: number): number | undefined;
  /**
   * Reads into `bytes` at offset `start`. Returns the number of bytes: undefined if there are none
   * yet, and 0 if the output has ended.
   */
  read(bytes: Buffer, start: number): number | undefined;
  /** Sleeps for about this long, or until there is something to read. */
  wait(ms: number): void;
  /** Returns the end of what the program has printed to standard error. */
  errors(): string;
  /** Discards the stored standard error if it has more than this many bytes. */
  dropErrorsOver(bytes: number): void;
  /** The size of the stored standard error. Pipes that keep only its end don't have this. */
  countErrorBytes?(): number;
  /** Once the output has ended, returns the signal that ended the program, if that is known. */
  waitForSignal?(): string | undefined;
  /** Asks a restart loop that `readsInterrupts` to end its program. Windows has no such loop. */
  interrupt?(): void;
  /** Ends the program, and every process that it has started. */
  stop(): void;
}
