// Small icons, each centered on a point unless noted. They are drawn as paths, because not every
// font has such characters.

import { pictureColor } from './colors.ts';
import type { Point } from './geometry.ts';
import type { Shape } from './shapes.ts';
import { circle, translatedGroup, origin, path, stroke } from './shapes.ts';

export const checkIcon = (at: Point, paint = pictureColor('good')): Shape =>
  translatedGroup(at, path('M-4.5 0L-1.5 3.5L4.5 -4', stroke(paint, 2)));

export const crossIcon = (at: Point, halfSizePx = 4, paint = pictureColor('bad')): Shape =>
  translatedGroup(
    at,
    path(
      `M${-halfSizePx} ${-halfSizePx}L${halfSizePx} ${halfSizePx}M${halfSizePx} ${-halfSizePx}L${-halfSizePx} ${halfSizePx}`,
      stroke(paint, halfSizePx > 4 ? 2.5 : 2),
    ),
  );

export const hourglassIcon = (at: Point, paint = pictureColor('slow')): Shape =>
  translatedGroup(at, path('M-3.5 -4.5H3.5L-3.5 4.5H3.5Z', { fill: paint, ...stroke(paint, 1) }));

/** Points to the right at zero degrees. */
export const arrowheadIcon = (at: Point, degrees: number, paint: string, scale = 1): Shape =>
  translatedGroup(
    at,
    path('M-5 -4.5L5 0L-5 4.5L-2.5 0Z', {
      fill: paint,
      transform: `rotate(${degrees})${scale === 1 ? '' : ` scale(${scale})`}`,
    }),
  );

/**
 * `at` is the middle of the base. The target of a leadership transfer gets a "promised" outline.
 */
export const crownIcon = (at: Point, scale = 1, isPromised = false): Shape =>
  translatedGroup(
    at,
    path('M-11 0L-14 -14L-6.5 -8.5L0 -17L6.5 -8.5L14 -14L11 0Z', {
      fill: isPromised ? undefined : pictureColor('gold'),
      ...stroke(pictureColor('slow'), 1.2, isPromised ? '2 3' : undefined),
      transform: scale === 1 ? undefined : `scale(${scale})`,
    }),
  );

export const personIcon = (at: Point, paint: string): Shape =>
  translatedGroup(
    at,
    circle({ x: 0, y: -8 }, 6, { fill: paint }),
    path('M-11 11a11 11 0 0 1 22 0Z', { fill: paint }),
  );

export const cameraIcon = (at: Point, paint: string): Shape =>
  translatedGroup(
    at,
    path('M-7 -3h3l1.5 -2h5l1.5 2h3v8h-14Z', stroke(paint, 1.3)),
    circle({ x: 0, y: 0.7 }, 2.2, stroke(paint, 1.3)),
  );

export const shieldIcon = (at: Point, paint: string): Shape =>
  translatedGroup(at, path('M0 -6L5 -4V0Q5 4.5 0 6.5Q-5 4.5 -5 0V-4Z', { fill: paint }));

export const clockIcon = (at: Point, paint: string): Shape =>
  translatedGroup(
    at,
    circle(origin, 5, stroke(paint, 1.3)),
    path('M0 -2.5V0L2 1.5', stroke(paint, 1.3)),
  );

/** A "≠" sign, which goes between two things that contradict each other. */
export const unequalIcon = (at: Point): Shape =>
  translatedGroup(
    at,
    circle(origin, 11, { fill: pictureColor('bad') }),
    path('M-5.5 -2.5H5.5M-5.5 2.5H5.5M3 -6.5L-3 6.5', stroke(pictureColor('paper'), 1.8)),
  );

/** A "!" sign, which marks something that is wrong. */
export const exclamationIcon = (
  at: Point,
  paint = pictureColor('bad'),
  ink = pictureColor('paper'),
): Shape =>
  translatedGroup(
    at,
    circle(origin, 8, { fill: paint }),
    path('M0 -4V0.5M0 4V4.1', stroke(ink, 2.2)),
  );
