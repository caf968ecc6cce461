// Finds routes, and draws broken links. A route is a curve from one node to another that bends
// around the nodes between them, and a progress is a position on it, from 0 to 1. A link is the
// network's connection in one direction, so two nodes can be cut off one way or both ways.

import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { pictureColor } from './colors.ts';
import type { Box, Curve, Point } from './geometry.ts';
import {
  pointBetween,
  buildBentCurve,
  boxContains,
  degreesBetween,
  boxesOverlap,
  sliceCurve,
  pointOnCurve,
} from './geometry.ts';
import type { NodeGrouping } from './groups.ts';
import { arrowheadIcon, crossIcon } from './icons.ts';
import type { PlacedNode } from './node.ts';
import type { Shape, Shapes } from './shapes.ts';
import { circle, formatBezierPath, group, keyedGroup, origin, path, stroke } from './shapes.ts';

/** The start or end of a route, or an obstacle: a center, and the areas that the object covers. */
export interface RouteEnd {
  readonly at: Point;
  readonly boxes: readonly Box[];
}

interface NodePair {
  readonly one: PlacedNode;
  readonly other: PlacedNode;
  /** Whether the link from `one` to `other` is cut, and whether the opposite link is. */
  readonly isForwardCut: boolean;
  readonly isBackwardCut: boolean;
}

/** Collisions are found by testing points along a route, at these values of progress. */
const sampleStep = 1 / 32;
const samples = Array.from({ length: 33 }, (_, sample) => sample * sampleStep);
const coarseSamples = samples.filter((_, sample) => sample % 2 === 0);

/** How far the detours bend to the right of the straight line. Negative values bend to the left. */
const detourBendsPx = [26, -24, 46, -44, 66, -64, 88, -86];
/** The broken direction of a one-way link bends this far, to lie beside the working direction. */
const brokenLaneBendPx = 16;

/**
 * Returns the possible routes. Those that stay in bounds and avoid the other nodes come first, and
 * straighter routes come before more bent ones. The straightest bends by `keepRightPx`, which keeps
 * opposite directions apart.
 */
export function listRoutes(
  from: RouteEnd,
  to: RouteEnd,
  nodes: readonly RouteEnd[],
  bounds: Box,
  keepRightPx = 8,
): Curve[] {
  const obstacles = nodes
    .filter((node) => node !== from && node !== to)
    .flatMap(({ boxes }) => boxes);
  const isClear = (route: Curve) =>
    coarseSamples.every((progress) => {
      const point = pointOnCurve(route, progress);
      return boxContains(bounds, point) && !obstacles.some((box) => boxContains(box, point));
    });

  const routes = [keepRightPx, ...detourBendsPx].map((bendPx) => buildRoute(from, to, bendPx));
  const clear = routes.filter(isClear);
  return [...clear, ...routes.filter((route) => !clear.includes(route))];
}

/** Builds a curve between two centers, and trims the parts that lie under its ends. */
function buildRoute(from: RouteEnd, to: RouteEnd, bendPx: number): Curve {
  const curve = buildBentCurve(from.at, to.at, bendPx);
  const isUnder = ({ boxes }: RouteEnd, progress: number) =>
    boxes.some((box) => boxContains(box, pointOnCurve(curve, progress)));
  const start = (samples.findLast((progress) => isUnder(from, progress)) ?? 0) + sampleStep;
  const end = (samples.find((progress) => isUnder(to, progress)) ?? 1) - sampleStep;

  // If the two ends touch, a stub in the middle is all that can be drawn.
  return start < end ? sliceCurve(curve, start, end) : sliceCurve(curve, 0.45, 0.55);
}

/**
 * Returns how far a message gets on a cut link. It stops `gapPx` before the first partition line,
 * or else at about 0.4, before the cross in the middle of the link.
 */
export function findBlockedProgress(
  route: Curve,
  partitionLines: readonly (readonly [Point, Point])[],
  gapPx: number,
): number {
  const isTooFar = (progress: number) =>
    partitionLines.some(([start, end]) => {
      // A partition line is vertical or horizontal, so one coordinate gives the distance to it.
      const axis = start.x === end.x ? 'x' : 'y';
      const direction = Math.sign(start[axis] - route.from[axis]);
      const remainingPx = direction * (start[axis] - pointOnCurve(route, progress)[axis]);
      return remainingPx < gapPx;
    });
  return Math.max(0, (samples.find(isTooFar) ?? 0.4) - sampleStep);
}

/** Puts the arrowhead's tip, not its center, at the end of the route, so that it covers no text. */
export function drawRouteArrowhead({ control, to }: Curve, paint: string, scale = 1): Shape {
  const setbackPx = 5 * scale - 1;
  const lastLegPx = Math.hypot(to.x - control.x, to.y - control.y) || 1;
  const center = pointBetween(to, control, setbackPx / lastLegPx);
  return arrowheadIcon(center, degreesBetween(control, to), paint, scale);
}

/** Draws the cut links that no partition line explains. The returned `boxes` cover the crosses. */
export function drawLinks(
  { cut }: World,
  { zones, isSplit }: NodeGrouping,
  nodes: readonly PlacedNode[],
  bounds: Box,
) {
  const sides = isSplit ? zones : [zones.flat()];
  const pairs = sides.flatMap((side) => {
    const members = nodes.filter(({ id }) => side.includes(id));
    return listPairsToDraw(members, cut);
  });

  const shapes: Shape[] = [];
  const crossBoxes: Box[] = [];
  for (const pair of pairs) {
    // `from` and `to` follow the direction that is cut, if there is one.
    const [from, to] = pair.isForwardCut ? [pair.one, pair.other] : [pair.other, pair.one];
    const bendPx = isOneWay(pair) ? brokenLaneBendPx : 0;
    const routes = listRoutes(from, to, nodes, bounds, bendPx);
    const bestRoute = routes[0] ?? buildRoute(from, to, 0);

    // In a small group, working links are drawn too, as plain lines.
    if (!isBroken(pair)) {
      shapes.push(path(formatBezierPath(bestRoute), stroke(pictureColor('line'), 2)));
      continue;
    }

    const obstacles = [...crossBoxes, ...nodes.flatMap((node) => node.boxes)];
    const { route, box } = findFreeCross(routes, obstacles) ?? placeCross(bestRoute, 0.5);
    crossBoxes.push(box);
    shapes.push(
      group(
        { class: 'cut' },
        isOneWay(pair) && drawWorkingDirection(listRoutes(to, from, nodes, bounds), box),
        path(formatBezierPath(route), stroke(pictureColor('bad'), 2, '5 6')),
        isOneWay(pair) && drawRouteArrowhead(route, pictureColor('bad'), 1.2),
        keyedGroup(
          'break',
          linkKey(from.id, to.id),
          box,
          circle(origin, 9.5, { fill: pictureColor('panel') }),
          crossIcon(origin, 6),
        ),
      ),
    );
  }
  return { shapes, boxes: crossBoxes, hasOneWay: pairs.some(isOneWay) };
}

const isBroken = (pair: NodePair) => pair.isForwardCut || pair.isBackwardCut;
const isOneWay = (pair: NodePair) => pair.isForwardCut !== pair.isBackwardCut;

function listPairsToDraw(nodes: readonly PlacedNode[], cut: World['cut']): NodePair[] {
  const pairs = nodes.flatMap((one, position) =>
    nodes.slice(position + 1).map((other) => ({
      one,
      other,
      isForwardCut: cut.has(linkKey(one.id, other.id)),
      isBackwardCut: cut.has(linkKey(other.id, one.id)),
    })),
  );

  // Working links make the broken ones stand out, but among more nodes they would be a tangle.
  const broken = pairs.filter(isBroken);
  return broken.length > 0 && nodes.length <= 4 ? pairs : broken;
}

const placeCross = (route: Curve, progress: number) => ({
  route,
  box: { ...pointOnCurve(route, progress), width: 20, height: 20 },
});

const findFreeCross = (routes: readonly Curve[], obstacles: readonly Box[]) =>
  routes
    .flatMap((route) => [0.5, 0.3, 0.7].map((progress) => placeCross(route, progress)))
    .find(({ box }) => obstacles.every((obstacle) => !boxesOverlap(obstacle, box)));

/** Draws a green arrow, on a route that avoids the cross of the broken direction if possible. */
function drawWorkingDirection(routes: readonly Curve[], crossBox: Box): Shapes {
  const avoidsCross = (route: Curve) =>
    samples.every((progress) => !boxContains(crossBox, pointOnCurve(route, progress)));
  const route = routes.find(avoidsCross) ?? routes[0];
  if (!route) return [];

  const green = pictureColor('good');
  return [
    // A message takes the same route and would hide a thin line, so the line has a wide halo.
    path(formatBezierPath(route), { ...stroke(green, 8), opacity: 0.3 }),
    path(formatBezierPath(route), { class: 'works', ...stroke(green, 2) }),
    drawRouteArrowhead(route, green, 1.2),
  ];
}
