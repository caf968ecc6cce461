// Hands grading requests to web workers, and caches their answers, so that an unchanged program is
// not graded again. There is one worker at first, and another is started whenever all are busy.

import { LruCache } from '../../../../lib/grader/lru-cache.ts';
import { WorkerClient } from './worker-client.ts';
import type { GradingRequest, GradingWorkerRequest, GradingResponse } from './grading-worker.ts';

/** Grading one text takes up to three answers for a chapter, or for each capstone milestone. */
const maxAnswers = 40;

export class GradingWorkerPool {
  private readonly startWorker: () => Worker;
  private readonly idle: WorkerClient<GradingWorkerRequest>[];
  private readonly answers = new LruCache<GradingResponse>(maxAnswers);

  constructor(startWorker: () => Worker) {
    this.startWorker = startWorker;
    this.idle = [new WorkerClient(startWorker())];
  }

  /** Lets a worker choose the runs of a smoke test while the compiler is still loading. */
  prepare(chapter: string): void {
    // An error can be ignored here, because the next request meets it again.
    this.idle
      .at(-1)
      ?.ask({ prepare: chapter })
      .catch(() => undefined);
  }

  /** Ends the workers. Call this only once every request has been answered or canceled. */
  stop(): void {
    for (const worker of this.idle.splice(0)) worker.stop();
  }

  /** The signal cancels the work, and then this throws. A smoke test may answer undefined. */
  async judge<Answer extends GradingResponse | undefined = GradingResponse>(
    request: GradingRequest,
    signal: AbortSignal,
  ): Promise<Answer | GradingResponse> {
    signal.throwIfAborted();
    const { chapter, plays, seed, program, text, earlier } = request;
    const key = JSON.stringify([chapter, plays, seed, program, text, earlier?.carried]);
    const cached = this.answers.get(key);
    if (cached) return cached;

    const worker = this.idle.pop() ?? new WorkerClient(this.startWorker());
    // A busy worker reads no message, so the only way to cancel is to replace it.
    const cancel = () => {
      worker.stop();
      if (this.idle.length === 0) this.idle.push(new WorkerClient(this.startWorker()));
    };
    signal.addEventListener('abort', cancel);

    try {
      const answer = await worker.ask<Answer>(request);
      // After a timeout, another attempt may end differently.
      if (answer && !answer.wasTooSlow) this.answers.set(key, answer);
      return answer;
    } finally {
      signal.removeEventListener('abort', cancel);
      if (!signal.aborted) this.idle.push(worker);
    }
  }
}
