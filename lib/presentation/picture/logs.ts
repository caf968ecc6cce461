// Draws the logs aligned, as the paper does: a row for each node, under a row of indexes, and what each has applied at the right.

import type { Tally } from '../moment/tallies.ts';
import { pictureColor } from './colors.ts';
import { chooseLogColumns, preferredColumnWidthPx, lastIndexOfRow } from './columns.ts';
import { findComparedEntries } from './consistency-check.ts';
import { entryHeightsPx } from './entries.ts';
import type { Box, Point } from './geometry.ts';
import { boxFrom, clamp, leftOf, rightOf, sum } from './geometry.ts';
import { unequalIcon } from './icons.ts';
import type { NodeLogRow } from './log-contents.ts';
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
import type { Shape, Shapes } from './shapes.ts';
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

const namePx = 34;
const storePx = 72;
const clashPx = 32;
const headPx = 20;
const keyPx = 22;
const mostColumns = 14;
const quiet = { size: 11, fill: pictureColor('muted') };

/** The sizes of a row. In a compact picture, short logs use the width of their empty cells to put each entry on one line. */
function sizesOf(
  { features: topics, isCompact }: Scene,
  rows: readonly NodeLogRow[],
  width: number,
) {
  const { lastIndex = 0, nextIndex, conflicts, members, stores, retrier } = topics;
  const indexes = Math.max(1, lastIndex + (nextIndex ? 1 : 0));
  const termPx = retrier ? 42 : 16;
  const neededPx = (indexes + (conflicts ? 1 : 0)) * ((members ? 56 : 36) + termPx);
  const isFlat =
    isCompact === true &&
    neededPx <= width - namePx - (stores ? storePx : 0) &&
    rows.every((row) => row.lastIncludedIndex === 0 && !row.arriving);
  const heightPx = isFlat ? entryHeightsPx.flat : entryHeightsPx.tall;
  return {
    isFlat,
    heightPx,
    rowPx: heightPx + (nextIndex ? 12 : isFlat ? 4 : 5),
    besidePx: isFlat ? termPx : 0,
  };
}

const clashingIn = (scene: Scene) => {
  const marks = scene.moment.contradiction?.marks.filter(({ index }) => index !== undefined) ?? [];
  return new Set(marks.map(({ node }) => node)).size > 1 ? marks : [];
};

/** Nodes that have applied different entries may still have equal stores, if a later write has replaced the value. */
function isClashInStores(scene: Scene): boolean {
  const marks = clashingIn(scene);
  const stores = new Set(
    marks.map(({ node }) => formatStoreContents(scene.moment.world.states[node] ?? {})),
  );
  return marks.every(({ entry }) => entry) && stores.size !== 1;
}

const besidePxOf = (scene: Scene) =>
  namePx + (scene.features.stores ? storePx : 0) + (clashingIn(scene).length > 0 ? clashPx : 0);

/** The width that the logs would like throughout their run. */
export function measureLogsWidth({ features: topics }: Scene): number {
  const { lastIndex = 0, stores, members, conflicts, nextIndex } = topics;
  const columns = clamp(lastIndex + (nextIndex ? 1 : 0), 3, mostColumns) + (conflicts ? 1.5 : 0);
  return (
    namePx + 4 + (stores ? storePx : 0) + columns * preferredColumnWidthPx + (members ? 60 : 0)
  );
}

export const measureLogsHeight = (
  scene: Scene,
  rows: readonly NodeLogRow[],
  width: number,
): number => headPx + rows.length * sizesOf(scene, rows, width).rowPx + keyPx;

export function drawLogs(
  scene: Scene,
  rows: readonly NodeLogRow[],
  tallies: readonly Tally[],
  room: Box,
): Shape {
  const { features: topics } = scene;
  const { isFlat, heightPx, rowPx, besidePx } = sizesOf(scene, rows, room.width);
  const marked = listSceneMarks(scene).flatMap(({ index }) => index || []);
  const counted = [...findComparedEntries(scene), ...tallies]
    .flatMap(({ index }) => index ?? [])
    .slice(0, 1);
  const replaced = rows.flatMap((row) =>
    row.deleted.flatMap(({ index }) => (index <= lastIndexOfRow(row) ? index : [])),
  );
  const doubled = [...new Set(replaced)]
    .sort((a, b) => a - b)
    .slice(0, room.width / (topics.lastIndex ?? 1) > 45 ? 2 : 1);
  const focus = counted[0] ?? doubled[0];
  const roomPx = room.width - besidePxOf(scene);
  const next = topics.nextIndex ? rows.flatMap(({ nextIndex }) => nextIndex ?? []) : [];
  const wanted = [...marked, ...counted, ...doubled, ...next];
  const plain = chooseLogColumns(rows, wanted, {
    roomPx,
    most: clamp((topics.lastIndex ?? 0) + 1, 3, mostColumns),
    doubled,
    besidePx,
  });
  const widths = plain.map(({ widthPx }) => widthPx);
  const left =
    leftOf(room) + (scene.onlyLogs || scene.isCompact ? Math.max(0, roomPx - sum(widths)) / 2 : 0);
  const columns = plain.map((column, place) => ({
    ...column,
    heightPx,
    left: left + namePx + sum(widths.slice(0, place)),
  }));
  const top = room.y - measureLogsHeight(scene, rows, room.width) / 2;
  const right = left + namePx + sum(widths);
  // The sign stands beside what contradicts: what the nodes have applied, or only their logs.
  const stores = right + (isClashInStores(scene) ? 0 : clashPx);
  const yOf = (place: number) => top + headPx + place * rowPx + heightPx / 2 + 2;
  const heads = columns.map(({ first, isGap, left: x, widthPx }) => {
    const paint =
      !isGap &&
      (marked.includes(first) ? pictureColor('bad') : first === focus && pictureColor('text'));
    const band = boxFrom(x - 1, top, widthPx + 2, headPx + rows.length * rowPx + 2);
    return [
      paint && rect(band, 7, tint(paint, paint === pictureColor('bad') ? 0.12 : 0.07)),
      text(
        isGap ? '…' : String(first),
        { x: band.x, y: top + 10 },
        paint ? { size: 11, isBold: true, fill: paint } : quiet,
      ),
    ].map((each) => each || undefined);
  });
  const clashing = rows.flatMap(({ node }, place) =>
    clashingIn(scene).some((each) => each.node === node) ? yOf(place) : [],
  );
  return group(
    { class: 'logs' },
    heads,
    text('index', { x: left + 14, y: top + 10 }, quiet),
    topics.stores && text('applied', { x: stores + storePx / 2 + 3, y: top + 10 }, quiet),
    rows.map((row, place) =>
      keyedGroup(
        'row',
        row.node,
        { x: 0, y: yOf(place) },
        drawRowNodeBadge(row, { x: left + 14, y: 0 }, isFlat),
        group(
          { opacity: row.role === 'down' ? '0.55' : undefined },
          drawLogRow(row, columns, scene),
        ),
        drawEntryMarks(row, columns, scene),
        drawComparedEntries(row, columns, scene),
        topics.stores &&
          drawStore(
            row,
            {
              x: stores + storePx / 2 + 3,
              y: 0,
              width: storePx - 10,
              height: Math.min(24, heightPx),
            },
            scene,
          ),
      ),
    ),
    drawClash(clashing, stores === right && topics.stores ? right + storePx : right),
    drawKey(
      scene,
      rows,
      boxFrom(leftOf(room), yOf(rows.length) - heightPx / 2, room.width, keyPx),
      left,
      columns.some(({ first, isDouble }) => !isDouble && replaced.includes(first)),
    ),
  );
}

function drawStore({ node, role, state }: NodeLogRow, box: Box, scene: Scene): Shapes {
  const isMarked = isClashInStores(scene) && clashingIn(scene).some((each) => each.node === node);
  const says = role === 'down' && !isMarked ? undefined : formatStoreContents(state);
  const font = { size: 12, isBold: isMarked, fill: pictureColor(isMarked ? 'bad' : 'text') };
  const sized =
    says && estimatePictureTextWidth(says, font) > box.width - 4
      ? { ...font, size: smallestFontPx }
      : font;
  return [
    rect(box, 12, {
      fill: says ? pictureColor('paper') : undefined,
      ...stroke(pictureColor(isMarked ? 'bad' : 'line'), isMarked ? 2 : 1),
    }),
    says === undefined && role !== 'down' && text('empty', box, quiet),
    says !== undefined && text(truncateToPixels(says, sized, box.width - 4), box, sized),
  ];
}

/** Joins the rows that contradict each other. */
function drawClash(ys: readonly number[], x: number): Shapes {
  const first = ys[0];
  const last = ys.at(-1);
  if (first === undefined || last === undefined) return [];
  const far = x + 20;
  const bracket = formatPolylinePath(
    { x: x + 1, y: first },
    { x: far, y: first },
    { x: far, y: last },
    { x: x + 1, y: last },
  );
  return [
    path(bracket, stroke(pictureColor('bad'), 2)),
    keyedGroup('clash', 'logs', { x: far, y: (first + last) / 2 }, unequalIcon(origin)),
  ];
}

/** What the looks mean that occur, in two lines if one is too short. */
function drawKey(
  scene: Scene,
  rows: readonly NodeLogRow[],
  room: Box,
  left: number,
  hasReplaced: boolean,
): Shapes {
  const entries = rows.flatMap((row) => row.entries);
  const swatch = (look: Parameters<typeof rect>[2]) => (at: Point) =>
    rect({ ...at, width: 13, height: 10 }, 2.5, look);
  const outline = (dashes?: string) =>
    swatch({ fill: pictureColor('paper'), ...stroke(pictureColor('muted'), 1.2, dashes) });
  const signs = [
    {
      says: 'filled: known to be committed',
      occurs: entries.some(({ committed }) => committed),
      draw: swatch({ fill: pictureColor('muted') }),
    },
    {
      says: 'compared',
      occurs: findComparedEntries(scene).length > 0,
      draw: swatch({ fill: pictureColor('paper'), ...stroke(pictureColor('text'), 2.5) }),
    },
    {
      says: 'not on disk',
      occurs: rows.some((row) => row.unsafeFrom <= lastIndexOfRow(row)),
      draw: outline('2 2'),
    },
    {
      says: scene.features.disks ? 'gone' : 'deleted',
      occurs: rows.some(({ deleted }) => deleted.length > 0),
      draw: ({ x, y }: Point) => path(`M${x - 6} ${y + 4}l12 -8`, stroke(pictureColor('bad'), 1.8)),
    },
    { says: 'replaces another', occurs: hasReplaced, draw: drawReplacedMarker },
    {
      says: 'nextIndex',
      occurs: scene.features.nextIndex && rows.some(({ nextIndex }) => nextIndex),
      draw: drawNextIndexMarker,
    },
  ].filter(({ occurs }) => occurs);
  const widths = signs.map(({ says }) => estimatePictureTextWidth(says, quiet) + 27);
  const wrapAt = widths.findIndex((_, place) => sum(widths.slice(0, place + 1)) > room.width + 10);
  const start = Math.max(leftOf(room), Math.min(left + namePx, rightOf(room) - sum(widths)));
  return signs.map(({ says, draw }, place) => {
    const isBelow = wrapAt >= 0 && place >= wrapAt;
    const x = start + sum(widths.slice(isBelow ? wrapAt : 0, place));
    const y = room.y + (wrapAt < 0 ? 0 : isBelow ? 8 : -5);
    return (
      x + (widths[place] ?? 0) <= rightOf(room) + 10 &&
      keyedGroup(
        'key',
        says,
        origin,
        draw({ x: x + 8, y }),
        text(says, { x: x + 19, y }, { ...quiet, anchor: 'start' }),
      )
    );
  });
}
