// The paper's experiment in a lesson: the reader chooses the timeouts, and sees how long a cluster is without a leader.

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
import { RangeSlider } from './range.tsx';
import type { DowntimeMeasurement, DowntimeRequest } from './worker.ts';

/** The code of the worker. The website puts it here, because a page that was opened from a disk may not load a worker's file. */
declare const WORKER: string;

/** The latest answer of the worker, which may still be about earlier timeouts. */
function useAnswer(
  { lowMs, highMs }: Range,
  isWanted: boolean,
): DowntimeMeasurement | 'failed' | undefined {
  const [answer, setAnswer] = useState<DowntimeMeasurement | 'failed'>();
  const worker = useRef<Worker>(undefined);
  useEffect(() => {
    if (!isWanted) return;
    worker.current ??= new Worker(
      URL.createObjectURL(new Blob([WORKER], { type: 'text/javascript' })),
    );
    worker.current.onmessage = ({ data }: MessageEvent<DowntimeMeasurement>) => setAnswer(data);
    worker.current.onerror = () => setAnswer('failed');
    // A chart that changes many times a second is an animation.
    const reportEveryMs = prefersReducedMotion() ? 2000 : 0;
    worker.current.postMessage({
      timeout: { lowMs, highMs },
      reportEveryMs,
    } satisfies DowntimeRequest);
  }, [lowMs, highMs, isWanted]);
  return answer;
}

export function DowntimeExperiment() {
  const [timeout, setTimeouts] = useState<Range>(littleRandomness);
  const [isNear, setNear] = useState(false);
  const [width, setWidth] = useState(0);
  const chart = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = chart.current;
    if (!box) return;
    new ResizeObserver(() => setWidth(box.clientWidth)).observe(box);
    new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setNear(true),
      { rootMargin: '300px' },
    ).observe(box);
  }, []);

  const latest = useAnswer(timeout, isNear);
  const answer = latest === 'failed' ? undefined : latest;
  const current = answer && sayRange(answer.timeout) === sayRange(timeout) ? answer : undefined;
  const complete = current?.isComplete ? current : undefined;
  const isFixed = timeout.lowMs === timeout.highMs;
  const caution = cautionAbout(timeout);
  const drawn = width > 0 ? drawChart(answer ?? { timeout, downtimesMs: [] }, width) : '';
  return (
    <section class="experiment" aria-label="The paper’s experiment">
      <header>
        <p>
          Election timeout: {isFixed ? 'always' : 'random,'}{' '}
          <b>{isFixed ? sayDuration(timeout.lowMs) : sayRange(timeout)}</b>
        </p>
        <RangeSlider range={timeout} change={setTimeouts} />
        <div class="presets" role="group" aria-label="The paper’s ranges">
          {paperRanges.map((range) => (
            <button
              type="button"
              aria-pressed={range === inPaper(timeout)}
              onClick={() => setTimeouts(range)}
            >
              {range.name} <small>{sayRange(range)}</small>
            </button>
          ))}
        </div>
      </header>
      <style>{chartStyle}</style>
      <div ref={chart} class={current ? 'plot' : 'plot outdated'}>
        <svg
          width="100%"
          height={chartHeight}
          role="img"
          aria-label="A histogram of the time without a leader. The result follows in words."
          dangerouslySetInnerHTML={{ __html: drawn }}
        />
      </div>
      <footer>
        {!complete && latest !== 'failed' && (
          <p class="quiet">
            Crashing the leader… {current && `${sayCrashes(current.downtimesMs.length)} so far.`}
          </p>
        )}
        <div role="status">
          {latest === 'failed' && <p>This browser could not run the experiment.</p>}
          {complete && <p class="result">{sayResult(complete)}</p>}
          {complete && <p class="quiet">{sayPaper(complete)}</p>}
          {caution && <p class="caution">{caution}</p>}
        </div>
      </footer>
    </section>
  );
}
