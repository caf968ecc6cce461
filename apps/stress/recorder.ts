// The clock and the recording of a stress run in real time. Each event becomes a line of JSON in a
// gzipped file, and goes to the judge, which looks for a violation of Raft (its `finding`). Other
// code waits here for events, and learns here that the run has ended.

import { createWriteStream, openSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { constants, createGzip } from 'node:zlib';
import { StressJudge } from './judge/judge.ts';
import type { EndEvent, RecordedEvent, RecordingHeader } from './judge/recording.ts';

/** `until` and `sleep` throw this once the run has ended, which unwinds their callers' loops. */
export class StressRunOverError extends Error {}

interface Waiter {
  readonly isReady: () => boolean;
  readonly wake: () => void;
}

const flushMs = 200;
const maxBatchLength = 1_000_000;

export class StressRecorder {
  readonly judge: StressJudge;
  private readonly startMs = performance.now();
  private readonly gzip = createGzip({ level: 1, flush: constants.Z_SYNC_FLUSH });
  private readonly written: Promise<unknown>;
  private readonly flusher = setInterval(() => this.flush(), flushMs);
  private readonly waiters = new Set<Waiter>();
  /** The lines that have not been handed to gzip yet. */
  private batch: string;
  /** The number of the last line so far. Line 1 is the header. */
  private line = 1;

  constructor(header: RecordingHeader, file: string) {
    this.judge = new StressJudge(header);
    this.batch = `${JSON.stringify(header)}\n`;
    const to = createWriteStream(file, { fd: openSync(file, 'w') });
    this.written = pipeline(this.gzip, to).catch((error: unknown) => {
      this.fail(`The recording could not be written: ${String(error)}`);
    });
  }

  get ms(): number {
    return Math.round(performance.now() - this.startMs);
  }

  get isOver(): boolean {
    return this.judge.ending !== undefined;
  }

  /**
   * Returns the event's line number, by which later events refer to it. After the end of the run,
   * the event is ignored, and the result is 0.
   */
  record(event: RecordedEvent): number {
    // A finding ends the run, but what a node logs about its mistake may come a little later, and
    // is still recorded.
    const isLateLog = this.judge.finding && event.type === 'stderr';
    if (this.isOver && !isLateLog) return 0;
    const timedEvent = { ms: this.ms, ...event };
    this.line++;
    const { line } = this;
    this.batch += `${JSON.stringify(timedEvent)}\n`;
    if (this.batch.length > maxBatchLength) this.flush();

    this.judge.see(timedEvent, line);
    // `end` comes back here with an end event, and `isOver` is true once the judge has seen that.
    if (this.judge.finding && !this.isOver) this.end('proof');
    for (const waiter of this.waiters) if (this.isOver || waiter.isReady()) waiter.wake();
    return line;
  }

  end(reason: EndEvent['reason']): void {
    this.record({ type: 'end', reason });
  }

  /** Ends the run without a verdict. */
  fail(says: string): void {
    this.record({ type: 'end', reason: 'trouble', says });
  }

  /**
   * Waits for something that an event makes true, but not longer than `ms`. Returns whether it is
   * true. Throws StressRunOverError.
   */
  async until(isReady: () => boolean, ms: number): Promise<boolean> {
    if (!this.isOver && !isReady()) {
      await new Promise<void>((resolve) => {
        const wake = () => {
          clearTimeout(timer);
          this.waiters.delete(waiter);
          resolve();
        };
        const waiter = { isReady, wake };
        const timer = setTimeout(wake, ms);
        this.waiters.add(waiter);
      });
    }
    if (this.isOver) throw new StressRunOverError();
    return isReady();
  }

  /** Throws StressRunOverError. */
  async sleep(ms: number): Promise<void> {
    await this.until(() => false, ms);
  }

  async close(): Promise<void> {
    clearInterval(this.flusher);
    this.flush();
    this.gzip.end();
    await this.written;
  }

  private flush(): void {
    if (this.batch !== '' && this.gzip.writable) this.gzip.write(this.batch);
    this.batch = '';
  }
}
