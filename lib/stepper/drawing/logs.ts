// Draws the logs in characters, aligned under their indexes. If not all indexes fit, those that matter least are folded into gaps.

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
  readonly indexes: string;
  readonly byNode: ReadonlyMap<string, { readonly log: string; readonly deleted?: string }>;
  /** What the marks mean that occur. */
  readonly legend: readonly string[];
  /** The legend without how to read an entry. */
  readonly symbols: readonly string[];
}

/** One index, or a gap that begins there. Before its text come a place for a bracket, and one for a mark. */
interface Column {
  readonly index: number;
  readonly width: number;
  readonly isGap?: true;
}

type Label = (entry: LogEntry) => string;

const maxCommandWidth = 14;
const termOnly: Label = ({ term }) => String(term);
export const formatEntryWithCommand: Label = ({ term, command }) =>
  `${term}:${fitToWidth(abbreviateCommand(command.slice(0, 100)), maxCommandWidth)}`;

const entryAt = (row: NodeLogRow, index: number) => row.entries[index - row.lastIncludedIndex - 1];
const deletedAt = (row: NodeLogRow, index: number) =>
  row.deleted.find((each) => each.index === index);

export function drawLogsAsText(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
  width: number,
): TextLogsDrawing {
  const last = Math.max(
    1,
    ...rows.flatMap((row) => [lastIndexOfRow(row), row.deleted.at(-1)?.index ?? 0]),
  );
  const first = Math.max(1, Math.min(...rows.map((row) => row.lastIncludedIndex)));
  const isInLogs = (index: number) => index >= first && index <= last;
  const wanted = wantedIn(scene, rows, tallies).filter(isInLogs);
  const borders = rows
    .flatMap((row) => [row.state.commitIndex ?? 0, row.lastIncludedIndex])
    .filter(isInLogs);
  const latest = Array.from({ length: Math.min(last - first + 1, width) }, (_, at) => last - at);
  const columnsFor = (label: Label) =>
    columnsOf(rows, [last, ...wanted, ...borders, ...latest], label, width);
  // A repair is about the terms of the whole log. Otherwise, old entries are worth less than the commands.
  const needed = scene.features.nextIndex ? latest : wanted;
  const wide = columnsFor(formatEntryWithCommand);
  const hasCommands = needed.every((at) => wide.some(({ index, isGap }) => index === at && !isGap));
  const [label, columns] = hasCommands
    ? [formatEntryWithCommand, wide]
    : [termOnly, columnsFor(termOnly)];
  const marks = listSceneMarks(scene);
  const cell = ({ node }: NodeLogRow, entry: LogEntry, mark: string, { isGap }: Column) => {
    if (isGap) return ' …';
    const isMarked = marks.some(
      (each) =>
        each.node === node &&
        each.index === entry.index &&
        (each.entry ?? entry).term === entry.term,
    );
    return isMarked
      ? applyStyle('bad', `!${label(entry)}`)
      : mark + colorByTerm(entry.term, label(entry));
  };
  const line = (cellOf: (column: Column) => string, before = (_place: number) => ' ') =>
    columns
      .map((each, place) => before(place) + padToWidth(cellOf(each), 1 + each.width))
      .join('') + before(columns.length);
  const drawRow = (row: NodeLogRow) => {
    const committed = columns.map(({ index }) => entryAt(row, index)?.committed === true);
    const log = line(
      (column) => {
        const entry = entryAt(row, column.index);
        if (entry) return cell(row, entry, entry.appended ? '+' : ' ', column);
        return column.index <= row.lastIncludedIndex ? ` ${'░'.repeat(column.width)}` : '';
      },
      (place) => (!committed[place] === !committed[place - 1] ? ' ' : committed[place] ? '[' : ']'),
    );
    const deleted = line((column) => {
      const entry = deletedAt(row, column.index);
      return entry ? cell(row, entry, applyStyle('bad', '-'), column) : '';
    });
    return [row.node, { log, ...(row.deleted.length > 0 && { deleted }) }] as const;
  };
  const entries = rows.flatMap((row) => row.entries);
  const symbols = [
    entries.some(({ committed }) => committed) && '[known committed]',
    rows.some(({ lastIncludedIndex }) => lastIncludedIndex > 0) && '░ snapshot',
    marks.some(({ index }) => index) && '!contradiction',
  ].filter((each) => each !== false);
  return {
    symbols,
    indexes: line(({ index, isGap, width }) => (isGap ? ' …' : `#${index}`.slice(-1 - width))),
    byNode: new Map(rows.map(drawRow)),
    legend: [
      entries.length > 0 && `entry = ${hasCommands ? 'term:command' : 'its term'}`,
      ...symbols,
    ].filter((each) => each !== false),
  };
}

/** The indexes that must be seen, the most important first. */
function wantedIn(scene: Scene, rows: readonly NodeLogRow[], tallies: readonly Tally[]): number[] {
  const { node, event } = scene.moment.lastStep ?? {};
  const edgesOf = (row: NodeLogRow) => [
    row.deleted[0]?.index,
    row.entries.find(({ appended }) => appended)?.index,
    lastIndexOfRow(row),
  ];
  return [
    ...listSceneMarks(scene).map(({ index }) => index),
    ...rows.filter((row) => row.node === node).flatMap(edgesOf),
    ...tallies.map(({ index }) => index),
    ...rows.flatMap(edgesOf),
    scene.features.consistencyCheck && fieldOf(event, 'prevLogIndex'),
  ].filter((index) => typeof index === 'number');
}

/** As many of these indexes as fit, in the order of the log. */
function columnsOf(
  rows: readonly NodeLogRow[],
  indexes: readonly number[],
  label: Label,
  width: number,
) {
  let columns: Column[] = [];
  for (const index of new Set(indexes)) {
    const entries = rows.flatMap((row) => [entryAt(row, index) ?? [], deletedAt(row, index) ?? []]);
    // An index may also use the place of the mark.
    const own = Math.max(
      1,
      String(index).length - 1,
      ...entries.flat().map(label).map(displayWidthOf),
    );
    const more = [...columns.filter(({ isGap }) => !isGap), { index, width: own }]
      .sort((one, other) => one.index - other.index)
      .flatMap((column, place, all): Column[] => {
        const next = (all[place - 1]?.index ?? 0) + 1;
        return next < column.index ? [{ index: next, width: 1, isGap: true }, column] : [column];
      });
    if (more.reduce((sum, each) => sum + 2 + each.width, 1) > width) break;
    columns = more;
  }
  return columns;
}
