// The thread that enforces the budgets of budget.ts. It gets a message for each program, and from
// then on measures that program in rounds. Before it kills anything, it writes the reason to the
// program's `budgetFile`, so that the grader can tell this from a kill by somebody else.

import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { parentPort } from 'node:worker_threads';
import type { SandboxKind, WatchedProgram } from './budget.ts';
import { budgetFilesIn, budgetVariable, formatBudgetLabel, megabyte } from './budget.ts';
import type { RunningSandbox } from './measure-usage.ts';
import {
  listSandboxes,
  measureFolders,
  measureMemory,
  measureNamelessFiles,
  readFreeBytes,
  sum,
} from './measure-usage.ts';

/** After a slow measurement, we pause this many times as long, to leave the CPU to the grading. */
const pauseFactor = 20;

const minPauseMs = 100;
const maxPauseMs = 300;

class ProgramWatcher {
  readonly program: WatchedProgram;
  /** The latest count of the program's folders, and how much of the disk was free before it. */
  private count = { addedBytes: 0, freeBytes: Infinity, validUntilMs: 0 };
  private hasExceededDisk = false;

  constructor(program: WatchedProgram) {
    this.program = program;
  }

  check(allSandboxes: readonly RunningSandbox[]): void {
    const { root, budgets } = this.program;
    const own: RunningSandbox[] = [];
    for (const kind of ['node', 'build'] as const) {
      const label = formatBudgetLabel(kind, root);
      for (const sandbox of allSandboxes.filter((each) => each.label === label)) {
        own.push(sandbox);
        // The program's other sandboxes go on, since they may belong to another milestone.
        const excess = this.findExcess(sandbox, kind);
        if (excess !== undefined) this.stop([sandbox], excess);
      }
    }

    this.hasExceededDisk ||= this.measureDisk(own) > budgets.diskMegabytes * megabyte;
    if (!this.hasExceededDisk) return;
    const amount = formatNumber(budgets.diskMegabytes);
    this.stop(own, `the program exceeded its disk budget of ${amount} MB`);
  }

  private findExcess(sandbox: RunningSandbox, kind: SandboxKind): string | undefined {
    const { memoryMegabytes, processes, threads } = this.program.budgets[kind];
    const subject = kind === 'node' ? 'a node of the program' : "the program's build";

    if (sandbox.processes.length > processes) {
      return `${subject} exceeded its budget of ${formatNumber(processes)} processes`;
    }
    if (sum(sandbox.processes.map((each) => each.threads)) > threads) {
      return `${subject} exceeded its budget of ${formatNumber(threads)} threads`;
    }
    if (measureMemory(sandbox) > memoryMegabytes * megabyte) {
      return `${subject} exceeded its memory budget of ${formatNumber(memoryMegabytes)} MB`;
    }
    return undefined;
  }

  /** Returns the bytes that the program has added to the disk. */
  private measureDisk(sandboxes: readonly RunningSandbox[]): number {
    const { root, writableFolders, initialBytes, budgets } = this.program;
    const budgetBytes = budgets.diskMegabytes * megabyte;

    // Counting many files is slow. We count early only if the disk has lost enough space to matter.
    const freeBytes = readFreeBytes(root);
    const mayBeOver = this.count.addedBytes + (this.count.freeBytes - freeBytes) > budgetBytes;
    const startMs = performance.now();
    if (mayBeOver || startMs >= this.count.validUntilMs) {
      const addedBytes = measureFolders(writableFolders, initialBytes + budgetBytes) - initialBytes;
      const validUntilMs = startMs + pauseFactor * (performance.now() - startMs);
      this.count = { addedBytes, freeBytes, validUntilMs };
    }

    const processes = sandboxes.flatMap((sandbox) => sandbox.processes);
    return this.count.addedBytes + measureNamelessFiles(processes);
  }

  private stop(sandboxes: readonly RunningSandbox[], reason: string): void {
    const { budgetFile, stopFile } = budgetFilesIn(this.program.root);
    try {
      // With the renaming, no reader sees half a sentence.
      writeFileSync(`${budgetFile}.new`, reason);
      renameSync(`${budgetFile}.new`, budgetFile);
      if (this.hasExceededDisk) writeFileSync(stopFile, '');
    } catch {
      // The folder is being removed, or the disk is full. The program must end in either case.
    }

    // Once a sandbox's first process ends, the system kills the rest, even those that we missed.
    for (const { pid } of sandboxes.flatMap(({ processes }) => processes)) kill(pid);
  }
}

const formatNumber = (number: number) => number.toLocaleString('en');

function kill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // The process has already ended.
  }
}

let watchers: ProgramWatcher[] = [];

function runRound(): void {
  watchers = watchers.filter(({ program }) => existsSync(program.root));
  if (watchers.length === 0) return;

  const startMs = performance.now();
  const sandboxes = listSandboxes(budgetVariable);
  for (const watcher of watchers) watcher.check(sandboxes);

  const pauseMs = pauseFactor * (performance.now() - startMs);
  setTimeout(runRound, Math.min(Math.max(pauseMs, minPauseMs), maxPauseMs));
}

parentPort?.on('message', (program: WatchedProgram) => {
  const isIdle = watchers.length === 0;
  watchers.push(new ProgramWatcher(program));
  if (isIdle) runRound();
});
