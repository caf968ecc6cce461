// Builds SVG elements as plain data, which later becomes either the text of an SVG file or elements
// in a web page. It also estimates the width of text, because drawing has no browser to measure it.

import { toPrintableLine } from '../diagram/markup.ts';
import { pictureColor } from './colors.ts';
import type { Box, Curve, Point } from './geometry.ts';
import { leftOf, sum, topOf } from './geometry.ts';

export type ShapeAttributes = Readonly<Record<string, string | number | undefined>>;

export interface Shape {
  readonly tag: string;
  readonly attributes: ShapeAttributes;
  readonly children?: readonly Shape[] | string;
  /** The position of a group's origin. In a page, the group glides when the position changes. */
  readonly at?: Point;
  /** Lets a page match this shape with the same element of the previous picture. */
  readonly key?: string;
}

/** A nested list in which `false` and `undefined` are skipped, as in `[isDown && cross]`. */
export type Shapes = readonly (Shape | false | undefined | Shapes)[];

function flattenShapes(shapes: Shapes): Shape[] {
  return shapes.flatMap((item) => {
    if (!item) return [];
    return 'tag' in item ? item : flattenShapes(item);
  });
}

export const group = (attributes: ShapeAttributes, ...shapes: Shapes): Shape => ({
  tag: 'g',
  attributes,
  children: flattenShapes(shapes),
});

/**
 * Groups the shapes of one object, such as a node or a message, which must not cover another such
 * object. `kind` lists CSS classes. Only the first goes into the key, so a `message held` keeps its
 * identity when it becomes a `message flying`.
 */
export const keyedGroup = (kind: string, key: string, at: Point, ...shapes: Shapes): Shape => ({
  ...group({ class: `part ${kind}` }, shapes),
  key: `${kind.split(' ')[0]} ${key}`,
  at: { x: at.x, y: at.y },
});

export const origin: Point = { x: 0, y: 0 };

export const translatedGroup = (at: Point, ...shapes: Shapes): Shape => ({
  ...group({}, shapes),
  at,
});

export const rect = (box: Box, rx: number, style: ShapeAttributes): Shape => ({
  tag: 'rect',
  attributes: { x: leftOf(box), y: topOf(box), width: box.width, height: box.height, rx, ...style },
});

/** A coordinate of 0 is SVG's default, so it is left out, here and in `text`. */
export const circle = ({ x, y }: Point, r: number, style: ShapeAttributes): Shape => ({
  tag: 'circle',
  attributes: { cx: x || undefined, cy: y || undefined, r, ...style },
});

export const path = (d: string, style: ShapeAttributes): Shape => ({
  tag: 'path',
  attributes: { d, ...style },
});

export const stroke = (paint: string, width = 1.5, dashes?: string): ShapeAttributes => ({
  stroke: paint,
  'stroke-width': width,
  'stroke-dasharray': dashes,
});

export const tint = (paint: string, opacity = 0.08): ShapeAttributes => ({
  fill: paint,
  'fill-opacity': String(opacity),
});

const formatPoint = ({ x, y }: Point) => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;

export const formatPolylinePath = (...points: readonly Point[]): string =>
  `M${points.map(formatPoint).join('L')}`;

export const formatBezierPath = ({ from, control, to }: Curve): string =>
  `M${formatPoint(from)}Q${formatPoint(control)} ${formatPoint(to)}`;

/** The smallest font size in a picture. A phone shows it at 90% of this size, or more. */
export const smallestFontPx = 11;

export interface Font {
  readonly size: number;
  readonly isBold?: boolean;
  readonly fill?: string;
  readonly anchor?: 'start' | 'end';
}

/** Draws a line of text, vertically centered on `y`. SVG positions the baseline, 0.35 em lower. */
export const text = (content: string, { x, y }: Point, font: Font): Shape => ({
  tag: 'text',
  attributes: {
    x: x || undefined,
    y: y + 0.35 * font.size,
    'font-size': font.size,
    'font-weight': font.isBold ? 'bold' : undefined,
    'text-anchor': font.anchor,
    fill: font.fill ?? pictureColor('text'),
  },
  children: content,
});

/** These fonts have the same letter widths, and every system has one of them. */
export const fontFamily = "Helvetica,Arial,'Liberation Sans',sans-serif";

const narrowestLetterEms = 0.29;

function estimateLetterEms(letter: string): number {
  if (" ijlft.,:;'!I/".includes(letter)) return narrowestLetterEms;
  if ('r-()'.includes(letter)) return 0.35;
  // The wide East Asian scripts begin at U+2E80, and most emoji come after them.
  if ('mwMW…'.includes(letter) || letter > '\u2e7f') return 0.92;
  return letter >= 'A' && letter <= 'Z' ? 0.71 : 0.57;
}

export function estimatePictureTextWidth(content: string, { size, isBold }: Font): number {
  const ems = sum([...toPrintableLine(content)].map(estimateLetterEms));
  return Math.ceil(ems * size * (isBold ? 1.06 : 1));
}

/** Returns the text if it fits, and otherwise as much of it as fits before an ellipsis. */
export function truncateToPixels(content: string, font: Font, maxWidthPx: number): string {
  const isTooWide = (candidate: string) => estimatePictureTextWidth(candidate, font) > maxWidthPx;
  if (estimatePictureTextWidth(content, font) <= maxWidthPx) return content;

  // No more letters than this can fit, so a huge text needn't be shortened one letter at a time.
  const maxLetters = Math.ceil(maxWidthPx / (narrowestLetterEms * font.size));
  const letters = [...content].slice(0, maxLetters);
  while (letters.length > 1 && isTooWide(`${letters.join('')}…`)) letters.pop();
  return `${letters.join('')}…`;
}
