// Runs jobs on threads. A job that uses too much time or memory is stopped, and the next one gets a new thread.

import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Interim, Job, JobResult } from './job.ts';
import { root } from '../lib/root.ts';

/** While a job runs, the process may use this much CPU time for each thread. Honest jobs need at most half of it. */
const maxCpuMs = 90_000;

interface Waiting {
  readonly job: Job;
  readonly resolve: (result: JobResult) => void;
}

const cpuMs = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};

export class Workers {
  private readonly idle: Worker[] = [];
  private readonly waiting: Waiting[] = [];
  private readonly all = new Set<Worker>();
  private readonly lastKinds = new WeakMap<Worker, Job['kind']>();
  private readonly size: number;

  /** Without threads, jobs run in this process. A single one is done sooner that way, because nothing is loaded twice. */
  constructor(size = availableParallelism()) {
    this.size = size;
  }

  run(job: Job): Promise<JobResult> {
    if (this.size === 0) return import('./worker.ts').then(({ work }) => work(job));
    return new Promise((resolve) => {
      this.waiting.push({ job, resolve });
      this.next();
    });
  }

  async stop(): Promise<void> {
    await Promise.all([...this.all].map((worker) => worker.terminate()));
  }

  private next(): void {
    const [next] = this.waiting;
    if (!next) return;
    // A thread is fastest at what it has done before. If none has done this, -1 takes the last one.
    const place = this.idle.findLastIndex((each) => this.lastKinds.get(each) === next.job.kind);
    const [idle] = this.idle.splice(place, 1);
    const worker = idle ?? (this.all.size < this.size ? this.start() : undefined);
    if (!worker) return;
    this.waiting.shift();
    this.lastKinds.set(worker, next.job.kind);
    this.give(worker, next);
  }

  private start(): Worker {
    const worker = new Worker(join(root, 'dist/grading/worker.js'), {
      execArgv: [],
      resourceLimits: { maxOldGenerationSizeMb: 1500 },
    });
    this.all.add(worker);
    return worker;
  }

  private give(worker: Worker, { job, resolve }: Waiting): void {
    const end = cpuMs() + maxCpuMs * this.size;
    let judged: JobResult | undefined;
    const done = (result: JobResult, isBroken: boolean) => {
      clearInterval(watch);
      worker.off('message', succeed).off('error', fail);
      if (isBroken) {
        this.all.delete(worker);
        void worker.terminate();
      } else this.idle.push(worker);
      resolve(isBroken ? (judged ?? result) : result);
      this.next();
    };
    const watch = setInterval(() => {
      if (cpuMs() > end) done({ stopped: 'it takes too long' }, true);
    }, 200);
    const succeed = (message: Interim | JobResult) => {
      if ('interim' in message) judged = { results: message.interim };
      else done(message, false);
    };
    const fail = ({ message, code }: NodeJS.ErrnoException) =>
      done(
        code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? { stopped: 'it needs too much memory' }
          : { failed: message },
        true,
      );
    worker.on('message', succeed).on('error', fail);
    worker.postMessage(job);
  }
}
