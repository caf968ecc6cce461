// A slider with two handles, for the shortest and the longest election timeout. It is made of two
// native range inputs, so that keys, touch, and screen readers work as usual.

import type { Range } from '../../../../chapters/experiment/downtime.ts';

const minMs = 10;
const maxMs = 400;

interface Props {
  readonly range: Range;
  readonly change: (range: Range) => void;
}

export function RangeSlider({ range: { lowMs, highMs }, change }: Props) {
  const fractionOfTrack = (ms: number) => (ms - minMs) / (maxMs - minMs);
  const renderHandle = (label: string, ms: number, rangeAfterMove: (ms: number) => Range) => (
    <input
      type="range"
      min={minMs}
      max={maxMs}
      value={ms}
      aria-label={label}
      aria-valuetext={`${ms} milliseconds`}
      onInput={({ currentTarget }) => change(rangeAfterMove(currentTarget.valueAsNumber))}
    />
  );

  // A handle can't pass the other one.
  const moveLow = (ms: number) => ({ lowMs: Math.min(ms, highMs), highMs });
  const moveHigh = (ms: number) => ({ lowMs, highMs: Math.max(ms, lowMs) });

  return (
    <div
      class="range"
      style={{ '--low': fractionOfTrack(lowMs), '--high': fractionOfTrack(highMs) }}
    >
      {renderHandle('Shortest timeout', lowMs, moveLow)}
      {renderHandle('Longest timeout', highMs, moveHigh)}
    </div>
  );
}
