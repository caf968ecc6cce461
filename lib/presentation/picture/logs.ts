// Draws all logs as a table, as the Raft paper does: a row for each node, under a row of indexes,
// with a legend below. An optional last column shows each node's store (its key-value state
// machine). Rows that contradict each other "clash", and are joined by a red bracket with a "≠".
// `features` are the topics of the whole run: `lastIndex` is its highest index, `conflicts` means
// that entries get replaced, `members` that voters change, and `retrier` names a retrying client.

import type { Tally } from '../moment/tallies.ts';
import { pictureColor } from './colors.ts';
import { chooseLogColumns, preferredColumnWidthPx, lastIndexOfRow } from './columns.ts';
import { findComparedEntries } from './consistency-check.ts';
import { entryHeightsPx } from './entries.ts';
import type { Box, Point } from './geometry.ts';
import { boxFrom, clamp, leftOf, rightOf, sum } from './geometry.ts';
import { unequalIcon } from './icons.ts';
import type { NodeLogRow } from './log-contents.ts';
import type { PlacedColumn } from './log-row.ts';
import {
  drawComparedEntries,
  drawEntryMarks,
  drawRowNodeBadge,
  drawNextIndexMarker,
  drawReplacedMarker,
  drawLogRow,
} from './log-row.ts';
import { formatStoreContents } from './notes.ts';
import type { Scene } from './scene.ts';
import { listSceneMarks } from './scene.ts';
import type { Shape, ShapeAttributes, Shapes } from './shapes.ts';
import {
  truncateToPixels,
  group,
  origin,
  keyedGroup,
  path,
  rect,
  smallestFontPx,
  stroke,
  text,
  formatPolylinePath,
  tint,
  estimatePictureTextWidth,
} from './shapes.ts';

const badgeWidthPx = 34;
const storeWidthPx = 72;
const clashWidthPx = 32;
const headerHeightPx = 20;
const legendHeightPx = 22;
const maxColumns = 14;
const mutedFont = { size: 11, fill: pictureColor('muted') };

/** Returns the width that the logs would like. It stays the same throughout a run. */
export function measureLogsWidth({ features }: Scene): number {
  const { lastIndex = 0, stores, members, conflicts, nextIndex } = features;
  // A nextIndex may point past the last entry, and a replaced entry is shown next to the new one.
  const indexColumns = clamp(lastIndex + (nextIndex ? 1 : 0), 3, maxColumns);
  const columns = indexColumns + (conflicts ? 1.5 : 0);
  const storePx = stores ? storeWidthPx : 0;
  const configurationPx = members ? 60 : 0;
  return badgeWidthPx + 4 + storePx + columns * preferredColumnWidthPx + configurationPx;
}

export const measureLogsHeight = (
  scene: Scene,
  rows: readonly NodeLogRow[],
  width: number,
): number => headerHeightPx + rows.length * measureRows(scene, rows, width).rowPx + legendHeightPx;

export function drawLogs(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
  bounds: Box,
): Shape {
  const { features } = scene;
  const { isFlat, heightPx, rowPx } = measureRows(scene, rows, bounds.width);
  const indexes = findNotableIndexes(scene, rows, tallies, bounds.width);
  const { columns, left, right } = placeColumns(scene, rows, indexes, bounds);
  const top = bounds.y - measureLogsHeight(scene, rows, bounds.width) / 2;
  const rowY = (position: number) => top + headerHeightPx + position * rowPx + heightPx / 2 + 2;

  // The bracket goes right after what clashes. If that is the logs, the stores move over for it.
  const storesClash = isClashInStores(scene);
  const logsClash = listClashingMarks(scene).length > 0 && !storesClash;
  const storesLeft = logsClash ? right + clashWidthPx : right;
  const bracketX = storesClash && features.stores ? right + storeWidthPx : right;
  const clashingYs = rows.flatMap(({ node }, position) =>
    isClashing(scene, node) ? rowY(position) : [],
  );

  const badgeX = left + 14;
  const storeX = storesLeft + storeWidthPx / 2 + 3;
  const storeBox = { x: storeX, y: 0, width: storeWidthPx - 10, height: Math.min(24, heightPx) };
  const rowShapes = rows.map((row, position) =>
    keyedGroup(
      'row',
      row.node,
      { x: 0, y: rowY(position) },
      drawRowNodeBadge(row, { x: badgeX, y: 0 }, isFlat),
      group({ opacity: row.role === 'down' ? '0.55' : undefined }, drawLogRow(row, columns, scene)),
      drawEntryMarks(row, columns, scene),
      drawComparedEntries(row, columns, scene),
      features.stores && drawStore(row, storeBox, scene),
    ),
  );

  const tableHeight = headerHeightPx + rows.length * rowPx + 2;
  const legendArea = boxFrom(
    leftOf(bounds),
    rowY(rows.length) - heightPx / 2,
    bounds.width,
    legendHeightPx,
  );
  const hasReplacedMarker = columns.some(
    ({ first, isDouble }) => !isDouble && indexes.replaced.includes(first),
  );

  return group(
    { class: 'logs' },
    columns.map((column) => drawColumnHeader(column, indexes, top, tableHeight)),
    text('index', { x: badgeX, y: top + 10 }, mutedFont),
    features.stores && text('applied', { x: storeX, y: top + 10 }, mutedFont),
    rowShapes,
    drawClashBracket(clashingYs, bracketX),
    drawLegend(listLegendItems(scene, rows, hasReplacedMarker), legendArea, left + badgeWidthPx),
  );
}

/**
 * Returns the height of an entry, the height of a row, and the width of a term beside a command.
 */
function measureRows(scene: Scene, rows: readonly NodeLogRow[], width: number) {
  const { nextIndex, retrier } = scene.features;
  // With sessions, a caption such as `Ann #1` takes the place of a term such as `t2`.
  const termPx = retrier ? 42 : 16;

  // In a compact picture, short logs use their spare width to put each entry on one line.
  const hasSnapshot = rows.some((row) => row.lastIncludedIndex !== 0 || row.arriving);
  const isFlat = scene.isCompact === true && !hasSnapshot && fitsFlatEntries(scene, width, termPx);

  const heightPx = isFlat ? entryHeightsPx.flat : entryHeightsPx.tall;
  const plainGapPx = isFlat ? 4 : 5;
  const gapPx = nextIndex ? 12 : plainGapPx;
  return { isFlat, heightPx, rowPx: heightPx + gapPx, besidePx: isFlat ? termPx : 0 };
}

function fitsFlatEntries({ features }: Scene, width: number, termPx: number): boolean {
  const { lastIndex = 0, nextIndex, conflicts, members, stores } = features;
  const slots = Math.max(1, lastIndex + (nextIndex ? 1 : 0)) + (conflicts ? 1 : 0);
  const commandPx = members ? 56 : 36;
  return slots * (commandPx + termPx) <= width - badgeWidthPx - (stores ? storeWidthPx : 0);
}

interface NotableIndexes {
  /** The indexes that the scene highlights as part of a problem. */
  readonly marked: readonly number[];
  /** The indexes at which some node has replaced an entry. */
  readonly replaced: readonly number[];
  /** The first one or two of `replaced`, which show the old entry next to the new one. */
  readonly doubled: readonly number[];
  /** The index that is being compared, counted, or replaced. It gets a gray band. */
  readonly focus: number | undefined;
}

function findNotableIndexes(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
  width: number,
): NotableIndexes {
  const marked = listSceneMarks(scene).flatMap(({ index }) => index || []);
  const replaced = rows.flatMap((row) =>
    row.deleted.map(({ index }) => index).filter((index) => index <= lastIndexOfRow(row)),
  );

  const widthPerIndex = width / (scene.features.lastIndex ?? 1);
  const maxDoubled = widthPerIndex > 45 ? 2 : 1;
  const doubled = [...new Set(replaced)].sort((a, b) => a - b).slice(0, maxDoubled);

  const comparedOrCounted = [...findComparedEntries(scene), ...tallies].flatMap(
    ({ index }) => index ?? [],
  );
  return { marked, replaced, doubled, focus: comparedOrCounted[0] ?? doubled[0] };
}

/** Returns the columns, the left edge of the badges, and the right edge of the last column. */
function placeColumns(
  scene: Scene,
  rows: readonly NodeLogRow[],
  { marked, doubled, focus }: NotableIndexes,
  bounds: Box,
) {
  const { features } = scene;
  const { heightPx, besidePx } = measureRows(scene, rows, bounds.width);
  const storePx = features.stores ? storeWidthPx : 0;
  const clashPx = listClashingMarks(scene).length > 0 ? clashWidthPx : 0;
  const roomPx = bounds.width - (badgeWidthPx + storePx + clashPx);

  const required = [...marked, ...doubled];
  if (focus !== undefined) required.push(focus);
  if (features.nextIndex) required.push(...rows.flatMap(({ nextIndex }) => nextIndex ?? []));
  const most = clamp((features.lastIndex ?? 0) + 1, 3, maxColumns);
  const chosen = chooseLogColumns(rows, required, { roomPx, most, doubled, besidePx });

  const widths = chosen.map(({ widthPx }) => widthPx);
  const isCentered = scene.onlyLogs || scene.isCompact;
  const left = leftOf(bounds) + (isCentered ? Math.max(0, roomPx - sum(widths)) / 2 : 0);
  const columns = chosen.map((column, position) => ({
    ...column,
    heightPx,
    left: left + badgeWidthPx + sum(widths.slice(0, position)),
  }));
  return { columns, left, right: left + badgeWidthPx + sum(widths) };
}

/** Draws a column's index, and a tinted band behind the whole column if it is highlighted. */
function drawColumnHeader(
  { first, isGap, left, widthPx }: PlacedColumn,
  { marked, focus }: NotableIndexes,
  top: number,
  height: number,
): Shapes {
  const band = boxFrom(left - 1, top, widthPx + 2, height);
  const at = { x: band.x, y: top + 10 };
  if (isGap) return [text('…', at, mutedFont)];

  const isMarked = marked.includes(first);
  if (!isMarked && first !== focus) return [text(String(first), at, mutedFont)];

  const paint = pictureColor(isMarked ? 'bad' : 'text');
  return [
    rect(band, 7, tint(paint, isMarked ? 0.12 : 0.07)),
    text(String(first), at, { size: 11, isBold: true, fill: paint }),
  ];
}

/** Returns the marks of a contradiction between the entries of at least two nodes. */
function listClashingMarks({ moment }: Scene) {
  const marks = moment.contradiction?.marks.filter(({ index }) => index !== undefined) ?? [];
  const nodes = new Set(marks.map(({ node }) => node));
  return nodes.size > 1 ? marks : [];
}

const isClashing = (scene: Scene, id: string) =>
  listClashingMarks(scene).some(({ node }) => node === id);

/**
 * True if each clashing mark names an entry, and the marked nodes' stores differ. Nodes that
 * applied different entries may still have equal stores, if a later write replaced the value.
 */
function isClashInStores(scene: Scene): boolean {
  const marks = listClashingMarks(scene);
  const stores = new Set(
    marks.map(({ node }) => formatStoreContents(scene.moment.world.states[node] ?? {})),
  );
  const allNameEntries = marks.every(({ entry }) => entry);
  return allNameEntries && stores.size > 1;
}

function drawStore({ node, role, state }: NodeLogRow, box: Box, scene: Scene): Shapes {
  const isMarked = isClashInStores(scene) && isClashing(scene, node);
  // A crashed node has lost its store, which is shown anyway if it is part of the clash.
  const contents = role === 'down' && !isMarked ? undefined : formatStoreContents(state);
  const frame = rect(box, 12, {
    fill: contents ? pictureColor('paper') : undefined,
    ...stroke(pictureColor(isMarked ? 'bad' : 'line'), isMarked ? 2 : 1),
  });
  if (contents === undefined) return [frame, role !== 'down' && text('empty', box, mutedFont)];

  const maxWidthPx = box.width - 4;
  const font = { size: 12, isBold: isMarked, fill: pictureColor(isMarked ? 'bad' : 'text') };
  if (estimatePictureTextWidth(contents, font) > maxWidthPx) font.size = smallestFontPx;
  return [frame, text(truncateToPixels(contents, font, maxWidthPx), box, font)];
}

function drawClashBracket(rowYs: readonly number[], x: number): Shapes {
  const top = rowYs[0];
  const bottom = rowYs.at(-1);
  if (top === undefined || bottom === undefined) return [];

  const right = x + 20;
  const bracket = formatPolylinePath(
    { x: x + 1, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: x + 1, y: bottom },
  );
  return [
    path(bracket, stroke(pictureColor('bad'), 2)),
    keyedGroup('clash', 'logs', { x: right, y: (top + bottom) / 2 }, unequalIcon(origin)),
  ];
}

interface LegendItem {
  readonly label: string;
  readonly draw: (at: Point) => Shape;
}

/** The legend explains only the styles that occur in this picture. */
function listLegendItems(
  scene: Scene,
  rows: readonly NodeLogRow[],
  hasReplacedMarker: boolean,
): LegendItem[] {
  const swatch = (style: ShapeAttributes) => (at: Point) =>
    rect({ ...at, width: 13, height: 10 }, 2.5, style);
  const paper = pictureColor('paper');
  const items = [
    {
      label: 'filled: known to be committed',
      occurs: rows.some(({ entries }) => entries.some(({ committed }) => committed)),
      draw: swatch({ fill: pictureColor('muted') }),
    },
    {
      label: 'compared',
      occurs: findComparedEntries(scene).length > 0,
      draw: swatch({ fill: paper, ...stroke(pictureColor('text'), 2.5) }),
    },
    {
      label: 'not on disk',
      occurs: rows.some((row) => row.unsafeFrom <= lastIndexOfRow(row)),
      draw: swatch({ fill: paper, ...stroke(pictureColor('muted'), 1.2, '2 2') }),
    },
    {
      label: scene.features.disks ? 'gone' : 'deleted',
      occurs: rows.some(({ deleted }) => deleted.length > 0),
      draw: ({ x, y }: Point) => path(`M${x - 6} ${y + 4}l12 -8`, stroke(pictureColor('bad'), 1.8)),
    },
    { label: 'replaces another', occurs: hasReplacedMarker, draw: drawReplacedMarker },
    {
      label: 'nextIndex',
      occurs: scene.features.nextIndex && rows.some(({ nextIndex }) => nextIndex),
      draw: drawNextIndexMarker,
    },
  ];
  return items.filter(({ occurs }) => occurs);
}

/** Draws the items in one line, or in two if necessary. Items that still don't fit are left out. */
function drawLegend(items: readonly LegendItem[], area: Box, preferredLeft: number): Shapes {
  // An item's width includes some space after it, which may stick out of the area.
  const overhangPx = 10;
  const widths = items.map(({ label }) => estimatePictureTextWidth(label, mutedFont) + 27);
  const wrapAt = widths.findIndex(
    (_, position) => sum(widths.slice(0, position + 1)) > area.width + overhangPx,
  );
  const left = clamp(preferredLeft, leftOf(area), rightOf(area) - sum(widths));
  const hasTwoLines = wrapAt >= 0;
  const firstLineY = hasTwoLines ? area.y - 5 : area.y;

  return items.map(({ label, draw }, position) => {
    const isOnSecondLine = hasTwoLines && position >= wrapAt;
    const x = left + sum(widths.slice(isOnSecondLine ? wrapAt : 0, position));
    const y = isOnSecondLine ? area.y + 8 : firstLineY;
    if (x + (widths[position] ?? 0) > rightOf(area) + overhangPx) return undefined;

    const caption = text(label, { x: x + 19, y }, { ...mutedFont, anchor: 'start' });
    return keyedGroup('key', label, origin, draw({ x: x + 8, y }), caption);
  });
}
