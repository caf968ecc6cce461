// What only diagrams compute with points, boxes, and curves.

import type { Box, Curve, Point } from '../picture/geometry.ts';
import { pointOnCurve } from '../picture/geometry.ts';

export const distance = (one: Point, other: Point) => Math.hypot(one.x - other.x, one.y - other.y);

/** The distance to the nearest of the others. */
export const distanceToNearest = (point: Point, others: readonly Point[]): number =>
  Math.sqrt(
    others.reduce(
      (least, { x, y }) => Math.min(least, (x - point.x) ** 2 + (y - point.y) ** 2),
      Infinity,
    ),
  );

/** A point is a box without a size. */
export const overlapsBoxOrPoint = (one: Box, other: Point & Partial<Box>): boolean =>
  2 * Math.abs(one.x - other.x) < one.width + (other.width ?? 0) &&
  2 * Math.abs(one.y - other.y) < one.height + (other.height ?? 0);

/** The point that is this far from `from`, on the way to `to`. */
export function pointToward(from: Point, to: Point, length: number): Point {
  const part = length / Math.max(distance(from, to), 1);
  return { x: from.x + part * (to.x - from.x), y: from.y + part * (to.y - from.y) };
}

/** Points along a curve, close enough to stand for it. */
export function sampleCurve(curve: Curve): Point[] {
  const count = Math.ceil(distance(curve.from, curve.to) / 5) + 1;
  return Array.from({ length: count + 1 }, (_, place) => pointOnCurve(curve, place / count));
}

/** The first of the cheapest. */
export function pickCheapest<T>(first: T, others: readonly T[], costOf: (each: T) => number): T {
  let best = { choice: first, cost: costOf(first) };
  for (const choice of others) {
    if (best.cost === 0) break;
    const cost = costOf(choice);
    if (cost < best.cost) best = { choice, cost };
  }
  return best.choice;
}
