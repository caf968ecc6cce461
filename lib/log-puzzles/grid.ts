// Logs as their reader has written them: with the reader's names for the nodes, and perhaps without their first entries.

import { list } from '../trace/format-values.ts';
import type { Logs, Terms } from './logs.ts';
import { nodeLetter } from './logs.ts';

export interface Grid {
  /** Whole, from index 1. */
  readonly logs: Logs;
  /** For each node. Each is a valid name for a node of a run. */
  readonly names: readonly string[];
  /** How many entries the reader has left out. We assume that every node has them, and that they are from term 1. */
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
  return Array.from({ length }, (_, place) => grid.skipped + place + 1);
}

export const nameIn = ({ names }: Grid, node: number): string => names[node] ?? nodeLetter(node);

export const hasOwnNames = ({ names }: Grid): boolean =>
  names.some((name, node) => name !== nodeLetter(node));

export const sayNodes = (grid: Grid, nodes: readonly number[]): string =>
  list(nodes.map((node) => nameIn(grid, node)));

/** `A refuses`, or `A and B refuse`. */
export const nodesDo = (
  grid: Grid,
  nodes: readonly number[],
  one: string,
  several: string,
): string => `${sayNodes(grid, nodes)} ${nodes.length === 1 ? one : several}`;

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

/** The shortest text that `parseLogs` reads as this grid: `1 2 4, 1 2, -`. Logs with names have `between` between them. */
export function formatLogs(grid: Grid, between = '\n'): string {
  const logs = listShownLogs(grid).map((log) => log.join(' ') || '-');
  if (!hasOwnNames(grid) && grid.skipped === 0) return logs.join(', ');
  return [
    ...(grid.skipped > 0 ? [`index ${listGridIndexes(grid).join(' ')}`] : []),
    ...logs.map((log, node) => `${nameIn(grid, node)}: ${log}`),
  ].join(between);
}
