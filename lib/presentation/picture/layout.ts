// Gives each node its place: zones side by side or one above the other, and the nodes of a zone in a ring if there is room for one.

import type { NodeId } from '../../node/contract.ts';
import type { Box, Point, PixelSize } from './geometry.ts';
import { boxFrom, leftOf, sum, topOf } from './geometry.ts';

type Zones = readonly (readonly NodeId[])[];

export interface ZoneLayout {
  /** Of each zone. */
  readonly areas: readonly Box[];
  /** The center of each node's cell. */
  readonly cells: ReadonlyMap<NodeId, Point>;
}

/** What a node needs with all that stands around it, and the room between zones. */
export interface ZoneSpacing {
  readonly cell: PixelSize;
  readonly gap: PixelSize;
  /** How far spare width may part two zones. */
  readonly widestGapPx: number;
  /** True if two rows may take the place of a tall ring. */
  readonly isCompact?: boolean | undefined;
}

/** Places in a square from 0 to 1. */
type Pattern = readonly Point[];

/** The first node is at the top, and the others follow clockwise. */
function ring(count: number): Pattern {
  if (count === 2) return [0, 1].map((x) => ({ x, y: 0.5 }));
  // The third node stays on the left when a fourth joins it.
  if (count === 4) return grid(4, 2);
  // An even number needs less room with two nodes at the top.
  const turn = count % 2 === 0 ? -0.5 : 0;
  const angles = Array.from({ length: count }, (_, each) => (2 * Math.PI * (each + turn)) / count);
  const scaled = (values: readonly number[]) => {
    const low = Math.min(...values);
    const high = Math.max(...values);
    return values.map((each) =>
      high - low < 0.01 ? 0.5 : Math.round((1000 * (each - low)) / (high - low)) / 1000,
    );
  };
  const ys = scaled(angles.map((angle) => -Math.cos(angle)));
  return scaled(angles.map(Math.sin)).map((x, place) => ({ x, y: ys[place] ?? 0 }));
}

function grid(count: number, columns: number): Pattern {
  const rows = Math.ceil(count / columns);
  return Array.from({ length: count }, (_, place) => ({
    x: columns > 1 ? (place % columns) / (columns - 1) : 0.5,
    y: rows > 1 ? Math.floor(place / columns) / (rows - 1) : 0.5,
  }));
}

/** Between two nodes, so that a message fits there. */
const messagePx = 116;
const rowGapPx = 30;

/** The least height of a zone of this width, in which no cells overlap; Infinity if some must. */
function heightOf(pattern: Pattern, width: number, cell: PixelSize): number {
  const across = width - cell.width;
  const needs = pattern.flatMap((one, place) =>
    pattern.slice(place + 1).map((other) => {
      const x = Math.abs(one.x - other.x) * across;
      const y = Math.abs(one.y - other.y);
      const forMessage =
        pattern.length > 5 || y === 0 ? 0 : Math.sqrt(Math.max(0, messagePx ** 2 - x ** 2)) / y;
      return Math.max(forMessage, x >= cell.width ? 0 : cell.height / y);
    }),
  );
  const hasRows = pattern.some(({ y }) => y !== pattern[0]?.y);
  return across < 0
    ? Infinity
    : cell.height + Math.max(hasRows ? cell.height + rowGapPx : 0, ...needs);
}

interface Plan {
  readonly pattern: Pattern;
  readonly width: number;
  readonly height: number;
}

function planOf(count: number, width: number, spacing: ZoneSpacing, isUpright: boolean): Plan {
  const { cell, isCompact } = spacing;
  const twoRows = isCompact ? [grid(count, Math.ceil(count / 2))] : [];
  const patterns =
    count === 2 && isUpright
      ? [grid(2, 1)]
      : [ring(count), grid(count, 2), grid(count, 1), ...twoRows];
  const plans = patterns.map((pattern) => ({
    pattern,
    width,
    height: heightOf(pattern, width, cell),
  }));
  const least = Math.min(...plans.map(({ height }) => height));
  // A ring is worth some room.
  return (
    plans.find(({ height }) => height <= 1.25 * least) ?? { pattern: [], width, height: least }
  );
}

/** How many cells a zone wants side by side. */
const columnsOf = (count: number) => (count <= 2 ? 1 : count <= 4 ? 2.3 : 3);

/** A wider ring would be flat. */
const widestOf = (count: number, { width }: PixelSize) =>
  width + (count === 1 ? 50 : count <= 3 ? 290 : 350);

function plansOf(zones: Zones, width: number, spacing: ZoneSpacing) {
  const { cell, gap } = spacing;
  const stacked = zones.map(({ length }) =>
    planOf(length, Math.min(width, widestOf(length, cell)), spacing, false),
  );
  const spare = width - gap.width * (zones.length - 1) - cell.width * zones.length;
  const wishes = zones.map(({ length }) => columnsOf(length) - 0.9);
  const beside = zones.map(({ length }, place) => {
    const widest = widestOf(length <= 2 ? 1 : length, cell);
    const share = cell.width + (spare * (wishes[place] ?? 0)) / sum(wishes);
    return planOf(length, Math.min(widest, share), spacing, true);
  });
  const heights = {
    stacked: sum(stacked.map(({ height }) => height + gap.height)) - gap.height,
    beside: Math.max(...beside.map(({ height }) => height)),
  };
  return zones.length > 1 && heights.beside <= 1.15 * heights.stacked
    ? { plans: beside, height: heights.beside, isBeside: true }
    : { plans: stacked, height: heights.stacked, isBeside: false };
}

export const measureZonesHeight = (zones: Zones, width: number, spacing: ZoneSpacing): number =>
  plansOf(zones, width, spacing).height;

/** Spare height goes to the nodes, up to this much. */
const mostStretchPx = 80;

/** The room must be at least as high as `measureZonesHeight` says. */
export function layOutZones(zones: Zones, room: Box, spacing: ZoneSpacing): ZoneLayout {
  const { cell, gap } = spacing;
  const { plans, height: least, isBeside } = plansOf(zones, room.width, spacing);
  const height = Math.min(room.height, least + mostStretchPx);
  const spare = room.width - sum(plans.map(({ width }) => width));
  const between = Math.min(spare / Math.max(1, plans.length - 1), spacing.widestGapPx);
  let left = leftOf(room) + (spare - between * (plans.length - 1)) / 2;
  let top = room.y - height / 2;
  const areas = plans.map((plan) => {
    const area = isBeside
      ? boxFrom(left, top, plan.width, height)
      : boxFrom(
          room.x - plan.width / 2,
          top,
          plan.width,
          plan.height + (height - least) / plans.length,
        );
    if (isBeside) left += plan.width + between;
    else top += area.height + gap.height;
    return area;
  });
  const cells = areas.flatMap((area, zone) =>
    (plans[zone]?.pattern ?? []).map(({ x, y }, place): [NodeId, Point] => [
      zones[zone]?.[place] ?? '',
      {
        x: leftOf(area) + cell.width / 2 + x * (area.width - cell.width),
        y: topOf(area) + cell.height / 2 + y * (area.height - cell.height),
      },
    ]),
  );
  return { areas, cells: new Map(cells) };
}
