// Draws the cells of a log: an entry, an empty slot, or a snapshot. An entry has the color of its
// term. It is filled if it is committed, and dashed if it is deleted or not yet on disk.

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
  /** True if the entry is only in memory. */
  readonly isUnsafe?: boolean;
  readonly isDeleted?: boolean;
  /** Text to show instead of the term. */
  readonly caption?: string | undefined;
  /** False for the entries of a node that has no terms. */
  readonly hasTerm?: boolean;
}

/** A tall entry has its term below its command, and a flat entry has both on one line. */
export const entryHeightsPx = { tall: 30, flat: 19 };

const largeFont = { size: 13, isBold: true };
const captionFont = { size: smallestFontPx };

/** Without an entry, it draws "…", which stands for several entries. */
export function drawEntry(entry: Entry | undefined, box: Box, style: EntryStyle): Shapes {
  const { committed, isUnsafe, isDeleted, hasTerm = true } = style;
  const term = hasTerm ? entry?.term : undefined;
  const paint = entry ? termColor(term) : pictureColor('muted');
  const isFilled = committed && !isDeleted;
  const background = isFilled ? paint : pictureColor('paper');
  const ink = isFilled ? pictureColor('paper') : paint;
  const dashes = isUnsafe || isDeleted ? '3 3' : undefined;

  const command = entry ? abbreviateCommand(entry.command) : '…';
  const caption = entry && hasTerm ? (style.caption ?? formatTerm(entry.term, box)) : undefined;
  return [
    rect(box, 5, { fill: background, ...stroke(paint, 1.3, dashes) }),
    drawEntryText(command, caption, box, ink),
    isDeleted && strikeOut(box),
  ];
}

const isFlatBox = (box: Box) => box.height < entryHeightsPx.tall;

function formatTerm(term: number, box: Box): string {
  const hasSpaceForWord = !isFlatBox(box) && box.width >= 38 && term < 100;
  return hasSpaceForWord ? `term ${term}` : `t${term}`;
}

function drawEntryText(
  command: string,
  caption: string | undefined,
  box: Box,
  fill: string,
): Shapes {
  const isFlat = isFlatBox(box);
  const captionPx = isFlat && caption ? estimatePictureTextWidth(caption, captionFont) + 4 : 0;
  const availablePx = box.width - captionPx;
  const fitsLarge = estimatePictureTextWidth(command, largeFont) + 4 <= availablePx;
  const font = { ...(fitsLarge ? largeFont : smallFont), fill };
  const shownCommand = truncateToPixels(command, font, availablePx - 1);
  if (!caption) return [text(shownCommand, box, font)];

  const commandAt = { x: box.x - captionPx / 2, y: isFlat ? box.y : box.y - 5.5 };
  const captionAt = isFlat
    ? { x: box.x + estimatePictureTextWidth(shownCommand, font) / 2 + 2, y: box.y }
    : { x: box.x, y: box.y + 7.5 };
  return [
    text(shownCommand, commandAt, font),
    text(truncateToPixels(caption, captionFont, box.width), captionAt, { ...captionFont, fill }),
  ];
}

const strikeOut = (box: Box) =>
  path(
    formatPolylinePath(
      { x: leftOf(box) + 1, y: bottomOf(box) - 3 },
      { x: rightOf(box) - 1, y: topOf(box) + 3 },
    ),
    stroke(pictureColor('bad'), 1.8),
  );

/** Draws the hole left by entries that were discarded although no snapshot has replaced them. */
export function drawMissingEntries(box: Box): Shapes {
  const label = box.width > 110 ? 'gone, no snapshot' : 'gone';
  const font = { ...smallFont, fill: pictureColor('bad') };
  return [
    rect(box, 5, stroke(pictureColor('bad'), 1.5, '3 3')),
    text(truncateToPixels(label, font, box.width), box, font),
  ];
}

export const drawEmptySlot = (box: Box) => rect(box, 5, stroke(pictureColor('faint'), 1.2));

/** A snapshot of which only a share (below 1) has arrived is drawn as a progress bar. */
export function drawSnapshot(
  box: Box,
  name: string,
  caption: string | undefined,
  arrivedShare = 1,
): Shapes {
  const gray = pictureColor('muted');
  if (arrivedShare >= 1) {
    return [
      rect(box, 5, { fill: gray }),
      drawSnapshotText(box, name, caption, pictureColor('paper')),
    ];
  }

  const bar = boxFrom(leftOf(box), topOf(box), arrivedShare * box.width, box.height);
  return [
    rect(box, 5, { fill: pictureColor('paper'), ...stroke(gray, 1.3, '3 3') }),
    rect(bar, 5, tint(gray, 0.3)),
    drawSnapshotText(box, name, caption, pictureColor('text')),
  ];
}

function drawSnapshotText(
  box: Box,
  name: string,
  caption: string | undefined,
  fill: string,
): Shapes {
  const isTooNarrowForText = box.width < 54;
  if (isTooNarrowForText) return [cameraIcon(box, fill)];

  const font = { size: 11.5, isBold: true, fill };
  const title = estimatePictureTextWidth(name, font) + 4 <= box.width ? name : 'snapshot';
  const titlePx = estimatePictureTextWidth(title, font);
  const hasIcon = titlePx + 26 <= box.width;
  const y = box.y - (caption ? 5.5 : 0);
  return [
    hasIcon && cameraIcon({ x: box.x - titlePx / 2 - 2, y }, fill),
    text(title, { x: box.x + (hasIcon ? 9 : 0), y }, font),
    caption !== undefined &&
      text(
        truncateToPixels(caption, captionFont, box.width - 4),
        { x: box.x, y: box.y + 7.5 },
        { ...captionFont, fill },
      ),
  ];
}
