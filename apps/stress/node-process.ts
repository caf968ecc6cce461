// One process of the program under test: its lines in and out, and its end, with everything that it has started.

import type {
  ChildProcess,
  ChildProcessWithoutNullStreams,
  SpawnOptions,
} from 'node:child_process';
import { spawn } from 'node:child_process';
import type { Readable } from 'node:stream';

export interface NodeProcessListener {
  printed(line: string): void;
  logged(line: string): void;
  /** It has ended by itself, or cannot be read any more. The words follow the name of the node. */
  failed(says: string): void;
}

const maxLineLength = 16_000_000;
const maxLogLineLength = 500;
/** A program that has this much input waiting gets no more. */
const maxBacklogBytes = 4_000_000;
/** After its end, its last words may still be in the pipe. */
const lastWordsMs = 200;

export class NodeProcess {
  private readonly child: ChildProcessWithoutNullStreams;
  private readonly guard: ChildProcess;
  private isKilled = false;

  /** Runs a shell command. */
  constructor(
    command: string,
    place: Pick<SpawnOptions, 'env' | 'cwd'>,
    listener: NodeProcessListener,
  ) {
    // A group of its own, so that a signal reaches all that it starts.
    this.child = spawn('sh', ['-c', command], { detached: true, ...place });
    // Its input ends when we do, however that happens. It is outside the group, so that it also works while the node is paused.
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
      const says = signal ? `was ended by ${signal}` : `ended with exit code ${code}`;
      if (!this.isKilled) setTimeout(() => failed(says), lastWordsMs);
    });
    eachLine(this.child.stdout, maxLineLength, (line, isWhole) => {
      if (!isWhole) failed(`printed a line of more than ${maxLineLength / 1e6} MB`);
      else if (!this.isKilled) listener.printed(line);
    });
    eachLine(this.child.stderr, maxLogLineLength, (line) => {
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

/** Of a line that is too long, `see` gets only the beginning. */
function eachLine(
  stream: Readable,
  maxLength: number,
  see: (line: string, isWhole: boolean) => void,
): void {
  let start = '';
  let isCut = false;
  stream.setEncoding('utf8').on('data', (text: string) => {
    const pieces = text.split('\n');
    for (const [place, piece] of pieces.entries()) {
      const isEnded = place < pieces.length - 1;
      if (!isCut) start += piece;
      if (!isCut && start.length > maxLength) {
        see(start.slice(0, maxLength), false);
        isCut = true;
      } else if (!isCut && isEnded) see(start, true);
      if (isEnded) [start, isCut] = ['', false];
    }
  });
  stream.on('end', () => {
    if (start !== '' && !isCut) see(start, true);
  });
}
