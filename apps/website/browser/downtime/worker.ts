// A web worker that crashes a simulated leader many times, and reports how long the cluster was
// without a leader each time. It works in short slices and yields between them, so that a new
// request can arrive and cancel the previous one.

import type { Range } from '../../../../chapters/experiment/downtime.ts';
import { downtimes } from '../../../../chapters/experiment/downtime.ts';
import type { Result } from '../../../../chapters/experiment/result.ts';

export interface DowntimeRequest {
  /** The range of the election timeout. */
  readonly timeout: Range;
  /** The shortest time between two partial reports. */
  readonly reportEveryMs: number;
}

export interface DowntimeMeasurement extends Result {
  readonly isComplete: boolean;
}

const sliceMs = 30;

let nextSlice: ReturnType<typeof setTimeout> | undefined;

onmessage = ({ data: { timeout, reportEveryMs } }: MessageEvent<DowntimeRequest>) => {
  const crashes = downtimes(timeout);
  const downtimesMs: number[] = [];
  const report = ({ isComplete }: { isComplete: boolean }) =>
    postMessage({ timeout, downtimesMs, isComplete } satisfies DowntimeMeasurement);
  let reportedAt = performance.now();

  const runSlice = () => {
    const sliceEndsAt = performance.now() + sliceMs;
    do {
      const crash = crashes.next();
      if (crash.done) return report({ isComplete: true });
      downtimesMs.push(crash.value);
    } while (performance.now() < sliceEndsAt);

    if (performance.now() >= reportedAt + reportEveryMs) {
      report({ isComplete: false });
      reportedAt = performance.now();
    }
    nextSlice = setTimeout(runSlice);
  };

  clearTimeout(nextSlice);
  nextSlice = setTimeout(runSlice);
};
