// Asks a worker a question, and waits for the answer to it.

type Reply<Answer> =
  | { readonly id: number; readonly answer: Answer }
  | { readonly id: number; readonly error: string };

export class WorkerClient<Question> {
  private readonly worker: Worker;
  private readonly broken: Promise<never>;
  private count = 0;
  /** What ends the wait for each answer that has not come yet. */
  private readonly open = new Map<number, (error: Error) => void>();

  constructor(worker: Worker) {
    this.worker = worker;
    this.broken = new Promise((_, reject) => {
      worker.addEventListener('error', () =>
        reject(new Error('The checker has stopped or could not be loaded. Reload the page.')),
      );
    });
    // It is reported with the next question.
    this.broken.catch(() => undefined);
  }

  /** Ends the worker, and all questions with it. */
  stop(): void {
    this.worker.terminate();
    for (const reject of this.open.values()) reject(new Error('The check was cancelled.'));
  }

  ask<Answer>(asks: Question): Promise<Answer> {
    const id = ++this.count;
    const answer = new Promise<Answer>((resolve, reject) => {
      const listen = ({ data }: MessageEvent<Reply<Answer>>) => {
        if (data.id !== id) return;
        this.worker.removeEventListener('message', listen);
        this.open.delete(id);
        if ('error' in data) reject(new Error(data.error));
        else resolve(data.answer);
      };
      this.open.set(id, reject);
      this.worker.addEventListener('message', listen);
      this.worker.postMessage({ id, asks });
    });
    return Promise.race([answer, this.broken]);
  }
}
