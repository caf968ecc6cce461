// The experiment of Figure 16 in the Raft paper, live. The reader chooses the range of the election
// timeout, a worker crashes a simulated leader many times, and a histogram shows how long the
// cluster was without a leader.

import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { chartHeight, chartStyle, drawChart } from '../../../../chapters/experiment/chart.ts';
import type { Range } from '../../../../chapters/experiment/downtime.ts';
import { inPaper, littleRandomness, paperRanges } from '../../../../chapters/experiment/paper.ts';
import {
  cautionAbout,
  sayCrashes,
  sayDuration,
  sayPaper,
  sayRange,
  sayResult,
} from '../../../../chapters/experiment/result.ts';
import { prefersReducedMotion } from '../platform/motion.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import { RangeSlider } from './range.tsx';
import type { DowntimeMeasurement, DowntimeRequest } from './worker.ts';

/**
 * The bundled code of worker.ts. The website's build inlines it, because a page that was opened
 * from a disk may not load a worker's file.
 */
declare const WORKER: string;

/**
 * Returns the worker's latest report, which may be partial, or still be about an earlier range. It
 * is undefined until the first report arrives.
 */
function useMeasurement(
  { lowMs, highMs }: Range,
  isEnabled: boolean,
): DowntimeMeasurement | 'failed' | undefined {
  const [measurement, setMeasurement] = useState<DowntimeMeasurement | 'failed'>();
  const worker = useRef<Worker>(undefined);
  useEffect(() => {
    if (!isEnabled) return;

    worker.current ??= new Worker(
      URL.createObjectURL(new Blob([WORKER], { type: 'text/javascript' })),
    );
    worker.current.onmessage = ({ data }: MessageEvent<DowntimeMeasurement>) =>
      setMeasurement(data);
    worker.current.onerror = () => setMeasurement('failed');

    // A chart that changes many times a second counts as an animation.
    // Without reduced motion, the worker may report as often as it can.
    const reportEveryMs = prefersReducedMotion() ? 2000 : 0;
    worker.current.postMessage({
      timeout: { lowMs, highMs },
      reportEveryMs,
    } satisfies DowntimeRequest);
  }, [lowMs, highMs, isEnabled]);
  return measurement;
}

export function DowntimeExperiment({ state }: { readonly state: ReaderState }) {
  const [timeout, setTimeoutRange] = useState<Range>(() => {
    const [lowMs, highMs] = state.read('timeout').map(Number);
    return lowMs && highMs ? { lowMs, highMs } : littleRandomness;
  });
  useSavedState(state, 'timeout', [timeout.lowMs, timeout.highMs].map(String));

  const [isNearViewport, setNearViewport] = useState(false);
  const [widthPx, setWidthPx] = useState(0);
  const chart = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = chart.current;
    if (!box) return;
    new ResizeObserver(() => setWidthPx(box.clientWidth)).observe(box);

    // The simulation is costly, so it starts only when the chart is about to scroll into view.
    const startIfNear = (entries: IntersectionObserverEntry[]) => {
      if (entries.some((entry) => entry.isIntersecting)) setNearViewport(true);
    };
    new IntersectionObserver(startIfNear, { rootMargin: '300px' }).observe(box);
  }, []);

  const report = useMeasurement(timeout, isNearViewport);
  const hasFailed = report === 'failed';
  // The chart keeps showing a measurement of an earlier range, dimmed, until a new one arrives.
  const latest = hasFailed ? undefined : report;
  // `sayRange` formats a range, and two ranges are equal if their texts are.
  const isUpToDate = latest !== undefined && sayRange(latest.timeout) === sayRange(timeout);
  const complete = isUpToDate && latest.isComplete ? latest : undefined;

  const isFixed = timeout.lowMs === timeout.highMs;
  const selectedPaperRange = inPaper(timeout);
  const caution = cautionAbout(timeout);
  const chartData = latest ?? { timeout, downtimesMs: [] };
  const chartSvg = widthPx > 0 ? drawChart(chartData, widthPx) : '';

  return (
    <section class="experiment" aria-label="The paper’s experiment">
      <header>
        <p>
          Election timeout: {isFixed ? 'always' : 'random,'}{' '}
          <b>{isFixed ? sayDuration(timeout.lowMs) : sayRange(timeout)}</b>
        </p>
        <RangeSlider range={timeout} change={setTimeoutRange} />
        <div class="presets" role="group" aria-label="The paper’s ranges">
          {paperRanges.map((range) => (
            <button
              type="button"
              aria-pressed={range === selectedPaperRange}
              onClick={() => setTimeoutRange(range)}
            >
              {range.name} <small>{sayRange(range)}</small>
            </button>
          ))}
        </div>
      </header>
      <style>{chartStyle}</style>
      <div ref={chart} class={isUpToDate ? 'plot' : 'plot outdated'}>
        <svg
          width="100%"
          height={chartHeight}
          role="img"
          aria-label="A histogram of the time without a leader. The result follows in words."
          dangerouslySetInnerHTML={{ __html: chartSvg }}
        />
      </div>
      <footer>
        {!complete && !hasFailed && (
          <p class="quiet">
            Crashing the leader… {isUpToDate && `${sayCrashes(latest.downtimesMs.length)} so far.`}
          </p>
        )}
        <div role="status">
          {hasFailed && <p>This browser could not run the experiment.</p>}
          {complete && <p class="result">{sayResult(complete)}</p>}
          {complete && <p class="quiet">{sayPaper(complete)}</p>}
          {caution && <p class="caution">{caution}</p>}
        </div>
      </footer>
    </section>
  );
}
