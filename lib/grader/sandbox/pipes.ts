// What the judge needs of a running program. It never returns to its event loop, so it can't use Node's streams.

/** A command for the system's shell, and where it runs. */
export interface LaunchOptions {
  readonly command: string;
  readonly folder: string;
  /** Without it, the program gets our variables. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** What the command itself sets, so that a message can name them. */
  readonly limits?: SystemLimits;
}

export interface SystemLimits {
  readonly memoryMegabytes: number;
  readonly fileMegabytes: number;
}

/** The size limit of a program's answer, and of what is kept of its standard error. */
export const maxOutputBytes = 400_000;

/** Only `wait` blocks, so that a program that hangs can be stopped. */
export interface Pipes {
  /** The number of bytes that were written, or undefined if there is no room. */
  write(bytes: Buffer, start: number): number | undefined;
  /** The number of bytes that were read. Undefined if there are none yet, and 0 if there will be none. */
  read(bytes: Buffer, start: number): number | undefined;
  /** Sleeps for about this long, or until there is something to read. */
  wait(ms: number): void;
  /** The end of what it has printed to standard error. */
  errors(): string;
  /** Forgets that, if it has more than this many bytes. */
  dropErrorsOver(bytes: number): void;
  /** Ends the program, and what it has started. */
  stop(): void;
}
