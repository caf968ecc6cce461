// Points, boxes, and curves, in the pixels of a picture. As in SVG, y grows downward. A `progress`
// is a position along a line or a curve, from 0 at its start to 1 at its end.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface PixelSize {
  readonly width: number;
  readonly height: number;
}

/** A rectangle whose `x` and `y` are its center, not its corner. */
export interface Box extends Point, PixelSize {}

export const clamp = (value: number, low: number, high: number): number =>
  Math.max(low, Math.min(high, value));

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

export const boxFrom = (left: number, top: number, width: number, height: number): Box => ({
  x: left + width / 2,
  y: top + height / 2,
  width,
  height,
});

export const leftOf = ({ x, width }: Box): number => x - width / 2;
export const rightOf = ({ x, width }: Box): number => x + width / 2;
export const topOf = ({ y, height }: Box): number => y - height / 2;
export const bottomOf = ({ y, height }: Box): number => y + height / 2;

export function boundingBox(boxes: readonly Box[], margin = 0): Box {
  const left = Math.min(...boxes.map(leftOf));
  const top = Math.min(...boxes.map(topOf));
  const right = Math.max(...boxes.map(rightOf));
  const bottom = Math.max(...boxes.map(bottomOf));
  return boxFrom(left - margin, top - margin, right - left + 2 * margin, bottom - top + 2 * margin);
}

export const boxesOverlap = (one: Box, other: Box): boolean =>
  Math.abs(one.x - other.x) < (one.width + other.width) / 2 &&
  Math.abs(one.y - other.y) < (one.height + other.height) / 2;

export const boxContains = (box: Box, { x, y }: Point): boolean =>
  Math.abs(box.x - x) <= box.width / 2 && Math.abs(box.y - y) <= box.height / 2;

/** Returns a point on a line, moved `rightPx` to the right of the direction of travel. */
export function pointBetween(from: Point, to: Point, progress: number, rightPx = 0): Point {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  // This shortcut matters because each frame of the playground asks for thousands of points.
  if (rightPx === 0) return { x: from.x + dx * progress, y: from.y + dy * progress };

  // (-dy, dx) is the direction of travel, turned 90 degrees clockwise on the screen.
  const length = Math.hypot(dx, dy) || 1;
  return {
    x: from.x + dx * progress - (dy / length) * rightPx,
    y: from.y + dy * progress + (dx / length) * rightPx,
  };
}

export const degreesBetween = (from: Point, to: Point): number =>
  Math.round((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);

/** A quadratic Bézier curve. */
export interface Curve {
  readonly from: Point;
  readonly control: Point;
  readonly to: Point;
}

/**
 * Returns the curve whose middle is `rightPx` to the right of the straight line. A quadratic curve
 * gets only halfway to its control point, so that point is twice as far out.
 */
export const buildBentCurve = (from: Point, to: Point, rightPx: number): Curve => ({
  from,
  control: pointBetween(from, to, 0.5, 2 * rightPx),
  to,
});

/** Uses De Casteljau's algorithm: interpolate along both legs, and then between the two results. */
export const pointOnCurve = ({ from, control, to }: Curve, progress: number): Point =>
  pointBetween(
    pointBetween(from, control, progress),
    pointBetween(control, to, progress),
    progress,
  );

export const degreesOnCurve = ({ from, control, to }: Curve, progress: number): number =>
  degreesBetween(pointBetween(from, control, progress), pointBetween(control, to, progress));

/**
 * Returns the part of a curve between two values of progress. Its control point is where the
 * tangents at its ends meet: De Casteljau's algorithm with `start` first, and then with `end`.
 */
export const sliceCurve = (curve: Curve, start: number, end: number): Curve => ({
  from: pointOnCurve(curve, start),
  control: pointBetween(
    pointBetween(curve.from, curve.control, start),
    pointBetween(curve.control, curve.to, start),
    end,
  ),
  to: pointOnCurve(curve, end),
});

/** An item of a row, with the x at which it would like its center to be. */
interface RowItem {
  readonly x: number;
  readonly width: number;
}

/** Items that touch each other. `position` is where an item was in the caller's list. */
interface RowBlock {
  readonly items: readonly (RowItem & { readonly position: number })[];
  readonly left: number;
  readonly width: number;
}

/**
 * Returns a center for each item, as near to its preferred x as the other items and the row's ends
 * allow. For example, two items of width 20 that both prefer 50 get 40 and 60.
 */
export function arrangeInRow(items: readonly RowItem[], left: number, right: number): number[] {
  const leftToRight = items
    .map((item, position) => ({ ...item, position }))
    .sort((a, b) => a.x - b.x);

  // Merging two overlapping blocks can make the result overlap the block before them, too.
  const blocks: RowBlock[] = [];
  for (const item of leftToRight) {
    let block = placeBlock([item], left, right);
    let previous = blocks.at(-1);
    while (previous && previous.left + previous.width > block.left) {
      block = placeBlock([...previous.items, ...block.items], left, right);
      blocks.pop();
      previous = blocks.at(-1);
    }
    blocks.push(block);
  }

  const centers: number[] = [];
  for (const block of blocks) {
    let x = block.left;
    for (const { position, width } of block.items) {
      centers[position] = x + width / 2;
      x += width;
    }
  }
  return centers;
}

/** Centers a block on the average of its items' preferred positions, within the row's ends. */
function placeBlock(items: RowBlock['items'], left: number, right: number): RowBlock {
  const width = sum(items.map((item) => item.width));
  const middle = sum(items.map(({ x }) => x)) / items.length;
  return { items, left: clamp(middle - width / 2, left, right - width), width };
}
