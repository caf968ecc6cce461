// Turns the messages of a web worker into promises. Each question is posted as `{ id, asks }`, and
// the worker replies with the same id and either an answer or an error.

import { ProgramError } from '../../../../lib/student-code/errors.ts';

/** A posted error loses its class, so `blamesCode` says if the student's code has caused it. */
type Reply<Answer> =
  | { readonly id: number; readonly answer: Answer }
  | { readonly id: number; readonly error: string; readonly blamesCode?: boolean };

export class WorkerClient<Question> {
  private readonly worker: Worker;
  /** Rejects when the worker crashes or fails to load. */
  private readonly broken: Promise<never>;
  private lastId = 0;
  /** The function that rejects each unanswered question, by its id. */
  private readonly pending = new Map<number, (error: Error) => void>();

  constructor(worker: Worker) {
    this.worker = worker;
    this.broken = new Promise((_, reject) => {
      worker.addEventListener('error', () =>
        reject(new Error('The checker crashed or could not be loaded. Reload the page.')),
      );
    });
    // This avoids an unhandled rejection. `ask` reports the error.
    this.broken.catch(() => undefined);
  }

  /** Ends the worker, and all questions with it. */
  stop(): void {
    this.worker.terminate();
    for (const reject of this.pending.values()) reject(new Error('The check was canceled.'));
  }

  ask<Answer>(question: Question): Promise<Answer> {
    this.lastId += 1;
    const id = this.lastId;

    const answer = new Promise<Answer>((resolve, reject) => {
      const listen = ({ data }: MessageEvent<Reply<Answer>>) => {
        if (data.id !== id) return;
        this.worker.removeEventListener('message', listen);
        this.pending.delete(id);
        if ('answer' in data) resolve(data.answer);
        else reject(data.blamesCode ? new ProgramError(data.error) : new Error(data.error));
      };
      this.pending.set(id, reject);
      this.worker.addEventListener('message', listen);
      this.worker.postMessage({ id, asks: question });
    });
    return Promise.race([answer, this.broken]);
  }
}
