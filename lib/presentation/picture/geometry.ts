// Points, boxes, and curves, in the pixels of a picture.

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface PixelSize {
  readonly width: number;
  readonly height: number;
}

/** A rectangle around its center. */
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

/** The point at a share of the way from one point to another, and some pixels to the right of it. */
export function pointBetween(from: Point, to: Point, way: number, asidePx = 0): Point {
  const x = to.x - from.x;
  const y = to.y - from.y;
  // Each frame of the playground asks for thousands of points on a line.
  if (asidePx === 0) return { x: from.x + x * way, y: from.y + y * way };
  const length = Math.hypot(x, y) || 1;
  return {
    x: from.x + x * way - (y / length) * asidePx,
    y: from.y + y * way + (x / length) * asidePx,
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

/** The curve whose middle is that far to the right of the straight way. */
export const buildBentCurve = (from: Point, to: Point, asidePx: number): Curve => ({
  from,
  control: pointBetween(from, to, 0.5, 2 * asidePx),
  to,
});

export const pointOnCurve = ({ from, control, to }: Curve, way: number): Point =>
  pointBetween(pointBetween(from, control, way), pointBetween(control, to, way), way);

export const degreesOnCurve = ({ from, control, to }: Curve, way: number): number =>
  degreesBetween(pointBetween(from, control, way), pointBetween(control, to, way));

export const sliceCurve = (curve: Curve, start: number, end: number): Curve => ({
  from: pointOnCurve(curve, start),
  control: pointBetween(
    pointBetween(curve.from, curve.control, start),
    pointBetween(curve.control, curve.to, start),
    end,
  ),
  to: pointOnCurve(curve, end),
});

/** The centers of things in a row, each as near to where it wants to be as the others and the ends allow. */
export function arrangeInRow(
  wishes: readonly { readonly x: number; readonly width: number }[],
  left: number,
  right: number,
): number[] {
  const order = wishes.map((wish, place) => ({ ...wish, place })).sort((a, b) => a.x - b.x);
  // Neighbors that would overlap stand together, around the middle of their wishes.
  const blocks: { items: typeof order; left: number; width: number }[] = [];
  for (const item of order) {
    let items = [item];
    for (;;) {
      const width = sum(items.map((each) => each.width));
      const middle = sum(items.map(({ x }) => x)) / items.length;
      const start = clamp(middle - width / 2, left, right - width);
      const last = blocks.at(-1);
      if (!last || last.left + last.width <= start) {
        blocks.push({ items, left: start, width });
        break;
      }
      items = [...last.items, ...items];
      blocks.pop();
    }
  }
  const centers: number[] = [];
  for (const block of blocks) {
    let x = block.left;
    for (const { place, width } of block.items) {
      centers[place] = x + width / 2;
      x += width;
    }
  }
  return centers;
}
