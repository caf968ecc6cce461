// Gives each node its column in a diagram, and each step its row.

import type { Trace } from '../trace/trace.ts';
import { cutsAfter, logRows, statesOf } from '../trace/trace.ts';
import type { Row } from './rows.ts';
import { rowsOf } from './rows.ts';

export interface Layout {
  readonly nodes: readonly string[];
  readonly rows: readonly Row[];
  /** The step after which the diagram begins. */
  readonly start: number;
  readonly width: number;
  /** Without the key, which comes below. */
  readonly height: number;
  /** Where the lifelines begin and end. */
  readonly top: number;
  readonly bottom: number;
  /** The right edge of the gutter that holds step numbers and times. */
  readonly gutter: number;
  readonly column: number;
  /** The lines that the logs of all nodes take up. In narrow columns, those of neighbors need two. */
  readonly logLines: 1 | 2;
  x(node: string): number;
  y(step: number): number;
  /** The row of a step; undefined for a step before the diagram begins. */
  rowOf(step: number): Row | undefined;
}

export const rowHeight = 42;
const smallRowHeight = 26;
/** The room for deleted entries below a log. */
const deletedHeight = 16;
const gutter = 76;
const sides = { left: 122, right: 128 };
const header = 74;
const footer = 58;
/** The room for a line of logs at the start and at the end. */
export const logHeight = 22;

/** The room for the links that are cut at the start. */
const cutHeight = 32;

/** Lays out the diagram of a trace. */
export function layoutOf(trace: Trace): Layout {
  const { nodes } = trace.header;
  const column = columnOf(nodes.length);
  const logLines = column < 100 ? 2 : 1;
  const rows = rowsOf(trace);
  const start = (rows[0]?.first ?? 1) - 1;
  const states = statesOf(trace);
  const heightOfLogs = (step: number) =>
    logRows(states[step] ?? {}).some(
      ({ entries, lastIncludedIndex }) => entries.length > 0 || lastIncludedIndex > 0,
    )
      ? logHeight * logLines
      : 0;
  const top = header + heightOfLogs(start);
  const places = new Map<number, { row: Row; y: number }>();
  let y = top + 28 + (cutsAfter(trace, start).length > 0 ? cutHeight : 0);
  let last = y;
  rows.forEach((row, index) => {
    const { first, last: end, kind, logs } = row;
    if (kind === 'small' && rows[index - 1]?.kind === 'small') y += smallRowHeight - rowHeight;
    for (let step = first; step <= end; step++) places.set(step, { row, y });
    last = y;
    y += rowHeight + (logs.some(({ deleted }) => deleted.length > 0) ? deletedHeight : 0);
  });
  const bottom = y + 10;
  return {
    nodes,
    rows,
    start,
    width: gutter + sides.left + column * (nodes.length - 1) + sides.right,
    height: bottom + footer + heightOfLogs(trace.steps.length),
    top,
    bottom,
    gutter,
    column,
    logLines,
    x: (node) => gutter + sides.left + column * nodes.indexOf(node),
    y: (step) => places.get(step)?.y ?? (step <= start ? top : last),
    rowOf: (step) => places.get(step)?.row,
  };
}

/** A larger cluster gets narrower columns, because GitHub would shrink a wider diagram until its text is too small. */
const columnOf = (nodes: number) =>
  nodes <= 2 ? 280 : nodes === 3 ? 240 : Math.floor(504 / (nodes - 1));
