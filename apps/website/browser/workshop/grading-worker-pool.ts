// Hands exercises to grading workers, and remembers their answers, so that an unchanged program is not graded again.

import { LruCache } from '../../../../lib/lru-cache.ts';
import { WorkerClient } from './worker-client.ts';
import type { GradingRequest, GradingWorkerRequest, GradingResponse } from './grading-worker.ts';

/** A save takes three answers, or three for each milestone. */
const maxAnswers = 40;

export class GradingWorkerPool {
  private readonly start: () => Worker;
  private readonly idle: WorkerClient<GradingWorkerRequest>[];
  private readonly answers = new LruCache<GradingResponse>(maxAnswers);

  constructor(start: () => Worker) {
    this.start = start;
    this.idle = [new WorkerClient(start())];
  }

  /** Lets a worker choose the runs of a smoke test while the compiler is still loading. A failure comes again with the next question. */
  prepare(chapter: string): void {
    this.idle
      .at(-1)
      ?.ask({ prepare: chapter })
      .catch(() => undefined);
  }

  /** Starts another worker if all are busy. The signal cancels the work, and then this throws. */
  async judge<Answer extends GradingResponse | undefined = GradingResponse>(
    exercise: GradingRequest,
    signal: AbortSignal,
  ): Promise<Answer | GradingResponse> {
    signal.throwIfAborted();
    const { chapter, plays, seed, program, text, earlier } = exercise;
    const key = JSON.stringify([chapter, plays, seed, program, text, earlier?.carried]);
    const known = this.answers.get(key);
    if (known) return known;
    const worker = this.idle.pop() ?? new WorkerClient(this.start());
    // A busy worker reads no message, so it has to be replaced.
    const cancel = () => {
      worker.stop();
      if (this.idle.length === 0) this.idle.push(new WorkerClient(this.start()));
    };
    signal.addEventListener('abort', cancel);
    try {
      const answer = await worker.ask<Answer>(exercise);
      if (answer && !answer.wasTooSlow) this.answers.set(key, answer);
      return answer;
    } finally {
      signal.removeEventListener('abort', cancel);
      if (!signal.aborted) this.idle.push(worker);
    }
  }
}
