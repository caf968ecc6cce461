// The elements of a picture as plain data, which becomes either the text of an SVG file or elements in a page.

import { toPrintableLine } from '../diagram/markup.ts';
import { pictureColor } from './colors.ts';
import type { Box, Curve, Point } from './geometry.ts';
import { leftOf, sum, topOf } from './geometry.ts';

export type ShapeAttributes = Readonly<Record<string, string | number | undefined>>;

export interface Shape {
  readonly tag: string;
  readonly attributes: ShapeAttributes;
  readonly children?: readonly Shape[] | string;
  /** Where the origin of a group is. In a page, it glides to a new place. */
  readonly at?: Point;
  /** Tells a page which element of the last picture this is. */
  readonly key?: string;
}

/** Shapes, of which some may be left out. */
export type Shapes = readonly (Shape | false | undefined | Shapes)[];

const flat = (shapes: Shapes): Shape[] =>
  shapes.flatMap((each) => (!each ? [] : 'tag' in each ? each : flat(each)));

export const group = (attributes: ShapeAttributes, ...shapes: Shapes): Shape => ({
  tag: 'g',
  attributes,
  children: flat(shapes),
});

/** Something that stands by itself, and must cover no other part. */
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

export const rect = (box: Box, rx: number, look: ShapeAttributes): Shape => ({
  tag: 'rect',
  attributes: { x: leftOf(box), y: topOf(box), width: box.width, height: box.height, rx, ...look },
});

export const circle = ({ x, y }: Point, r: number, look: ShapeAttributes): Shape => ({
  tag: 'circle',
  attributes: { cx: x || undefined, cy: y || undefined, r, ...look },
});

export const path = (d: string, look: ShapeAttributes): Shape => ({
  tag: 'path',
  attributes: { d, ...look },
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

const at = ({ x, y }: Point) => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;

export const formatPolylinePath = (...points: readonly Point[]): string =>
  `M${points.map(at).join('L')}`;

export const formatBezierPath = ({ from, control, to }: Curve): string =>
  `M${at(from)}Q${at(control)} ${at(to)}`;

/** The smallest type in a picture. A phone shows it at nine tenths of that, or more. */
export const smallestFontPx = 11;

export interface Font {
  readonly size: number;
  readonly isBold?: boolean;
  readonly fill?: string;
  readonly anchor?: 'start' | 'end';
}

/** A line of text whose middle is at this height. */
export const text = (says: string, { x, y }: Point, font: Font): Shape => ({
  tag: 'text',
  attributes: {
    x: x || undefined,
    y: y + 0.35 * font.size,
    'font-size': font.size,
    'font-weight': font.isBold ? 'bold' : undefined,
    'text-anchor': font.anchor,
    fill: font.fill ?? pictureColor('text'),
  },
  children: says,
});

/** Fonts with the same widths, of which every system has one. */
export const fontFamily = "Helvetica,Arial,'Liberation Sans',sans-serif";

function emsOf(letter: string): number {
  if (" ijlft.,:;'!I/".includes(letter)) return 0.29;
  if ('r-()'.includes(letter)) return 0.35;
  if ('mwMW…'.includes(letter) || letter > '\u2e7f') return 0.92;
  return letter >= 'A' && letter <= 'Z' ? 0.71 : 0.57;
}

/** A pure function can't measure text, so this is an estimate. */
export const estimatePictureTextWidth = (says: string, { size, isBold }: Font): number =>
  Math.ceil(sum([...toPrintableLine(says)].map(emsOf)) * size * (isBold ? 1.06 : 1));

/** The text, or as much of it as fits. */
export function truncateToPixels(says: string, font: Font, roomPx: number): string {
  if (estimatePictureTextWidth(says, font) <= roomPx) return says;
  let letters = [...says].slice(0, Math.ceil(roomPx / (0.29 * font.size)));
  while (letters.length > 1 && estimatePictureTextWidth(`${letters.join('')}…`, font) > roomPx) {
    letters = letters.slice(0, -1);
  }
  return `${letters.join('')}…`;
}
