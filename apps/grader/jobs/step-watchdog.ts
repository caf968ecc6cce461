// What a thread that is busy with a job still shares with the thread that gave it: whether the job is wanted, and whether the
// submission's steps end. Messages cannot do that, because a busy thread reads none.

import { readThreadUsage } from '../../../lib/grader/sandbox/stopwatch.ts';

const cancelledCell = 0;
/** Counts each beginning and each end of a step, so it is odd during one. */
const stepCell = 1;
/** The ID that the system has for the busy thread, or 0. */
const threadCell = 2;
const cellCount = 3;

/**
 * A step that the sandbox allows takes a few milliseconds without it. This is CPU time, which does not pass while a busy
 * machine makes the process wait.
 */
const maxCpuMsPerStep = 2000;

/** Ends a job that is no longer wanted. */
export class JobCancelledError extends Error {}

export class StepWatchdog {
  /** It can be sent to another thread. */
  readonly memory: SharedArrayBuffer;
  private readonly cells: Int32Array;
  private seen = { count: 0, atCpuMs: 0 };

  constructor(memory = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * cellCount)) {
    this.memory = memory;
    this.cells = new Int32Array(memory);
  }

  /** The thread that takes the job calls this first. */
  begin(): void {
    Atomics.store(this.cells, threadCell, readThreadUsage()?.id ?? 0);
  }

  /** The CPU time of that thread since it was started. Undefined before `begin`, or if the system does not tell. */
  threadCpuMs(): number | undefined {
    return readThreadUsage(Atomics.load(this.cells, threadCell))?.cpuMs;
  }

  cancel(): void {
    Atomics.store(this.cells, cancelledCell, 1);
  }

  readonly throwIfCancelled = (): void => {
    if (Atomics.load(this.cells, cancelledCell) === 1) throw new JobCancelledError();
  };

  /** Calls the code of a submission. Once the job is cancelled, each step fails, so even a long run or a diagnosis ends soon. */
  readonly runStep = <T>(step: () => T): T => {
    this.throwIfCancelled();
    Atomics.add(this.cells, stepCell, 1);
    try {
      return step();
    } finally {
      Atomics.add(this.cells, stepCell, 1);
    }
  };

  /** Whether one step has gone on for too long. Ask again and again, with the CPU time that the job has used. */
  isStuck(cpuMs: number): boolean {
    const count = Atomics.load(this.cells, stepCell);
    if (count !== this.seen.count) this.seen = { count, atCpuMs: cpuMs };
    return count % 2 === 1 && cpuMs - this.seen.atCpuMs > maxCpuMsPerStep;
  }
}
