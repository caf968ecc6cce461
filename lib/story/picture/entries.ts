// Draws what stands in a log: an entry, a free place, or a snapshot.

import { shortCommand } from '../narrator/messages.ts';
import type { Entry } from '../../node/log.ts';
import { color, termColor } from './colors.ts';
import { smallFont } from './columns.ts';
import type { Box } from './geometry.ts';
import { bottomOf, boxFrom, leftOf, rightOf, topOf } from './geometry.ts';
import { camera } from './icons.ts';
import type { Shapes } from './shapes.ts';
import { fitted, path, rect, smallestPx, stroke, text, through, tint, widthOf } from './shapes.ts';

export interface EntryLook {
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
export const entryPx = { tall: 30, flat: 19 };

const largeFont = { size: 13, isBold: true };

/** Without an entry, it stands for several. */
export function drawEntry(entry: Entry | undefined, box: Box, look: EntryLook): Shapes {
  const { committed = false, isUnsafe, isDeleted, hasTerm = true } = look;
  const paint = entry ? termColor(hasTerm ? entry.term : undefined) : color('muted');
  const isFilled = committed && !isDeleted;
  const fill = isFilled ? color('paper') : paint;
  const command = entry ? shortCommand(entry.command) : '…';
  const isFlat = box.height < entryPx.tall;
  const term =
    entry &&
    hasTerm &&
    (look.says ?? `${!isFlat && box.width >= 38 && entry.term < 100 ? 'term ' : 't'}${entry.term}`);
  const termPx = isFlat && term ? widthOf(term, { size: smallestPx }) + 4 : 0;
  const roomPx = box.width - termPx;
  const font = { ...(widthOf(command, largeFont) + 4 <= roomPx ? largeFont : smallFont), fill };
  const shown = fitted(command, font, roomPx - 1);
  const dashes = isUnsafe || isDeleted ? '3 3' : undefined;
  return [
    rect(box, 5, { fill: isFilled ? paint : color('paper'), ...stroke(paint, 1.3, dashes) }),
    text(shown, { x: box.x - termPx / 2, y: box.y - (term && !isFlat ? 5.5 : 0) }, font),
    term &&
      text(
        fitted(term, { size: smallestPx }, box.width),
        isFlat
          ? { x: box.x + widthOf(shown, font) / 2 + 2, y: box.y }
          : { x: box.x, y: box.y + 7.5 },
        { size: smallestPx, fill },
      ),
    isDeleted && strikeOut(box),
  ].map((each) => each || undefined);
}

const strikeOut = (box: Box) =>
  path(
    through(
      { x: leftOf(box) + 1, y: bottomOf(box) - 3 },
      { x: rightOf(box) - 1, y: topOf(box) + 3 },
    ),
    stroke(color('bad'), 1.8),
  );

/** Entries that were discarded, although no snapshot has replaced them. */
export const drawHole = (box: Box): Shapes => [
  rect(box, 5, stroke(color('bad'), 1.5, '3 3')),
  text(fitted(box.width > 110 ? 'gone, no snapshot' : 'gone', smallFont, box.width), box, {
    ...smallFont,
    fill: color('bad'),
  }),
];

export const drawFree = (box: Box) => rect(box, 5, stroke(color('faint'), 1.2));

/** `share` is how much of it has arrived. */
export function drawSnapshot(box: Box, name: string, says: string | undefined, share = 1): Shapes {
  const isWhole = share >= 1;
  const fill = color(isWhole ? 'paper' : 'text');
  const font = { size: 11.5, isBold: true, fill };
  const title = widthOf(name, font) + 4 <= box.width ? name : 'snapshot';
  const hasIcon = widthOf(title, font) + 26 <= box.width;
  const y = box.y - (says ? 5.5 : 0);
  return [
    rect(
      box,
      5,
      isWhole
        ? { fill: color('muted') }
        : { fill: color('paper'), ...stroke(color('muted'), 1.3, '3 3') },
    ),
    !isWhole &&
      rect(
        boxFrom(leftOf(box), topOf(box), share * box.width, box.height),
        5,
        tint(color('muted'), 0.3),
      ),
    box.width < 54
      ? camera(box, fill)
      : [
          hasIcon && camera({ x: box.x - widthOf(title, font) / 2 - 2, y }, fill),
          text(title, { x: box.x + (hasIcon ? 9 : 0), y }, font),
          says !== undefined &&
            text(
              fitted(says, { size: smallestPx }, box.width - 4),
              { x: box.x, y: box.y + 7.5 },
              { size: smallestPx, fill },
            ),
        ],
  ];
}
