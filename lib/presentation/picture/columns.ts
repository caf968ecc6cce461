// Chooses the columns of the table of logs, which has a row for each node and a column for each log
// index. If not all indexes fit, the least important ones are folded into gap columns, shown as
// "…".

import { abbreviateCommand } from '../narrator/messages.ts';
import type { LogRow } from '../../trace/trace.ts';
import { clamp, sum } from './geometry.ts';
import { smallestFontPx, estimatePictureTextWidth } from './shapes.ts';

/** One index, or a gap that stands for several. */
export interface LogColumn {
  readonly first: number;
  readonly last: number;
  readonly isGap: boolean;
  readonly widthPx: number;
  /** True if the column shows a replaced entry next to the entry that replaced it. */
  readonly isDouble?: boolean;
}

/** With a few empty columns, an empty log still looks like a log. */
const minColumns = 3;
/** This is enough for `x=1` in the small font. */
const minColumnWidthPx = 25;
export const preferredColumnWidthPx = 54;
/** A longer command is truncated. */
const maxColumnWidthPx = 84;
const gapWidthPx = 20;
/** The word "snapshot" needs this width, which a gap and the column after it provide together. */
const snapshotWidthPx = 62;

export const smallFont = { size: smallestFontPx, isBold: true };

interface ColumnOptions {
  /** The width that is available for all columns together. */
  readonly roomPx: number;
  /** Optional indexes are added only while fewer than this many indexes are chosen. */
  readonly most: number;
  /** The indexes that get a double column. */
  readonly doubled?: readonly number[];
  /** The width that an entry needs beside its command, for its term. */
  readonly besidePx?: number;
}

export const lastIndexOfRow = ({ lastIncludedIndex, entries }: LogRow): number =>
  lastIncludedIndex + entries.length;

/**
 * Always shows the `required` indexes and the highest index. While space lasts, it adds the end of
 * each log, so that no log looks erased, and then the latest indexes.
 */
export function chooseLogColumns(
  rows: readonly LogRow[],
  required: readonly number[],
  options: ColumnOptions,
): LogColumn[] {
  const { roomPx, most } = options;
  const rowEnds = rows.map((row) => Math.max(lastIndexOfRow(row), row.deleted.at(-1)?.index ?? 0));
  const highest = Math.max(minColumns, ...required, ...rowEnds);
  const latest = Array.from({ length: Math.min(highest, most) }, (_, back) => highest - back);
  // Before this index, every row would show nothing but its snapshot.
  const firstUseful = Math.max(1, lastIndexInAllSnapshots(rows));

  const shown = [highest, ...required];
  for (const index of [...rows.map(lastIndexOfRow), ...latest]) {
    if (index < firstUseful || shown.includes(index)) continue;
    if (new Set(shown).size >= most) break;
    if (totalWidthOf(buildColumns(rows, [...shown, index], options)) > roomPx) break;
    shown.push(index);
  }

  const columns = buildColumns(rows, shown, options);
  const sparePxEach = Math.max(0, Math.floor((roomPx - totalWidthOf(columns)) / columns.length));
  return columns.map((column) => widenColumn(column, sparePxEach));
}

const totalWidthOf = (columns: readonly LogColumn[]) => sum(columns.map(({ widthPx }) => widthPx));

const lastIndexInAllSnapshots = (rows: readonly LogRow[]) =>
  Math.min(...rows.map(({ lastIncludedIndex }) => lastIncludedIndex));

/** A gap stands for at least two indexes, so [3, 5] gives the columns `… 3 4 5`. */
function buildColumns(
  rows: readonly LogRow[],
  indexes: readonly number[],
  options: ColumnOptions,
): LogColumn[] {
  const columns: LogColumn[] = [];
  let firstSkipped = 1;
  for (const index of [...new Set(indexes)].toSorted((a, b) => a - b)) {
    const skippedCount = index - firstSkipped;
    if (skippedCount === 1) {
      columns.push(buildIndexColumn(rows, firstSkipped, options));
    } else if (skippedCount !== 0) {
      const isInSnapshot = firstSkipped <= lastIndexInAllSnapshots(rows);
      const widthPx = isInSnapshot ? snapshotWidthPx - minColumnWidthPx : gapWidthPx;
      columns.push({ first: firstSkipped, last: index - 1, isGap: true, widthPx });
    }
    columns.push(buildIndexColumn(rows, index, options));
    firstSkipped = index + 1;
  }
  return columns;
}

function buildIndexColumn(
  rows: readonly LogRow[],
  index: number,
  { doubled = [], besidePx = 0 }: ColumnOptions,
): LogColumn {
  const commands = rows.flatMap(({ entries, deleted, lastIncludedIndex }) => [
    entries[index - lastIncludedIndex - 1]?.command ?? '',
    deleted.find((entry) => entry.index === index)?.command ?? '',
  ]);
  const textWidths = [String(index), ...commands].map(
    (content) => estimatePictureTextWidth(abbreviateCommand(content), smallFont) + 5,
  );

  const entryPx = clamp(Math.max(...textWidths), minColumnWidthPx, maxColumnWidthPx) + besidePx;
  const isDouble = doubled.includes(index);
  const widthPx = isDouble ? 2 * entryPx : entryPx;
  return { first: index, last: index, isGap: false, widthPx, isDouble };
}

function widenColumn(column: LogColumn, sparePx: number): LogColumn {
  const { isGap, isDouble, widthPx } = column;
  if (isGap) return column;

  const limitPx = isDouble
    ? 2 * preferredColumnWidthPx
    : Math.max(preferredColumnWidthPx, 1.25 * widthPx);
  return { ...column, widthPx: clamp(widthPx + sparePx, widthPx, limitPx) };
}
