// Draws the row of one log: the node's name, its snapshot, its entries, and the marks on them.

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
  /** Of an entry. */
  readonly heightPx: number;
}

/** A node in small. In a flat row, its crown is beside it. */
export function drawRowNodeBadge(
  { node, role, currentTerm }: NodeLogRow,
  at: Point,
  isFlat: boolean,
): Shapes {
  const leads = role === 'leader';
  const isDown = role === 'down';
  const paint = isDown ? pictureColor('muted') : termColor(currentTerm);
  const font = {
    size: node.length > 1 || isFlat ? smallestFontPx : 13,
    isBold: true,
    fill: pictureColor(leads ? 'paper' : isDown ? 'muted' : 'text'),
  };
  const middle = isFlat ? { x: at.x + 7, y: 0 } : { x: at.x, y: leads ? 3 : 0 };
  return [
    circle(middle, isFlat ? 9 : 11.5, {
      fill: leads ? paint : pictureColor(isDown ? 'faint' : 'paper'),
      ...stroke(paint, 1.5, isDown ? '2 3' : undefined),
    }),
    text(truncateToPixels(node, font, 22), middle, font),
    leads && crownIcon(isFlat ? { x: at.x - 10, y: 3 } : { x: at.x, y: -9 }, 0.5),
    isDown && crossIcon(isFlat ? { x: at.x - 9, y: 0 } : { x: at.x + 9, y: -9 }, 3),
  ];
}

/** The places of a column in a row: the whole, or that of a replaced entry and that of the present one. */
function placesOf({ left, widthPx, heightPx, isDouble }: PlacedColumn): { old: Box; now: Box } {
  const width = widthPx / (isDouble ? 2 : 1);
  const at = (x: number) => boxFrom(x + 1.5, -heightPx / 2, width - 3, heightPx);
  return { old: at(left), now: at(left + widthPx - width) };
}

export function drawLogRow(
  row: NodeLogRow,
  columns: readonly PlacedColumn[],
  { features: topics }: Scene,
): Shapes {
  const { entries, deleted, lastIncludedIndex, arriving, state, unsafeFrom } = row;
  const hasTerm = row.currentTerm !== undefined;
  const spanOf = (from: number, to: number) =>
    columns
      .filter(({ first, last }) => first > from && last <= to)
      .flatMap((each) => Object.values(placesOf(each)));
  const discarded = spanOf(0, lastIncludedIndex);
  const coming = spanOf(lastIndexOfRow(row), arriving?.lastIncludedIndex ?? 0);
  const cells = columns.map((column) => {
    const { first, last, isGap } = column;
    const { old, now } = placesOf(column);
    if (
      last <= lastIncludedIndex ||
      (coming.length > 0 &&
        first > lastIndexOfRow(row) &&
        last <= (arriving?.lastIncludedIndex ?? 0))
    ) {
      return undefined;
    }
    const entry =
      first <= lastIndexOfRow(row)
        ? entries[Math.min(last, lastIndexOfRow(row)) - lastIncludedIndex - 1]
        : undefined;
    const gone = deleted.find(({ index }) => index === first);
    // An entry that nothing has replaced stands where the others with its fate do.
    const box = entry && !gone && column.isDouble ? boundingBox([old, now]) : now;
    return [
      gone &&
        (!entry || column.isDouble) &&
        drawEntry(isGap ? undefined : gone, old, { isDeleted: true, hasTerm }),
      entry
        ? drawEntry(isGap ? undefined : entry, box, {
            committed: entry.committed,
            isUnsafe: first >= unsafeFrom,
            says: sayWhose(entry, row, topics),
            hasTerm,
          })
        : !gone && drawEmptySlot(boundingBox([old, now])),
      gone &&
        entry &&
        !column.isDouble &&
        drawReplacedMarker({ x: leftOf(box) + 1, y: topOf(box) + 1 }),
    ];
  });
  return [
    discarded.length > 0 &&
      (state.snapshot === null
        ? drawMissingEntries(boundingBox(discarded))
        : drawSnapshot(
            boundingBox(discarded),
            `snapshot 1–${lastIncludedIndex}`,
            saySnapshot(row, topics, boundingBox(discarded)),
          )),
    arriving &&
      coming.length > 0 &&
      drawSnapshot(
        boundingBox(coming),
        `snapshot 1–${arriving.lastIncludedIndex}`,
        'still arriving',
        arriving.share,
      ),
    cells,
    topics.nextIndex && drawNextIndex(row, columns),
  ];
}

/** Marks an entry that has replaced one for which there is no room. */
export const drawReplacedMarker = (at: Point) =>
  circle(at, 3.5, { fill: pictureColor('text'), ...stroke(pictureColor('paper'), 1.2) });

/** What matters about a snapshot: its voters and what it holds, or else the term of its last entry. */
function saySnapshot(
  { state }: NodeLogRow,
  { members, stores }: Scene['features'],
  { width }: Box,
): string {
  const { snapshot } = state;
  const term = `ends in term ${logOf(state).lastIncludedTerm}`;
  const store = snapshot && formatStoreContents(snapshot);
  const voters = members && snapshot?.configuration?.map((group) => group.join('')).join(' + ');
  const about = voters ? `voters ${voters}` : term;
  if (store && stores && !voters) return store;
  const both = `${store}, ${about}`;
  return store && estimatePictureTextWidth(both, { size: smallestFontPx }) <= width - 4
    ? both
    : about;
}

/** `Ann #1`, in a run about sessions, or for a command that is in a log twice. */
function sayWhose(
  { client, sequence }: Entry,
  { entries }: NodeLogRow,
  { retrier }: Scene['features'],
): string | undefined {
  const alike = entries.filter((each) => each.client === client && each.sequence === sequence);
  return sequence !== undefined && (retrier || alike.length > 1)
    ? `${client} #${sequence}`
    : undefined;
}

/** Where the leader will go on, and from where it has gone back. */
function drawNextIndex(
  { nextIndex = 0, lastNextIndex = 0 }: NodeLogRow,
  columns: readonly PlacedColumn[],
): Shapes {
  const [now, last] = [nextIndex, lastNextIndex].map((index) => {
    const column = columns.find(({ first, isGap }) => first === index && !isGap);
    return column && column.left + column.widthPx / 2;
  });
  const y = (columns[0]?.heightPx ?? 0) / 2 + 5.5;
  return [
    now !== undefined &&
      last !== undefined &&
      last > now &&
      path(`M${last} ${y - 2}v4H${now + 7}`, stroke(pictureColor('text'), 1.2, '2 3')),
    now !== undefined && drawNextIndexMarker({ x: now, y }),
  ];
}

export const drawNextIndexMarker = ({ x, y }: Point) =>
  path(`M${x} ${y - 3.5}l5 7h-10Z`, { fill: pictureColor('text') });

/** A mark is a thick frame with a sign, so that it does not depend on color. */
export function drawEntryMarks(
  row: NodeLogRow,
  columns: readonly PlacedColumn[],
  scene: Scene,
): Shapes {
  return listSceneMarks(scene).map(({ node, index, entry }) => {
    const column = columns.find(({ first, isGap }) => first === index && !isGap);
    if (node !== row.node || !column) return undefined;
    const { old, now } = placesOf(column);
    const gone = row.deleted.find((each) => each.index === index);
    const box = boundingBox(
      !gone
        ? [old, now]
        : entry?.term === gone.term || column.first > lastIndexOfRow(row)
          ? [old]
          : [now],
      1,
    );
    return [
      rect(box, 6, stroke(pictureColor('bad'), 2.5)),
      exclamationIcon({ x: rightOf(box), y: topOf(box) + 5 }),
    ];
  });
}

/** A frame around an entry that the consistency check compares, and on the follower's, the result. */
export function drawComparedEntries(
  row: NodeLogRow,
  columns: readonly PlacedColumn[],
  scene: Scene,
): Shapes {
  return findComparedEntries(scene).map(({ node, index, matches }) => {
    const column = columns.find(({ first, isGap }) => first === index && !isGap);
    if (node !== row.node || !column) return undefined;
    const box = boundingBox(Object.values(placesOf(column)), 1.5);
    const corner = { x: rightOf(box), y: topOf(box) + 6 };
    return [
      rect(box, 6, stroke(pictureColor('text'), 2.5)),
      matches !== undefined && [
        circle(corner, 8.5, {
          fill: pictureColor('paper'),
          ...stroke(pictureColor(matches ? 'good' : 'bad'), 1.5),
        }),
        matches ? checkIcon(corner) : crossIcon(corner, 3.5),
      ],
    ];
  });
}
