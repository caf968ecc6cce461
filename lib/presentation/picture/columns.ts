// Chooses the columns of the aligned logs. If not all indexes fit, those that matter least are folded into gaps.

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
  /** True if it has room for an entry beside the one that it has replaced. */
  readonly isDouble?: boolean;
}

/** Empty logs still look like logs. */
const fewestColumns = 3;
/** Enough for `x=1` in small type. */
const narrowestPx = 25;
/** What a column gets if there is room. */
export const preferredColumnWidthPx = 54;
/** A longer command is cut off. */
const widestPx = 84;
const gapPx = 20;
/** The word "snapshot" needs this much. */
const snapshotPx = 62;

export const smallFont = { size: smallestFontPx, isBold: true };

interface Room {
  readonly roomPx: number;
  /** Columns, not counting gaps. */
  readonly most: number;
  /** The indexes that need two places. */
  readonly doubled?: readonly number[];
  /** What an entry needs beside its command. */
  readonly besidePx?: number;
}

export const lastIndexOfRow = ({ lastIncludedIndex, entries }: LogRow): number =>
  lastIncludedIndex + entries.length;

/** `wanted` are indexes that must be seen. The end of each log comes next, so that none looks erased, and then the latest. */
export function chooseLogColumns(
  rows: readonly LogRow[],
  wanted: readonly number[],
  { roomPx, most, doubled = [], besidePx = 0 }: Room,
): LogColumn[] {
  const last = Math.max(
    fewestColumns,
    ...wanted,
    ...rows.map((row) => Math.max(lastIndexOfRow(row), row.deleted.at(-1)?.index ?? 0)),
  );
  const discarded = Math.min(...rows.map(({ lastIncludedIndex }) => lastIncludedIndex));
  const columnAt = (index: number): LogColumn => {
    const commands = rows.flatMap(({ entries, deleted, lastIncludedIndex }) => [
      entries[index - lastIncludedIndex - 1]?.command ?? '',
      deleted.find((each) => each.index === index)?.command ?? '',
    ]);
    const needs = [String(index), ...commands].map(
      (each) => estimatePictureTextWidth(abbreviateCommand(each), smallFont) + 5,
    );
    const isDouble = doubled.includes(index);
    const widthPx =
      (clamp(Math.max(...needs), narrowestPx, widestPx) + besidePx) * (isDouble ? 2 : 1);
    return { first: index, last: index, isGap: false, widthPx, isDouble };
  };
  const showing = (indexes: readonly number[]): LogColumn[] =>
    [...new Set(indexes)]
      .toSorted((one, other) => one - other)
      .flatMap((index, place, sorted) => {
        const first = (sorted[place - 1] ?? 0) + 1;
        const gap = {
          first,
          last: index - 1,
          isGap: true,
          widthPx: first <= discarded ? snapshotPx - narrowestPx : gapPx,
        };
        if (first === index) return [columnAt(index)];
        return [first === index - 1 ? columnAt(first) : gap, columnAt(index)];
      });
  const totalOf = (columns: readonly LogColumn[]) => sum(columns.map(({ widthPx }) => widthPx));
  const latest = Array.from({ length: Math.min(last, most) }, (_, place) => last - place);
  const shown = [last, ...wanted];
  for (const index of [...rows.map(lastIndexOfRow), ...latest]) {
    if (index < Math.max(1, discarded) || shown.includes(index)) continue;
    if (new Set(shown).size >= most || totalOf(showing([...shown, index])) > roomPx) break;
    shown.push(index);
  }
  const columns = showing(shown);
  const sparePx = Math.max(0, Math.floor((roomPx - totalOf(columns)) / columns.length));
  return columns.map((column) => {
    const { isGap, isDouble, widthPx } = column;
    const grown = Math.max(
      widthPx,
      Math.min(
        isDouble ? 2 * preferredColumnWidthPx : Math.max(preferredColumnWidthPx, 1.25 * widthPx),
        widthPx + sparePx,
      ),
    );
    return isGap ? column : { ...column, widthPx: grown };
  });
}
