// The process of one run of a lab (a student's Go code) in virtual time. It works in a temporary
// folder, and leaves nothing behind. We poll its use of CPU and memory, and stop it if it spins,
// grows too large, or does nothing at all.

import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { Readable } from 'node:stream';
import { BoundedOutput } from './bounded-output.ts';
import { createGuardedFolder } from './guarded-folder.ts';
import { maxStacksLength } from './traceback.ts';
import { readProcessUsage } from './usage.ts';
import type { WatchdogAlarm } from './watchdog.ts';
import { LabWatchdog } from './watchdog.ts';

export interface LabLaunchOptions {
  /** An absolute path, because the program runs in a temporary folder. */
  readonly program: string;
  readonly args?: readonly string[];
  /** The whole environment of the program, with the seed. */
  readonly env: Readonly<Record<string, string | undefined>>;
}

/**
 * Poll often, because a loop can allocate about 1 GB in a second. Without /proc, each poll starts a
 * process.
 */
const pollMs = process.platform === 'linux' ? 20 : 100;
/**
 * How long to wait after SIGQUIT. Go prints its stacks far sooner, unless it ignores the signal.
 */
const quitTimeoutMs = 10_000;
/**
 * A program that uses no CPU and writes nothing waits for something real, such as a socket, and
 * then its clock stands still. We count polls, so a sleeping machine doesn't end the run.
 */
const maxIdlePolls = 60_000 / pollMs;

export class LabProcess {
  readonly output = new BoundedOutput();
  /** The program writes its events to file descriptor 3, one on each line. */
  readonly events: Readable;
  /** Resolves when the process has ended and its pipes are closed. */
  readonly closed: Promise<unknown>;
  /** Why the watchdog has stopped it. */
  alarm: WatchdogAlarm | undefined;
  /** How it has ended, in words that follow its name. */
  exitReason = 'has ended';
  private readonly child: ChildProcess;
  private readonly folder = createGuardedFolder('raft-run-');
  private readonly watchdog = new LabWatchdog();
  private readonly pollTimer: NodeJS.Timeout;
  /**
   * The CPU time and the virtual time at the last poll, and for how many polls they have stood
   * still.
   */
  private idle = { cpuMs: 0, ms: 0, polls: 0 };
  /** Set once we have sent SIGQUIT: the polls since then, and the length of the output before. */
  private quit: { readonly polls: number; readonly outputLength: number } | undefined;
  private hasEnded = false;

  /** `now` gives the virtual time of the latest event. */
  constructor({ program, args = [], env }: LabLaunchOptions, now: () => number) {
    const { path } = this.folder;
    // In a group of its own, it doesn't get Ctrl-C, which would look like a crash.
    const child = spawn(program, args, {
      cwd: path,
      env: { ...env, TMPDIR: path, GOTRACEBACK: 'single' },
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    });
    this.child = child;
    if (child.pid !== undefined) this.folder.guardGroup(child.pid);

    const events = child.stdio[3];
    this.events = events instanceof Readable ? events : Readable.from([]);
    for (const pipe of [child.stdout, child.stderr]) {
      pipe?.setEncoding('utf8').on('data', (text: string) => this.output.add(text));
    }

    this.closed = new Promise((resolve) => child.once('close', resolve));
    child.on('error', ({ message }) => {
      this.exitReason = `could not be started: ${message}`;
    });
    child.on('exit', (code, signal) => {
      // When `poll` kills an idle program, it sets a more telling reason, which must stay.
      const wasKilledForIdling = this.idle.polls > maxIdlePolls;
      if (!wasKilledForIdling) {
        this.exitReason = signal
          ? `was terminated by ${signal}`
          : `exited on its own with code ${code}`;
      }
      // What it has started would keep the pipes open.
      this.kill();
      this.hasEnded = true;
    });
    this.pollTimer = setInterval(() => this.poll(now()), pollMs);
  }

  /** Null if the process has not started, is still running, or was ended by a signal. */
  get exitCode(): number | null {
    return this.child.pid === undefined ? null : this.child.exitCode;
  }

  kill(): void {
    try {
      if (this.child.pid !== undefined && !this.hasEnded) process.kill(-this.child.pid, 'SIGKILL');
    } catch {
      // The whole group has ended already.
    }
  }

  /** Resolves when the process and its folder are gone. */
  async remove(): Promise<void> {
    clearInterval(this.pollTimer);
    this.kill();
    this.events.destroy();
    await this.closed;
    this.folder.remove();
  }

  private poll(ms: number): void {
    const { pid } = this.child;
    const usage = pid === undefined || this.hasEnded ? undefined : readProcessUsage(pid);
    if (!usage) return;

    if (this.quit) {
      // Go is printing its stacks. Kill it once we have more than we would parse, or time is up.
      this.quit = { ...this.quit, polls: this.quit.polls + 1 };
      const hasPrintedEnough =
        this.output.length - this.quit.outputLength > maxStacksLength + 10_000;
      if (hasPrintedEnough || this.quit.polls > quitTimeoutMs / pollMs) this.kill();
      return;
    }

    const isIdle = usage.cpuMs === this.idle.cpuMs && ms === this.idle.ms;
    this.idle = { cpuMs: usage.cpuMs, ms, polls: isIdle ? this.idle.polls + 1 : 0 };
    if (this.idle.polls > maxIdlePolls) {
      this.exitReason =
        'was stopped after doing nothing for a minute. It might have been waiting for something outside virtual time, such as a socket';
      this.kill();
    }

    this.alarm = this.watchdog.see(usage, ms);
    if (!this.alarm) return;
    this.quit = { polls: 0, outputLength: this.output.length };
    // Go answers this with the stacks, and ends.
    this.child.kill('SIGQUIT');
  }
}
