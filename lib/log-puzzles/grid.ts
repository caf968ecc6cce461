// A grid is a cluster's logs as a reader has written them: with the reader's names for the nodes,
// and perhaps starting at an index after 1. The analysis needs whole logs and numbered nodes, so
// these helpers translate its results back into the reader's notation.

import { list } from '../trace/format-values.ts';
import type { Logs, Terms } from './logs.ts';
import { nodeLetter } from './logs.ts';

export interface Grid {
  /** The complete logs from index 1, including the skipped entries. */
  readonly logs: Logs;
  /** The name of each node. Each is also valid as the ID of a simulated node. */
  readonly names: readonly string[];
  /** How many first entries the reader left out. We assume that all nodes have them, in term 1. */
  readonly skipped: number;
}

/** `shown` has the entries after the skipped ones. */
export const buildLogGrid = (
  shown: Logs,
  names: readonly string[] = shown.map((_, node) => nodeLetter(node)),
  skipped = 0,
): Grid => ({
  logs: shown.map((log) => [...Array<number>(skipped).fill(1), ...log]),
  names,
  skipped,
});

export const listShownLogs = ({ logs, skipped }: Grid): Logs =>
  logs.map((log) => log.slice(skipped));

/** The indexes of the columns, of which there is at least one. */
export function listGridIndexes(grid: Grid): number[] {
  const length = Math.max(1, ...listShownLogs(grid).map((log) => log.length));
  return Array.from({ length }, (_, position) => grid.skipped + position + 1);
}

export const nameIn = ({ names }: Grid, node: number): string => names[node] ?? nodeLetter(node);

/** Whether the reader has named the nodes anything but A, B, C, and so on. */
export const hasOwnNames = ({ names }: Grid): boolean =>
  names.some((name, node) => name !== nodeLetter(node));

export const sayNodes = (grid: Grid, nodes: readonly number[]): string =>
  list(nodes.map((node) => nameIn(grid, node)));

/** Joins nodes and a verb that agrees with them: `A refuses`, or `A and B refuse`. */
export const nodesDo = (
  grid: Grid,
  nodes: readonly number[],
  singular: string,
  plural: string,
): string => `${sayNodes(grid, nodes)} ${nodes.length === 1 ? singular : plural}`;

/** `[1 2]`, or `[… 3 4]` after skipped entries. */
export function formatGridLog({ skipped }: Grid, log: Terms): string {
  // A log that ends among the skipped entries would be a mere ellipsis.
  if (skipped > 0 && log.length <= skipped) return `[only the entries up to index ${log.length}]`;
  return `[${skipped > 0 ? '… ' : ''}${log.slice(skipped).join(' ')}]`;
}

/** What we assume about the skipped entries. Empty if there are none. */
export function describeSkippedEntries({ skipped }: Grid): string {
  if (skipped === 0) return '';
  return skipped === 1
    ? "Entry 1 isn't shown. Assume that every node has it, and that it is from term 1."
    : `The first ${skipped} entries aren't shown. Assume that every node has them, and that they are from term 1.`;
}

/**
 * Returns the shortest text that `parseLogs` reads as this grid, such as `1 2 4, 1 2, -`. If the
 * grid needs names or indexes, each node gets a row, and `rowSeparator` joins the rows.
 */
export function formatLogs(grid: Grid, rowSeparator = '\n'): string {
  const logs = listShownLogs(grid).map((log) => log.join(' ') || '-');
  if (!hasOwnNames(grid) && grid.skipped === 0) return logs.join(', ');

  const rows = logs.map((log, node) => `${nameIn(grid, node)}: ${log}`);
  if (grid.skipped > 0) rows.unshift(`index ${listGridIndexes(grid).join(' ')}`);
  return rows.join(rowSeparator);
}
