// Draws what stands in a log: an entry, a free place, or a snapshot.

import { abbreviateCommand } from '../narrator/messages.ts';
import type { Entry } from '../../node/log.ts';
import { pictureColor, termColor } from './colors.ts';
import { smallFont } from './columns.ts';
import type { Box } from './geometry.ts';
import { bottomOf, boxFrom, leftOf, rightOf, topOf } from './geometry.ts';
import { cameraIcon } from './icons.ts';
import type { Shapes } from './shapes.ts';
import {
  truncateToPixels,
  path,
  rect,
  smallestFontPx,
  stroke,
  text,
  formatPolylinePath,
  tint,
  estimatePictureTextWidth,
} from './shapes.ts';

export interface EntryStyle {
  readonly committed?: boolean;
  /** Only in memory. */
  readonly isUnsafe?: boolean;
  readonly isDeleted?: boolean;
  /** Takes the place of the term. */
  readonly says?: string | undefined;
  /** Nodes without terms have entries without one. */
  readonly hasTerm?: boolean;
}

/** The height of an entry with its term below its command, and of one with both in a line. */
export const entryHeightsPx = { tall: 30, flat: 19 };

const largeFont = { size: 13, isBold: true };

/** Without an entry, it stands for several. */
export function drawEntry(entry: Entry | undefined, box: Box, look: EntryStyle): Shapes {
  const { committed = false, isUnsafe, isDeleted, hasTerm = true } = look;
  const paint = entry ? termColor(hasTerm ? entry.term : undefined) : pictureColor('muted');
  const isFilled = committed && !isDeleted;
  const fill = isFilled ? pictureColor('paper') : paint;
  const command = entry ? abbreviateCommand(entry.command) : '…';
  const isFlat = box.height < entryHeightsPx.tall;
  const term =
    entry &&
    hasTerm &&
    (look.says ?? `${!isFlat && box.width >= 38 && entry.term < 100 ? 'term ' : 't'}${entry.term}`);
  const termPx = isFlat && term ? estimatePictureTextWidth(term, { size: smallestFontPx }) + 4 : 0;
  const roomPx = box.width - termPx;
  const font = {
    ...(estimatePictureTextWidth(command, largeFont) + 4 <= roomPx ? largeFont : smallFont),
    fill,
  };
  const shown = truncateToPixels(command, font, roomPx - 1);
  const dashes = isUnsafe || isDeleted ? '3 3' : undefined;
  return [
    rect(box, 5, { fill: isFilled ? paint : pictureColor('paper'), ...stroke(paint, 1.3, dashes) }),
    text(shown, { x: box.x - termPx / 2, y: box.y - (term && !isFlat ? 5.5 : 0) }, font),
    term &&
      text(
        truncateToPixels(term, { size: smallestFontPx }, box.width),
        isFlat
          ? { x: box.x + estimatePictureTextWidth(shown, font) / 2 + 2, y: box.y }
          : { x: box.x, y: box.y + 7.5 },
        { size: smallestFontPx, fill },
      ),
    isDeleted && strikeOut(box),
  ].map((each) => each || undefined);
}

const strikeOut = (box: Box) =>
  path(
    formatPolylinePath(
      { x: leftOf(box) + 1, y: bottomOf(box) - 3 },
      { x: rightOf(box) - 1, y: topOf(box) + 3 },
    ),
    stroke(pictureColor('bad'), 1.8),
  );

/** Entries that were discarded, although no snapshot has replaced them. */
export const drawMissingEntries = (box: Box): Shapes => [
  rect(box, 5, stroke(pictureColor('bad'), 1.5, '3 3')),
  text(
    truncateToPixels(box.width > 110 ? 'gone, no snapshot' : 'gone', smallFont, box.width),
    box,
    {
      ...smallFont,
      fill: pictureColor('bad'),
    },
  ),
];

export const drawEmptySlot = (box: Box) => rect(box, 5, stroke(pictureColor('faint'), 1.2));

/** `share` is how much of it has arrived. */
export function drawSnapshot(box: Box, name: string, says: string | undefined, share = 1): Shapes {
  const isWhole = share >= 1;
  const fill = pictureColor(isWhole ? 'paper' : 'text');
  const font = { size: 11.5, isBold: true, fill };
  const title = estimatePictureTextWidth(name, font) + 4 <= box.width ? name : 'snapshot';
  const hasIcon = estimatePictureTextWidth(title, font) + 26 <= box.width;
  const y = box.y - (says ? 5.5 : 0);
  return [
    rect(
      box,
      5,
      isWhole
        ? { fill: pictureColor('muted') }
        : { fill: pictureColor('paper'), ...stroke(pictureColor('muted'), 1.3, '3 3') },
    ),
    !isWhole &&
      rect(
        boxFrom(leftOf(box), topOf(box), share * box.width, box.height),
        5,
        tint(pictureColor('muted'), 0.3),
      ),
    box.width < 54
      ? cameraIcon(box, fill)
      : [
          hasIcon &&
            cameraIcon({ x: box.x - estimatePictureTextWidth(title, font) / 2 - 2, y }, fill),
          text(title, { x: box.x + (hasIcon ? 9 : 0), y }, font),
          says !== undefined &&
            text(
              truncateToPixels(says, { size: smallestFontPx }, box.width - 4),
              { x: box.x, y: box.y + 7.5 },
              { size: smallestFontPx, fill },
            ),
        ],
  ];
}
