// Finds a place for the logs in a diagram: below the names at the start and at the end, and below each step that changes one.

import type { LogRow, States, Trace } from '../trace/trace.ts';
import { logRows, statesOf } from '../trace/trace.ts';
import type { Box } from './geometry.ts';
import type { Layout } from './layout.ts';
import { logHeight } from './layout.ts';
import type { LogPlace } from './log-boxes.ts';
import { drawDeleted, drawLog } from './log-boxes.ts';

export interface PlacedLog {
  readonly row: LogRow;
  readonly place: LogPlace;
  readonly box: Box;
}

const height = 15;

/** The logs on the lifelines. An entry is always at the same distance from its lifeline. */
export function logsOf(trace: Trace, layout: Layout): readonly PlacedLog[] {
  const states = statesOf(trace);
  const [start = {}, end = {}] = [states[layout.start], states.at(-1)];
  const changed = layout.rows.flatMap(({ last, logs }) =>
    logs.map((row) => ({ row, y: layout.y(last) + 13 })),
  );
  const still = (all: States, y: number) =>
    logRows(all).map((row, index) => ({ row, y: y + (index % layout.logLines) * logHeight }));
  const all = [
    ...still(start, layout.top - height - 4 - (layout.logLines - 1) * logHeight),
    ...changed,
    ...still(end, layout.bottom + 46),
  ];
  const first = Math.max(1, Math.min(...all.map(({ row }) => row.lastIncludedIndex)));
  const count = Math.max(0, ...all.map(({ row }) => lastIndexOf(row) - first + 1));
  const room = layout.column * (layout.logLines === 1 ? 1 : 1.5) - 10;
  const width = Math.min(16, Math.floor((room / Math.max(count, 1)) * 2) / 2);
  return all
    .filter(({ row }) => lastIndexOf(row) >= first)
    .map(({ row, y }) => {
      const x = layout.x(row.node) - (count * width) / 2;
      const right = x + (lastIndexOf(row) - first + 1) * width;
      const bottom = y + height + (row.deleted.length > 0 ? height : 0);
      return {
        row,
        place: { x, y, first, width, height },
        box: { left: x - 3, top: y, right: right + 3, bottom },
      };
    });
}

const lastIndexOf = ({ lastIncludedIndex, entries, deleted }: LogRow): number =>
  Math.max(lastIncludedIndex, entries.at(-1)?.index ?? 0, deleted.at(-1)?.index ?? 0);

export const drawPlacedLog = ({ row, place }: PlacedLog): string[] => [
  ...drawLog(row, place, false),
  ...drawDeleted(row, { ...place, y: place.y + height + 1 }),
];
