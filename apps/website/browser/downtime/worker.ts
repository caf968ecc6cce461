// Runs the experiment away from the page. It works in slices, so that a newer question ends the work on an older one.

import type { Range } from '../../../../chapters/experiment/downtime.ts';
import { downtimes } from '../../../../chapters/experiment/downtime.ts';
import type { Result } from '../../../../chapters/experiment/result.ts';

export interface DowntimeRequest {
  readonly timeout: Range;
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
  const report = (isComplete: boolean) =>
    postMessage({ timeout, downtimesMs, isComplete } satisfies DowntimeMeasurement);
  let reportedAt = performance.now();
  const slice = () => {
    const end = performance.now() + sliceMs;
    do {
      const crash = crashes.next();
      if (crash.done) return report(true);
      downtimesMs.push(crash.value);
    } while (performance.now() < end);
    if (performance.now() >= reportedAt + reportEveryMs) {
      report(false);
      reportedAt = performance.now();
    }
    nextSlice = setTimeout(slice);
  };
  clearTimeout(nextSlice);
  nextSlice = setTimeout(slice);
};
