// The process of one run in virtual time: it works in a folder of its own, is stopped if it spins or grows, and leaves nothing behind.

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

/** A loop can allocate about 1 GB in a second. Without /proc, each look starts a process. */
const lookMs = process.platform === 'linux' ? 20 : 100;
/** Go needs far less to print the stacks, unless it ignores the signal. */
const quitMs = 10_000;
/**
 * A program that uses no CPU and writes nothing waits for something real, such as a socket, and
 * then its clock stands still. Only looks count, so a machine that sleeps doesn't end the run.
 */
const maxIdleLooks = 60_000 / lookMs;

export class LabProcess {
  readonly output = new BoundedOutput();
  /** File descriptor 3. */
  readonly events: Readable;
  /** The process has ended, and all of its pipes. */
  readonly closed: Promise<unknown>;
  /** Why the watchdog has stopped it. */
  alarm: WatchdogAlarm | undefined;
  /** How it has ended, in words that follow its name. */
  exitReason = 'has ended';
  private readonly child: ChildProcess;
  private readonly folder = createGuardedFolder('raft-run-');
  private readonly watchdog = new LabWatchdog();
  private readonly looks: NodeJS.Timeout;
  private idle = { cpuMs: 0, ms: 0, looks: 0 };
  private quit: { readonly looks: number; readonly outputLength: number } | undefined;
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
    child.on('error', ({ message }) => (this.exitReason = `could not be started: ${message}`));
    child.on('exit', (code, signal) => {
      if (this.idle.looks <= maxIdleLooks) {
        this.exitReason = signal
          ? `was ended by ${signal}`
          : `has ended by itself, with exit code ${code}`;
      }
      // What it has started would keep the pipes open.
      this.kill();
      this.hasEnded = true;
    });
    this.looks = setInterval(() => this.look(now()), lookMs);
  }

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
    clearInterval(this.looks);
    this.kill();
    this.events.destroy();
    await this.closed;
    this.folder.remove();
  }

  private look(ms: number): void {
    const { pid } = this.child;
    const usage = pid === undefined || this.hasEnded ? undefined : readProcessUsage(pid);
    if (!usage) return;
    if (this.quit) {
      this.quit = { ...this.quit, looks: this.quit.looks + 1 };
      const hasSaidEnough = this.output.length - this.quit.outputLength > maxStacksLength + 10_000;
      if (hasSaidEnough || this.quit.looks > quitMs / lookMs) this.kill();
      return;
    }
    const isIdle = usage.cpuMs === this.idle.cpuMs && ms === this.idle.ms;
    this.idle = { cpuMs: usage.cpuMs, ms, looks: isIdle ? this.idle.looks + 1 : 0 };
    if (this.idle.looks > maxIdleLooks) {
      this.exitReason =
        'was stopped after a minute in which it did nothing. It may wait for something outside of virtual time, such as a socket';
      this.kill();
    }
    this.alarm = this.watchdog.see(usage, ms);
    if (!this.alarm) return;
    this.quit = { looks: 0, outputLength: this.output.length };
    // Go answers this with the stacks, and ends.
    this.child.kill('SIGQUIT');
  }
}
