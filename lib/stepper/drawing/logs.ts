// Draws the nodes' logs as text, aligned under their indexes. If not all indexes fit, the least
// important ones are folded into gaps (`…`). An entry is shown as `term:command`, or as its term.
// Brackets enclose committed entries, and a mark flags an entry as added (`+`), deleted (`-`), or
// part of a contradiction (`!`), which is a visibly broken guarantee.

import type { ContradictionMark } from '../../presentation/moment/contradictions.ts';
import { fieldOf } from '../../presentation/moment/step-summary.ts';
import type { Tally } from '../../presentation/moment/tallies.ts';
import { abbreviateCommand } from '../../presentation/narrator/messages.ts';
import { lastIndexOfRow } from '../../presentation/picture/columns.ts';
import type { NodeLogRow } from '../../presentation/picture/log-contents.ts';
import type { Scene } from '../../presentation/picture/scene.ts';
import { listSceneMarks } from '../../presentation/picture/scene.ts';
import {
  fitToWidth,
  colorByTerm,
  padToWidth,
  applyStyle,
  displayWidthOf,
} from '../../terminal/text.ts';
import type { LogEntry } from '../../trace/trace.ts';

export interface TextLogsDrawing {
  /** The heading, with the index of each column. */
  readonly indexes: string;
  /** Each node's log, and a second line if the node has just deleted entries. */
  readonly byNode: ReadonlyMap<string, { readonly log: string; readonly deleted?: string }>;
  /** Explains how to read an entry, and the symbols in this drawing. */
  readonly legend: readonly string[];
  /** The part of the legend that explains the symbols. */
  readonly symbols: readonly string[];
}

/**
 * A log index, or a gap that begins at that index. A column takes two characters more than its
 * `width`: one for a bracket, and one for a mark.
 */
interface Column {
  readonly index: number;
  readonly width: number;
  readonly isGap?: true;
}

type EntryFormatter = (entry: LogEntry) => string;

const maxCommandWidth = 14;
const formatTermOnly: EntryFormatter = ({ term }) => String(term);
export const formatEntryWithCommand: EntryFormatter = ({ term, command }) =>
  `${term}:${fitToWidth(abbreviateCommand(command.slice(0, 100)), maxCommandWidth)}`;

const entryAt = (row: NodeLogRow, index: number) => row.entries[index - row.lastIncludedIndex - 1];
const deletedAt = (row: NodeLogRow, index: number) =>
  row.deleted.find((each) => each.index === index);

interface Layout {
  readonly columns: readonly Column[];
  readonly formatEntry: EntryFormatter;
}

export function drawLogsAsText(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
  width: number,
): TextLogsDrawing {
  const layout = chooseLayout(scene, rows, tallies, width);
  const marks = listSceneMarks(scene);
  const byNode = new Map(rows.map((row) => [row.node, drawRow(row, layout, marks)]));

  // An index that is too long for its column loses its `#`.
  const indexes = drawLine(layout.columns, (column) =>
    column.isGap ? ' …' : `#${column.index}`.slice(-(column.width + 1)),
  );

  const entries = rows.flatMap((row) => row.entries);
  const symbols: string[] = [];
  if (entries.some(({ committed }) => committed)) symbols.push('[known committed]');
  if (rows.some(({ lastIncludedIndex }) => lastIncludedIndex > 0)) symbols.push('░ snapshot');
  if (marks.some(({ index }) => index)) symbols.push('!contradiction');

  const entryFormat = layout.formatEntry === formatTermOnly ? 'its term' : 'term:command';
  const legend = entries.length > 0 ? [`entry = ${entryFormat}`, ...symbols] : [...symbols];
  return { symbols, indexes, byNode, legend };
}

/** Chooses the indexes to show, and whether their entries have room for commands. */
function chooseLayout(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
  width: number,
): Layout {
  const last = Math.max(
    1,
    ...rows.flatMap((row) => [lastIndexOfRow(row), row.deleted.at(-1)?.index ?? 0]),
  );

  // Of the indexes that all nodes have replaced by snapshots, only the last is worth a column.
  const first = Math.max(1, Math.min(...rows.map((row) => row.lastIncludedIndex)));
  const isInLogs = (index: number) => index >= first && index <= last;

  const important = listImportantIndexes(scene, rows, tallies).filter(isInLogs);
  const boundaries = rows
    .flatMap((row) => [row.state.commitIndex ?? 0, row.lastIncludedIndex])
    .filter(isInLogs);

  // More indexes than the line has characters could never fit.
  const newestFirst = Array.from(
    { length: Math.min(last - first + 1, width) },
    (_, offset) => last - offset,
  );
  const byPriority = [last, ...important, ...boundaries, ...newestFirst];

  // Commands are worth more than old entries, so they are shown if the required indexes still fit.
  // A run that shows nextIndex is about repairing a log, and requires the terms of the whole log.
  const required = scene.features.nextIndex ? newestFirst : important;
  const columns = fitColumns(rows, byPriority, formatEntryWithCommand, width);
  const isShown = (index: number) => columns.some((each) => each.index === index && !each.isGap);
  if (required.every(isShown)) return { columns, formatEntry: formatEntryWithCommand };

  return {
    columns: fitColumns(rows, byPriority, formatTermOnly, width),
    formatEntry: formatTermOnly,
  };
}

function drawRow(
  row: NodeLogRow,
  { columns, formatEntry }: Layout,
  marks: readonly ContradictionMark[],
): { log: string; deleted?: string } {
  const drawEntry = (entry: LogEntry, prefix: string, { isGap }: Column) => {
    if (isGap) return ' …';

    // A mark may name an entry, to tell a deleted one from its replacement at the same index.
    const isMarked = marks.some(
      (mark) =>
        mark.node === row.node &&
        mark.index === entry.index &&
        (!mark.entry || mark.entry.term === entry.term),
    );
    if (isMarked) return applyStyle('bad', `!${formatEntry(entry)}`);
    return prefix + colorByTerm(entry.term, formatEntry(entry));
  };
  const drawCell = (column: Column) => {
    const entry = entryAt(row, column.index);
    if (entry) return drawEntry(entry, entry.appended ? '+' : ' ', column);
    return column.index <= row.lastIncludedIndex ? ` ${'░'.repeat(column.width)}` : '';
  };

  const committed = columns.map(({ index }) => entryAt(row, index)?.committed === true);
  const drawBracket = (position: number) => {
    if (committed[position] && !committed[position - 1]) return '[';
    if (!committed[position] && committed[position - 1]) return ']';
    return ' ';
  };
  const log = drawLine(columns, drawCell, drawBracket);
  if (row.deleted.length === 0) return { log };

  const deleted = drawLine(columns, (column) => {
    const entry = deletedAt(row, column.index);
    return entry ? drawEntry(entry, applyStyle('bad', '-'), column) : '';
  });
  return { log, deleted };
}

/** `drawSeparator` gives the character before each column, and the one after the last column. */
function drawLine(
  columns: readonly Column[],
  drawCell: (column: Column) => string,
  drawSeparator: (position: number) => string = () => ' ',
): string {
  const cells = columns.map(
    (column, position) => drawSeparator(position) + padToWidth(drawCell(column), 1 + column.width),
  );
  return cells.join('') + drawSeparator(columns.length);
}

/** The indexes that must be seen, the most important first. */
function listImportantIndexes(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
): number[] {
  const { node, event } = scene.moment.lastStep ?? {};
  // The first deleted entry, the first added entry, and the last entry, as far as they exist.
  const keyIndexesOf = (row: NodeLogRow) => [
    row.deleted[0]?.index,
    row.entries.find(({ appended }) => appended)?.index,
    lastIndexOfRow(row),
  ];
  const checkedIndex = scene.features.consistencyCheck ? fieldOf(event, 'prevLogIndex') : undefined;
  return [
    ...listSceneMarks(scene).map(({ index }) => index),
    ...rows.filter((row) => row.node === node).flatMap(keyIndexesOf),
    ...tallies.map(({ index }) => index),
    ...rows.flatMap(keyIndexesOf),
    checkedIndex,
  ].filter((index) => typeof index === 'number');
}

/** Takes indexes from the front of the list while they fit, and returns them in log order. */
function fitColumns(
  rows: readonly NodeLogRow[],
  indexes: readonly number[],
  formatEntry: EntryFormatter,
  maxWidth: number,
): Column[] {
  const chosen: Column[] = [];
  let fitting: Column[] = [];
  for (const index of new Set(indexes)) {
    const entries = rows
      .flatMap((row) => [entryAt(row, index), deletedAt(row, index)])
      .filter((entry) => entry !== undefined);
    // In the heading, an index may also use the character that is reserved for the mark.
    const indexWidth = String(index).length - 1;
    const width = Math.max(1, indexWidth, ...entries.map(formatEntry).map(displayWidthOf));
    chosen.push({ index, width });

    // The sum starts at 1, for a closing bracket after the last column.
    const columns = sortAndInsertGaps(chosen);
    const totalWidth = columns.reduce((sum, column) => sum + 2 + column.width, 1);
    if (totalWidth > maxWidth) break;
    fitting = columns;
  }
  return fitting;
}

function sortAndInsertGaps(chosen: readonly Column[]): Column[] {
  const columns: Column[] = [];
  let nextIndex = 1;
  for (const column of chosen.toSorted((one, other) => one.index - other.index)) {
    if (nextIndex < column.index) columns.push({ index: nextIndex, width: 1, isGap: true });
    columns.push(column);
    nextIndex = column.index + 1;
  }
  return columns;
}
