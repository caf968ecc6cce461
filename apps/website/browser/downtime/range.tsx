// A slider with two handles, made of two of the browser's own, so that keys, touch, and screen readers work as usual.

import type { Range } from '../../../../chapters/experiment/downtime.ts';

const minMs = 10;
const maxMs = 400;

interface Props {
  readonly range: Range;
  readonly change: (range: Range) => void;
}

export function RangeSlider({ range: { lowMs, highMs }, change }: Props) {
  const share = (ms: number) => (ms - minMs) / (maxMs - minMs);
  const handle = (label: string, ms: number, movedTo: (ms: number) => Range) => (
    <input
      type="range"
      min={minMs}
      max={maxMs}
      value={ms}
      aria-label={label}
      aria-valuetext={`${ms} milliseconds`}
      onInput={({ currentTarget }) => change(movedTo(currentTarget.valueAsNumber))}
    />
  );
  return (
    <div class="range" style={{ '--low': share(lowMs), '--high': share(highMs) }}>
      {handle('Shortest timeout', lowMs, (ms) => ({ lowMs: Math.min(ms, highMs), highMs }))}
      {handle('Longest timeout', highMs, (ms) => ({ lowMs, highMs: Math.max(ms, lowMs) }))}
    </div>
  );
}
