// Runs one node of the program under test as a process, and exchanges lines of text with it.
// Neither the process nor anything that it starts may outlive the stress run, even if we are
// killed.

import type {
  ChildProcess,
  ChildProcessWithoutNullStreams,
  SpawnOptions,
} from 'node:child_process';
import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';

export interface NodeProcessListener {
  /** Gets each line of standard output. */
  printed(line: string): void;
  /** Gets each line of standard error. */
  logged(line: string): void;
  /**
   * The process has ended by itself, or can't be read any more. `says` continues a sentence that
   * begins with the node's name, such as "exited with code 1".
   */
  failed(says: string): void;
}

const maxLineLength = 16_000_000;
const maxLogLineLength = 500;
/** A program that has this much input waiting gets no more. */
const maxBacklogBytes = 4_000_000;
/** After a process has ended, its last output may still be in the pipe. */
const lateOutputMs = 200;

export class NodeProcess {
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly guard: ChildProcess;
  private isKilled = false;

  /** Runs a shell command. */
  constructor(
    command: string,
    options: Pick<SpawnOptions, 'env' | 'cwd'>,
    listener: NodeProcessListener,
  ) {
    // The node gets its own process group, so that a signal reaches everything that it starts.
    this.child = spawn('sh', ['-c', command], { detached: true, ...options });
    // The guard kills that group when its input ends, which happens however we exit. It is outside
    // the group, so that it also works while the node is paused.
    this.guard = spawn('sh', ['-c', `read -r line; kill -9 -${this.child.pid}`], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });

    const failed = (says: string) => {
      if (!this.isKilled) listener.failed(says);
    };
    this.child.stdin.on('error', () => undefined);
    for (const process of [this.child, this.guard]) {
      process.on('error', ({ message }) => failed(`could not be started: ${message}`));
    }
    this.child.on('exit', (code, signal) => {
      const says = signal ? `was terminated by ${signal}` : `exited with code ${code}`;
      if (!this.isKilled) setTimeout(() => failed(says), lateOutputMs);
    });

    forEachLine(this.child.stdout, maxLineLength, (line, isComplete) => {
      if (!isComplete) failed(`printed a line of more than ${maxLineLength / 1e6} MB`);
      else if (!this.isKilled) listener.printed(line);
    });
    forEachLine(this.child.stderr, maxLogLineLength, (line) => {
      if (!this.isKilled) listener.logged(line);
    });
  }

  get isBackedUp(): boolean {
    return this.child.stdin.writableLength > maxBacklogBytes;
  }

  write(line: string): void {
    this.child.stdin.write(`${line}\n`);
  }

  signal(signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): void {
    try {
      if (this.child.pid !== undefined) process.kill(-this.child.pid, signal);
    } catch {
      // The whole group has ended already.
    }
  }

  /** Resolves when the process is gone. */
  async kill(): Promise<void> {
    const { child } = this;
    const isRunning = child.pid !== undefined && child.exitCode === null && !child.signalCode;
    this.isKilled = true;
    this.signal('SIGKILL');
    this.guard.kill('SIGKILL');
    for (const pipe of [child.stdin, child.stdout, child.stderr]) pipe.destroy();
    if (isRunning) await new Promise((resolve) => child.once('exit', resolve));
  }
}

/** Calls `onLine` for each line. A line that is too long is cut off, and its rest is skipped. */
function forEachLine(
  stream: Readable,
  maxLength: number,
  onLine: (line: string, isComplete: boolean) => void,
): void {
  let line = '';
  let isSkipping = false;

  stream.setEncoding('utf8').on('data', (text: string) => {
    const pieces = text.split('\n');
    for (const [position, piece] of pieces.entries()) {
      if (!isSkipping) line += piece;
      if (!isSkipping && line.length > maxLength) {
        onLine(line.slice(0, maxLength), false);
        isSkipping = true;
      }

      const endsLine = position < pieces.length - 1;
      if (!endsLine) continue;
      if (!isSkipping) onLine(line, true);
      line = '';
      isSkipping = false;
    }
  });

  stream.on('end', () => {
    if (line !== '' && !isSkipping) onLine(line, true);
  });
}
