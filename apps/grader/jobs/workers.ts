// Runs jobs on threads. A job that uses too much time or memory is stopped, and the next one gets a new thread.

import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { AttackResult } from '../../../lib/exercise/attack-progress.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import type { SmokeTestResult } from '../../../lib/grader/report/smoke-test-result.ts';
import { totalCpuMs, readThreadUsage } from '../../../lib/grader/sandbox/stopwatch.ts';
import type { InterimMessage, GradingJob, JobResult } from './job.ts';
import { StepWatchdog } from './step-watchdog.ts';
import { computeThreadCount } from './thread-count.ts';
import { packageRoot } from '../../../lib/root.ts';

/** The CPU time that a job's thread may use. */
const usualMaxCpuMs = 180_000;

const maxHeapMegabytes = 1500;

/** A cancelled job ends before its next run, and its thread stays warm. If that takes longer than this, a new thread is faster. */
const maxMsToCancel = 1000;

const cancelled: JobResult = { stopped: 'it was cancelled' };

/** For somebody who waits for a job. */
export interface JobObserver {
  /** Cancels it. Then its result means nothing. */
  readonly signal?: AbortSignal | undefined;
  readonly onAttacks?: ((attacks: readonly AttackResult[]) => void) | undefined;
  readonly onSmokeTest?: ((smokeTest: SmokeTestResult) => void) | undefined;
  /** Hears of the first step in our own runs in which the node throws or crashes. */
  readonly onCrash?: ((crash: Problem) => void) | undefined;
}

interface Waiting extends JobObserver {
  readonly job: GradingJob;
  readonly resolve: (result: JobResult) => void;
}

/** Returns a function that tells the CPU time of a job's thread since it was first asked. */
function stopwatchOf(pulse: StepWatchdog): () => number {
  const start = { wallMs: performance.now(), usage: process.cpuUsage() };
  // This may count other jobs, but not in a job's second attempt, which runs alone.
  if (!readThreadUsage()) {
    return () =>
      Math.min(performance.now() - start.wallMs, totalCpuMs(process.cpuUsage(start.usage)));
  }
  let firstMs: number | undefined;
  return () => {
    const cpuMs = pulse.threadCpuMs();
    return cpuMs === undefined ? 0 : cpuMs - (firstMs ??= cpuMs);
  };
}

const newThread = (workerData?: 'preload') =>
  new Worker(join(packageRoot, 'dist/apps/grader/jobs/worker.js'), {
    execArgv: [],
    resourceLimits: { maxOldGenerationSizeMb: maxHeapMegabytes },
    workerData,
  });

let early: Worker | undefined;

/** Starts the first thread now, so that it loads the grader while the command is still loading itself. */
export function startThreadEarly(): void {
  if (early || computeThreadCount() === 1) return;
  early = newThread('preload');
  // The command may turn out not to need it.
  early.unref();
}

export class Workers {
  private readonly idle: Worker[] = [];
  private readonly waiting: Waiting[] = [];
  private readonly all = new Set<Worker>();
  private readonly running = new Set<Waiting>();
  private readonly lastKinds = new WeakMap<Worker, GradingJob['kind']>();
  private readonly size: number;
  private readonly maxCpuMs: number;

  /** Without threads, jobs run in this process. A single one is done sooner that way, because nothing is loaded twice. */
  constructor(size = computeThreadCount(), maxCpuMs = usualMaxCpuMs) {
    this.size = size;
    this.maxCpuMs = maxCpuMs;
  }

  run(job: GradingJob, following: JobObserver = {}): Promise<JobResult> {
    const { onCrash } = following;
    // Without a thread, only the sandbox can end an endless loop.
    if (this.size === 0) {
      return import('./worker.ts').then(({ runGradingJob: work }) =>
        work({ ...job, skipsSandbox: false, tellsCrash: onCrash !== undefined }, (told) => {
          if ('crash' in told) onCrash?.(told.crash);
        }),
      );
    }
    return new Promise((resolve) => {
      this.waiting.push({ ...following, job, resolve });
      this.next();
    });
  }

  async stop(): Promise<void> {
    await Promise.all([...this.all].map((worker) => worker.terminate()));
  }

  private next(): void {
    while (this.waiting[0]?.signal?.aborted) this.waiting.shift()?.resolve(cancelled);
    const [next] = this.waiting;
    if (!next || [...this.running].some(({ job }) => job.isAlone || next.job.isAlone)) return;
    // A thread is fastest at what it has done before. If none has done this, -1 takes the last one.
    const place = this.idle.findLastIndex((each) => this.lastKinds.get(each) === next.job.kind);
    const [idle] = this.idle.splice(place, 1);
    const worker = idle ?? (this.all.size < this.size ? this.start() : undefined);
    if (!worker) return;
    this.waiting.shift();
    this.lastKinds.set(worker, next.job.kind);
    this.running.add(next);
    this.give(worker, next);
    // After a job that ran alone, all threads are free.
    this.next();
  }

  private start(): Worker {
    const worker = early ?? newThread();
    early = undefined;
    worker.ref();
    this.all.add(worker);
    return worker;
  }

  private give(worker: Worker, waiting: Waiting): void {
    const { job, resolve, signal, onAttacks, onSmokeTest, onCrash } = waiting;
    const pulse = new StepWatchdog();
    let cancelling: NodeJS.Timeout | undefined;
    const cancel = () => {
      pulse.cancel();
      // A check of types can't be interrupted. It writes nothing, so the next save need not wait for it.
      if (job.kind === 'types') resolve(cancelled);
      cancelling = setTimeout(() => done(cancelled, true), maxMsToCancel);
    };
    const usedMs = stopwatchOf(pulse);
    let judged: JobResult | undefined;
    const done = (result: JobResult, isBroken: boolean) => {
      this.running.delete(waiting);
      clearInterval(watch);
      clearTimeout(cancelling);
      signal?.removeEventListener('abort', cancel);
      worker.off('message', succeed).off('error', fail);
      if (isBroken) {
        this.all.delete(worker);
        void worker.terminate();
      } else this.idle.push(worker);
      // The sandbox stops only the step that is at fault, and so comes to the verdict that `grade` gives.
      const needsSandbox = 'stopped' in result && job.skipsSandbox && !('command' in job.submitted);
      if (needsSandbox) this.waiting.unshift({ ...waiting, job: { ...job, skipsSandbox: false } });
      else resolve(isBroken ? (judged ?? result) : result);
      this.next();
    };
    const watch = setInterval(() => {
      const cpuMs = usedMs();
      if (cpuMs > this.maxCpuMs || pulse.isStuck(cpuMs)) {
        done(
          {
            stopped: `it takes too long: more than ${this.maxCpuMs / 1000} s of CPU time`,
            wasTooSlow: true,
          },
          true,
        );
      }
    }, 200);
    const succeed = (message: InterimMessage | JobResult) => {
      if ('interim' in message) judged = { results: message.interim };
      else if ('attacks' in message) onAttacks?.(message.attacks);
      else if ('smokeTest' in message) onSmokeTest?.(message.smokeTest);
      else if ('crash' in message) onCrash?.(message.crash);
      else done(message, false);
    };
    const fail = ({ message, code }: NodeJS.ErrnoException) =>
      done(
        code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? { stopped: `it needs too much memory: more than ${maxHeapMegabytes} MB in the grader` }
          : { failed: message },
        true,
      );
    worker.on('message', succeed).on('error', fail);
    signal?.addEventListener('abort', cancel);
    worker.postMessage({
      ...job,
      pulse: pulse.memory,
      tellsSmokeTest: onSmokeTest !== undefined,
      tellsCrash: onCrash !== undefined,
      tellsAttacks: onAttacks !== undefined,
    });
  }
}
