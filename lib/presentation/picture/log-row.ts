// Draws one node's row in the table of logs: its badge, its snapshot, its entries, and the frames
// that highlight entries. The row is centered on y = 0. A column is one log index or a gap that
// stands for several, and a double column shows a replaced entry next to its replacement.

import type { Entry } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { pictureColor, termColor } from './colors.ts';
import type { LogColumn } from './columns.ts';
import { lastIndexOfRow } from './columns.ts';
import { findComparedEntries } from './consistency-check.ts';
import { drawEntry, drawEmptySlot, drawMissingEntries, drawSnapshot } from './entries.ts';
import type { Box, Point } from './geometry.ts';
import { boundingBox, boxFrom, leftOf, rightOf, topOf } from './geometry.ts';
import { checkIcon, crossIcon, crownIcon, exclamationIcon } from './icons.ts';
import type { NodeLogRow } from './log-contents.ts';
import { formatStoreContents } from './notes.ts';
import type { Scene } from './scene.ts';
import { listSceneMarks } from './scene.ts';
import type { Shapes } from './shapes.ts';
import {
  circle,
  truncateToPixels,
  path,
  rect,
  smallestFontPx,
  stroke,
  text,
  estimatePictureTextWidth,
} from './shapes.ts';

export interface PlacedColumn extends LogColumn {
  readonly left: number;
  /** The height of an entry. */
  readonly heightPx: number;
}

/** Draws a small version of the node. In a flat (one-line) row, its crown or cross is beside it. */
export function drawRowNodeBadge(
  { node, role, currentTerm }: NodeLogRow,
  { x }: Point,
  isFlat: boolean,
): Shapes {
  const isLeader = role === 'leader';
  const isDown = role === 'down';
  const { border, fill, ink } = chooseBadgeColors(role, currentTerm);
  const font = { size: node.length > 1 || isFlat ? smallestFontPx : 13, isBold: true, fill: ink };
  const tallCenter = { x, y: isLeader ? 3 : 0 };
  const center = isFlat ? { x: x + 7, y: 0 } : tallCenter;

  return [
    circle(center, isFlat ? 9 : 11.5, { fill, ...stroke(border, 1.5, isDown ? '2 3' : undefined) }),
    text(truncateToPixels(node, font, 22), center, font),
    isLeader && crownIcon(isFlat ? { x: x - 10, y: 3 } : { x, y: -9 }, 0.5),
    isDown && crossIcon(isFlat ? { x: x - 9, y: 0 } : { x: x + 9, y: -9 }, 3),
  ];
}

function chooseBadgeColors(role: NodeLogRow['role'], term: number | undefined) {
  const gray = pictureColor('muted');
  if (role === 'down') return { border: gray, fill: pictureColor('faint'), ink: gray };

  const border = termColor(term);
  if (role === 'leader') return { border, fill: border, ink: pictureColor('paper') };
  return { border, fill: pictureColor('paper'), ink: pictureColor('text') };
}

export function drawLogRow(
  row: NodeLogRow,
  columns: readonly PlacedColumn[],
  { features }: Scene,
): Shapes {
  const { lastIncludedIndex, arriving } = row;
  const arrivingUpTo = arriving?.lastIncludedIndex ?? 0;
  const discardedColumns = columns.filter(
    ({ first, last }) => first > 0 && last <= lastIncludedIndex,
  );
  const arrivingColumns = columns.filter(
    ({ first, last }) => first > lastIndexOfRow(row) && last <= arrivingUpTo,
  );
  const entryColumns = columns.filter(
    (column) => column.last > lastIncludedIndex && !arrivingColumns.includes(column),
  );

  return [
    discardedColumns.length > 0 && drawDiscardedEntries(row, boxAround(discardedColumns), features),
    arriving &&
      arrivingColumns.length > 0 &&
      drawSnapshot(
        boxAround(arrivingColumns),
        `snapshot 1–${arrivingUpTo}`,
        'still arriving',
        arriving.share,
      ),
    entryColumns.map((column) => drawCell(row, column, features)),
    features.nextIndex && drawNextIndex(row, columns),
  ];
}

/** Returns the boxes of a replaced entry and of the current one. They differ in a double column. */
function slotsOf({ left, widthPx, heightPx, isDouble }: PlacedColumn) {
  const width = widthPx / (isDouble ? 2 : 1);
  const slotAt = (x: number) => boxFrom(x + 1.5, -heightPx / 2, width - 3, heightPx);
  return { replaced: slotAt(left), current: slotAt(left + widthPx - width) };
}

const boxAround = (columns: readonly PlacedColumn[], marginPx = 0): Box =>
  boundingBox(
    columns.flatMap((column) => Object.values(slotsOf(column))),
    marginPx,
  );

const findColumn = (columns: readonly PlacedColumn[], index: number | undefined) =>
  columns.find(({ first, isGap }) => first === index && !isGap);

function drawCell(row: NodeLogRow, column: PlacedColumn, features: Scene['features']): Shapes {
  const { first, last, isGap, isDouble } = column;
  const slots = slotsOf(column);
  const hasTerm = row.currentTerm !== undefined;

  // A gap takes the style of the last entry that it stands for.
  const shownIndex = Math.min(last, lastIndexOfRow(row));
  const isWithinLog = first <= shownIndex;
  const entry = isWithinLog ? row.entries[shownIndex - row.lastIncludedIndex - 1] : undefined;
  const deleted = row.deleted.find(({ index }) => index === first);

  // A deleted entry takes the left slot even if nothing replaced it, to line up with other rows.
  // For a gap, `drawEntry` gets no entry, and so draws "…".
  const struckOut =
    deleted && drawEntry(isGap ? undefined : deleted, slots.replaced, { isDeleted: true, hasTerm });
  if (!entry) return struckOut ?? [drawEmptySlot(boxAround([column]))];

  const box = isDouble && !deleted ? boxAround([column]) : slots.current;
  const current = drawEntry(isGap ? undefined : entry, box, {
    committed: entry.committed,
    isUnsafe: first >= row.unsafeFrom,
    caption: formatClientCaption(entry, row, features),
    hasTerm,
  });
  if (!deleted) return current;
  if (isDouble) return [struckOut, current];
  return [current, drawReplacedMarker({ x: leftOf(box) + 1, y: topOf(box) + 1 })];
}

/** Draws a dot on an entry that has replaced another, when there is no space to show both. */
export const drawReplacedMarker = (at: Point) =>
  circle(at, 3.5, { fill: pictureColor('text'), ...stroke(pictureColor('paper'), 1.2) });

/** Returns a caption like `Ann #1` if some client retries in this run, or for a repeated entry. */
function formatClientCaption(
  { client, sequence }: Entry,
  { entries }: NodeLogRow,
  { retrier }: Scene['features'],
): string | undefined {
  if (sequence === undefined) return undefined;
  const copies = entries.filter((entry) => entry.client === client && entry.sequence === sequence);
  return retrier || copies.length > 1 ? `${client} #${sequence}` : undefined;
}

function drawDiscardedEntries(row: NodeLogRow, box: Box, features: Scene['features']): Shapes {
  // Null means that the node has no snapshot. If the field is absent, we assume that it has one.
  if (row.state.snapshot === null) return drawMissingEntries(box);
  const caption = formatSnapshotCaption(row, features, box.width);
  return drawSnapshot(box, `snapshot 1–${row.lastIncludedIndex}`, caption);
}

/**
 * Describes a snapshot by its metadata: its voters in a run about membership, or else its last
 * term. Its key-value store is added if it fits, and replaces the term in a run about stores.
 */
function formatSnapshotCaption(
  { state }: NodeLogRow,
  { members, stores }: Scene['features'],
  widthPx: number,
): string {
  const { snapshot } = state;
  const voters = members && snapshot?.configuration?.map((group) => group.join('')).join(' + ');
  const metadata = voters ? `voters ${voters}` : `ends in term ${logOf(state).lastIncludedTerm}`;

  const store = snapshot && formatStoreContents(snapshot);
  if (!store) return metadata;
  if (stores && !voters) return store;

  const both = `${store}, ${metadata}`;
  return estimatePictureTextWidth(both, { size: smallestFontPx }) <= widthPx - 4 ? both : metadata;
}

/** Log indexes start at 1. */
const noIndex = 0;

/** Points at the leader's nextIndex for this node, with a dashed trail if it has just decreased. */
function drawNextIndex(
  { nextIndex = noIndex, lastNextIndex = noIndex }: NodeLogRow,
  columns: readonly PlacedColumn[],
): Shapes {
  const [x, previousX] = [nextIndex, lastNextIndex].map((index) => {
    const column = findColumn(columns, index);
    return column && column.left + column.widthPx / 2;
  });
  if (x === undefined) return [];

  const y = (columns[0]?.heightPx ?? 0) / 2 + 5.5;
  const hasDecreased = previousX !== undefined && previousX > x;
  return [
    hasDecreased &&
      path(`M${previousX} ${y - 2}v4H${x + 7}`, stroke(pictureColor('text'), 1.2, '2 3')),
    drawNextIndexMarker({ x, y }),
  ];
}

export const drawNextIndexMarker = ({ x, y }: Point) =>
  path(`M${x} ${y - 3.5}l5 7h-10Z`, { fill: pictureColor('text') });

/** Highlights the entries that the scene marks. A thick frame and a "!" work without color, too. */
export function drawEntryMarks(
  row: NodeLogRow,
  columns: readonly PlacedColumn[],
  scene: Scene,
): Shapes {
  return listSceneMarks(scene).map(({ node, index, entry }) => {
    const column = findColumn(columns, index);
    if (node !== row.node || !column) return undefined;

    const box = boundingBox(findMarkedSlots(row, column, entry), 1);
    return [
      rect(box, 6, stroke(pictureColor('bad'), 2.5)),
      exclamationIcon({ x: rightOf(box), y: topOf(box) + 5 }),
    ];
  });
}

function findMarkedSlots(row: NodeLogRow, column: PlacedColumn, marked: Entry | undefined): Box[] {
  const { replaced, current } = slotsOf(column);
  const deleted = row.deleted.find(({ index }) => index === column.first);
  if (!deleted) return [replaced, current];

  // The mark is on the deleted entry if it names that entry's term, or if nothing has replaced it.
  const meansDeletedEntry = marked?.term === deleted.term || column.first > lastIndexOfRow(row);
  return meansDeletedEntry ? [replaced] : [current];
}

/** Frames an entry that the consistency check compares. The follower's also shows the result. */
export function drawComparedEntries(
  row: NodeLogRow,
  columns: readonly PlacedColumn[],
  scene: Scene,
): Shapes {
  return findComparedEntries(scene).map(({ node, index, matches }) => {
    const column = findColumn(columns, index);
    if (node !== row.node || !column) return undefined;

    const box = boxAround([column], 1.5);
    const frame = rect(box, 6, stroke(pictureColor('text'), 2.5));
    if (matches === undefined) return frame;

    const corner = { x: rightOf(box), y: topOf(box) + 6 };
    const resultColor = pictureColor(matches ? 'good' : 'bad');
    return [
      frame,
      circle(corner, 8.5, { fill: pictureColor('paper'), ...stroke(resultColor, 1.5) }),
      matches ? checkIcon(corner) : crossIcon(corner, 3.5),
    ];
  });
}
