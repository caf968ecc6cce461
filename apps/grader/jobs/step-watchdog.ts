// A thread that is busy with a grading job reads no messages, so it shares a little memory with the
// thread that manages it. Through that memory, the manager can cancel the job, and can notice that
// a step of the student's node does not end. Each of the two threads has a StepWatchdog on it.

import { readThreadUsage } from '../../../lib/grader/sandbox/stopwatch.ts';

const cancelledCell = 0;
/** Counts each beginning and each end of a step, so it is odd during one. */
const stepCell = 1;
/** The operating system's ID for the busy thread, or 0 if that is unknown. */
const threadCell = 2;
const cellCount = 3;

/**
 * A step that the sandbox allows takes a few milliseconds without it. This is CPU time, which does
 * not pass while a busy machine makes the process wait.
 */
const maxCpuMsPerStep = 2000;

/** Ends a job that is no longer wanted. */
export class JobCancelledError extends Error {}

export class StepWatchdog {
  /** Send this to the other thread, which passes it to the constructor. */
  readonly memory: SharedArrayBuffer;
  private readonly cells: Int32Array;
  /** The latest value of the step counter that `isStuck` saw, and when it first saw it. */
  private seen = { count: 0, atCpuMs: 0 };

  constructor(memory = new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT * cellCount)) {
    this.memory = memory;
    this.cells = new Int32Array(memory);
  }

  /** The thread that takes the job calls this first. */
  begin(): void {
    Atomics.store(this.cells, threadCell, readThreadUsage()?.id ?? 0);
  }

  /**
   * The CPU time of that thread since it was started. Undefined before `begin`, or if the system
   * does not tell.
   */
  threadCpuMs(): number | undefined {
    return readThreadUsage(Atomics.load(this.cells, threadCell))?.cpuMs;
  }

  cancel(): void {
    Atomics.store(this.cells, cancelledCell, 1);
  }

  readonly throwIfCancelled = (): void => {
    if (Atomics.load(this.cells, cancelledCell) === 1) throw new JobCancelledError();
  };

  /**
   * Calls the code of a submission. Once the job is cancelled, each step fails, so even a long run
   * or a diagnosis ends soon.
   */
  readonly runStep = <T>(step: () => T): T => {
    this.throwIfCancelled();
    Atomics.add(this.cells, stepCell, 1);
    try {
      return step();
    } finally {
      Atomics.add(this.cells, stepCell, 1);
    }
  };

  /**
   * Whether one step has gone on for too long. The manager must poll this with the CPU time that
   * the job has used, because a step is timed from the first poll that sees it.
   */
  isStuck(cpuMs: number): boolean {
    const count = Atomics.load(this.cells, stepCell);
    if (count !== this.seen.count) this.seen = { count, atCpuMs: cpuMs };

    const isInStep = count % 2 === 1;
    return isInStep && cpuMs - this.seen.atCpuMs > maxCpuMsPerStep;
  }
}
