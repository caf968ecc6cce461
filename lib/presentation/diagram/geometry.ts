// Geometry for placing arrows and labels in a space-time diagram so that they don't collide. The
// basic types are in ../picture/geometry.ts. Note that the x and y of a `Box` are its center.

import type { Box, Curve, Point } from '../picture/geometry.ts';
import { pointOnCurve } from '../picture/geometry.ts';

export const distance = (one: Point, other: Point) => Math.hypot(one.x - other.x, one.y - other.y);

/** Returns Infinity if there are no other points. */
export const distanceToNearest = (point: Point, others: readonly Point[]): number =>
  Math.sqrt(
    others.reduce(
      (least, { x, y }) => Math.min(least, (x - point.x) ** 2 + (y - point.y) ** 2),
      Infinity,
    ),
  );

/** A point is treated as a box of size zero. Edges that merely touch do not overlap. */
export const overlapsBoxOrPoint = (one: Box, other: Point & Partial<Box>): boolean =>
  2 * Math.abs(one.x - other.x) < one.width + (other.width ?? 0) &&
  2 * Math.abs(one.y - other.y) < one.height + (other.height ?? 0);

/** Returns the point at a distance of `length` from `from`, in the direction of `to`. */
export function pointToward(from: Point, to: Point, length: number): Point {
  const fraction = length / Math.max(distance(from, to), 1);
  return { x: from.x + fraction * (to.x - from.x), y: from.y + fraction * (to.y - from.y) };
}

/** Returns points about 5 pixels apart, which stand in for the curve in collision tests. */
export function sampleCurve(curve: Curve): Point[] {
  const count = Math.ceil(distance(curve.from, curve.to) / 5) + 1;
  return Array.from({ length: count + 1 }, (_, position) => pointOnCurve(curve, position / count));
}

/** Returns the cheapest choice, and the earliest if there is a tie. Costs must not be negative. */
export function pickCheapest<T>(first: T, others: readonly T[], costOf: (each: T) => number): T {
  let best = { choice: first, cost: costOf(first) };
  for (const choice of others) {
    if (best.cost === 0) break;
    const cost = costOf(choice);
    if (cost < best.cost) best = { choice, cost };
  }
  return best.choice;
}
