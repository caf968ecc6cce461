// Positions the nodes of a picture. A zone is a set of nodes that stand together, such as one side
// of a partition, and a cell is the rectangle that one node needs with its labels. Zones go side by
// side or one above the other. Within a zone, the nodes form a ring if it fits, or else a grid.

import type { NodeId } from '../../node/contract.ts';
import type { Box, Point, PixelSize } from './geometry.ts';
import { boxFrom, leftOf, sum, topOf } from './geometry.ts';

type Zones = readonly (readonly NodeId[])[];

export interface ZoneLayout {
  /** The rectangle of each zone. */
  readonly areas: readonly Box[];
  /** The center of each node's cell. */
  readonly cells: ReadonlyMap<NodeId, Point>;
}

export interface ZoneSpacing {
  readonly cell: PixelSize;
  /** The space between zones: `width` if they are side by side, and `height` if stacked. */
  readonly gap: PixelSize;
  /** How far apart two zones may move when there is width to spare. */
  readonly widestGapPx: number;
  /** True if two rows may replace a tall ring. */
  readonly isCompact?: boolean | undefined;
}

/** A point for each node of a zone, in a square whose coordinates go from 0 to 1. */
type Pattern = readonly Point[];

interface ZonePlan extends PixelSize {
  readonly pattern: Pattern;
}

/** The distance between two nodes at which a labeled message fits between them. */
const messageLengthPx = 116;
const rowGapPx = 30;
/** The nodes spread out into spare height, up to this much. */
const maxStretchPx = 80;

/** `bounds` must be at least as high as `measureZonesHeight` says. */
export function layOutZones(zones: Zones, bounds: Box, spacing: ZoneSpacing): ZoneLayout {
  const { cell, gap } = spacing;
  const { plans, height: minHeight, isSideBySide } = planZones(zones, bounds.width, spacing);
  const height = Math.min(bounds.height, minHeight + maxStretchPx);
  const spareWidth = bounds.width - sum(plans.map(({ width }) => width));
  const gapWidth = Math.min(spareWidth / Math.max(1, plans.length - 1), spacing.widestGapPx);

  const areas: Box[] = [];
  let left = leftOf(bounds) + (spareWidth - gapWidth * (plans.length - 1)) / 2;
  let top = bounds.y - height / 2;
  for (const plan of plans) {
    if (isSideBySide) {
      areas.push(boxFrom(left, top, plan.width, height));
      left += plan.width + gapWidth;
    } else {
      const stretchedHeight = plan.height + (height - minHeight) / plans.length;
      areas.push(boxFrom(bounds.x - plan.width / 2, top, plan.width, stretchedHeight));
      top += stretchedHeight + gap.height;
    }
  }

  const cells = new Map<NodeId, Point>();
  for (const [zone, area] of areas.entries()) {
    for (const [position, { x, y }] of (plans[zone]?.pattern ?? []).entries()) {
      cells.set(zones[zone]?.[position] ?? '', {
        x: leftOf(area) + cell.width / 2 + x * (area.width - cell.width),
        y: topOf(area) + cell.height / 2 + y * (area.height - cell.height),
      });
    }
  }
  return { areas, cells };
}

export const measureZonesHeight = (zones: Zones, width: number, spacing: ZoneSpacing): number =>
  planZones(zones, width, spacing).height;

/** Puts the zones side by side, unless that is over 15% taller than stacking them. */
function planZones(zones: Zones, width: number, spacing: ZoneSpacing) {
  const { cell, gap } = spacing;
  const stacked = zones.map(({ length: nodeCount }) =>
    planZone(nodeCount, Math.min(width, maxZoneWidth(nodeCount, cell)), spacing, 'stacked'),
  );
  const stackedHeight = sum(stacked.map(({ height }) => height + gap.height)) - gap.height;

  // Side by side, each zone gets the width of one cell, and the spare width is shared in proportion
  // to the extra columns that each wants. Subtracting 0.9, not 1, avoids a total weight of zero.
  const spareWidth = width - gap.width * (zones.length - 1) - cell.width * zones.length;
  const weights = zones.map(({ length: nodeCount }) => preferredColumns(nodeCount) - 0.9);
  const sideBySide = zones.map(({ length: nodeCount }, zone) => {
    // Two nodes stand one above the other here, so they need no more width than one.
    const maxWidth = maxZoneWidth(nodeCount <= 2 ? 1 : nodeCount, cell);
    const share = cell.width + (spareWidth * (weights[zone] ?? 0)) / sum(weights);
    return planZone(nodeCount, Math.min(maxWidth, share), spacing, 'side by side');
  });
  const sideBySideHeight = Math.max(...sideBySide.map(({ height }) => height));

  return zones.length > 1 && sideBySideHeight <= 1.15 * stackedHeight
    ? { plans: sideBySide, height: sideBySideHeight, isSideBySide: true }
    : { plans: stacked, height: stackedHeight, isSideBySide: false };
}

/** The result is used as a weight, so it need not be a whole number. */
function preferredColumns(nodeCount: number): number {
  if (nodeCount <= 2) return 1;
  return nodeCount <= 4 ? 2.3 : 3;
}

/** A wider ring would look flat. */
function maxZoneWidth(nodeCount: number, cell: PixelSize): number {
  if (nodeCount === 1) return cell.width + 50;
  return cell.width + (nodeCount <= 3 ? 290 : 350);
}

/** Takes the first pattern that is at most 25% taller than the shortest, which favors the ring. */
function planZone(
  count: number,
  width: number,
  spacing: ZoneSpacing,
  arrangement: 'stacked' | 'side by side',
): ZonePlan {
  const { cell, isCompact } = spacing;
  const twoRows = isCompact ? [buildGrid(count, Math.ceil(count / 2))] : [];
  const patterns =
    count === 2 && arrangement === 'side by side'
      ? [buildGrid(2, 1)]
      : [buildRing(count), buildGrid(count, 2), buildGrid(count, 1), ...twoRows];

  const plans = patterns.map((pattern) => ({
    pattern,
    width,
    height: measurePatternHeight(pattern, width, cell),
  }));
  const minHeight = Math.min(...plans.map(({ height }) => height));
  const chosen = plans.find(({ height }) => height <= 1.25 * minHeight);
  return chosen ?? { pattern: [], width, height: minHeight };
}

/** Returns the least height at which no cells overlap, or Infinity if no height is enough. */
function measurePatternHeight(pattern: Pattern, width: number, cell: PixelSize): number {
  // A span is the distance between the centers of the outermost cells.
  const horizontalSpan = width - cell.width;
  if (horizontalSpan < 0) return Infinity;

  const hasRows = pattern.some(({ y }) => y !== pattern[0]?.y);
  let verticalSpan = hasRows ? cell.height + rowGapPx : 0;
  for (const [position, one] of pattern.entries()) {
    for (const other of pattern.slice(position + 1)) {
      // The two nodes will be `dxPx` apart horizontally, and `dy * verticalSpan` vertically.
      const dxPx = Math.abs(one.x - other.x) * horizontalSpan;
      const dy = Math.abs(one.y - other.y);
      // Cells that overlap horizontally must be a whole cell apart vertically. If they are in the
      // same row, dividing by a `dy` of 0 gives Infinity.
      if (dxPx < cell.width) verticalSpan = Math.max(verticalSpan, cell.height / dy);

      // In a small zone, a message must also fit on the diagonal between them (Pythagoras).
      if (pattern.length <= 5 && dy !== 0) {
        const neededDyPx = Math.sqrt(Math.max(0, messageLengthPx ** 2 - dxPx ** 2));
        verticalSpan = Math.max(verticalSpan, neededDyPx / dy);
      }
    }
  }
  return cell.height + verticalSpan;
}

/** Puts the first node at the top and the others clockwise, except for two or four nodes. */
function buildRing(count: number): Pattern {
  if (count === 2) return [0, 1].map((x) => ({ x, y: 0.5 }));
  // In a grid, the third node stays on the left when a fourth joins it.
  if (count === 4) return buildGrid(4, 2);

  // An even number of nodes needs less height if it is turned so that two are at the top.
  const turn = count % 2 === 0 ? -0.5 : 0;
  const angles = Array.from({ length: count }, (_, node) => (2 * Math.PI * (node + turn)) / count);
  const xs = scaleToUnitRange(angles.map(Math.sin));
  const ys = scaleToUnitRange(angles.map((angle) => -Math.cos(angle)));
  return xs.map((x, node) => ({ x, y: ys[node] ?? 0 }));
}

/** Turns [-1, 0, 1] into [0, 0.5, 1]. Rounding gives the nodes of one row exactly the same y. */
function scaleToUnitRange(values: readonly number[]): number[] {
  const low = Math.min(...values);
  const range = Math.max(...values) - low;
  return values.map((value) =>
    range < 0.01 ? 0.5 : Math.round((1000 * (value - low)) / range) / 1000,
  );
}

function buildGrid(count: number, columns: number): Pattern {
  const rows = Math.ceil(count / columns);
  return Array.from({ length: count }, (_, node) => ({
    x: columns > 1 ? (node % columns) / (columns - 1) : 0.5,
    y: rows > 1 ? Math.floor(node / columns) / (rows - 1) : 0.5,
  }));
}
