// Finds the way from one node to another, around the nodes between them, and draws the links that are broken.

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

export interface RouteEnd {
  readonly at: Point;
  readonly boxes: readonly Box[];
}

const samples = Array.from({ length: 33 }, (_, place) => place / 32);

/** A way with this bend, without the parts that its ends cover. */
export function buildRoute(from: RouteEnd, to: RouteEnd, asidePx: number): Curve {
  const curve = buildBentCurve(from.at, to.at, asidePx);
  const isIn =
    ({ boxes }: RouteEnd) =>
    (way: number) =>
      boxes.some((box) => boxContains(box, pointOnCurve(curve, way)));
  const start = (samples.findLast(isIn(from)) ?? 0) + 1 / 32;
  const end = (samples.find(isIn(to)) ?? 1) - 1 / 32;
  return start < end ? sliceCurve(curve, start, end) : sliceCurve(curve, 0.45, 0.55);
}

/** The ways between two ends: first the straightest that pass no other node. Opposite directions keep to their own side. */
export function listRoutes(
  from: RouteEnd,
  to: RouteEnd,
  nodes: readonly RouteEnd[],
  room: Box,
  keepRightPx = 8,
): Curve[] {
  const others = nodes.filter((node) => node !== from && node !== to).flatMap(({ boxes }) => boxes);
  const routes = [keepRightPx, 26, -24, 46, -44, 66, -64, 88, -86].map((asidePx) =>
    buildRoute(from, to, asidePx),
  );
  const isClear = (route: Curve) =>
    samples.every((way, place) => {
      const point = place % 2 === 0 && pointOnCurve(route, way);
      return !point || (boxContains(room, point) && !others.some((box) => boxContains(box, point)));
    });
  const clear = routes.filter(isClear);
  return [...clear, ...routes.filter((route) => !clear.includes(route))];
}

/** How far a message gets on a link that is cut: to `gapPx` before the first crack, or else before the cross on the link. */
export function findBlockedProgress(
  route: Curve,
  cracks: readonly (readonly [Point, Point])[],
  gapPx: number,
): number {
  const isBeyond = (way: number) =>
    cracks.some(([head, foot]) => {
      const axis = head.x === foot.x ? 'x' : 'y';
      const toward = Math.sign(head[axis] - route.from[axis]);
      return toward * (head[axis] - pointOnCurve(route, way)[axis]) < gapPx;
    });
  return Math.max(0, (samples.find(isBeyond) ?? 0.4) - 1 / 32);
}

/** Its tip is the end of the route, so that it touches no words there. */
export function drawRouteArrowhead({ control, to }: Curve, paint: string, scale = 1): Shape {
  const back = (5 * scale - 1) / (Math.hypot(to.x - control.x, to.y - control.y) || 1);
  return arrowheadIcon(pointBetween(to, control, back), degreesBetween(control, to), paint, scale);
}

/** The broken direction of a link keeps this far to its right, beside the direction that works. */
const lanePx = 16;

/** If single links are cut, every link of their zone is drawn, so that the broken ones stand out. `boxes` are those of the breaks. */
export function drawLinks(
  { cut }: World,
  { zones, isSplit }: NodeGrouping,
  nodes: readonly PlacedNode[],
  room: Box,
) {
  const sides = (isSplit ? zones : [zones.flat()]).map((ids) =>
    nodes.filter(({ id }) => ids.includes(id)),
  );
  const pairs = sides.flatMap((side) => {
    const all = side.flatMap((one, place) =>
      side.slice(place + 1).map((other) => ({
        one,
        other,
        there: cut.has(linkKey(one.id, other.id)),
        back: cut.has(linkKey(other.id, one.id)),
      })),
    );
    const broken = all.filter(({ there, back }) => there || back);
    // Among more nodes, the sound links would be a tangle.
    return broken.length > 0 && side.length <= 4 ? all : broken;
  });
  const boxes: Box[] = [];
  const shapes: Shapes = pairs.map(({ one, other, there, back }) => {
    const [from, to] = there ? [one, other] : [other, one];
    const isOneWay = there !== back;
    const routes = listRoutes(from, to, nodes, room, isOneWay ? lanePx : 0);
    const [straightest = buildRoute(from, to, 0)] = routes;
    if (!there && !back) {
      return path(formatBezierPath(straightest), stroke(pictureColor('line'), 2));
    }
    const breakOn = (route: Curve, way: number) => ({
      route,
      at: { ...pointOnCurve(route, way), width: 20, height: 20 },
    });
    const taken = [...boxes, ...nodes.flatMap((node) => node.boxes)];
    const { route, at } =
      routes
        .flatMap((each) => [0.5, 0.3, 0.7].map((way) => breakOn(each, way)))
        .find((each) => taken.every((box) => !boxesOverlap(box, each.at))) ??
      breakOn(straightest, 0.5);
    boxes.push(at);
    const ways = isOneWay ? listRoutes(to, from, nodes, room) : [];
    const open =
      ways.find((each) => samples.every((way) => !boxContains(at, pointOnCurve(each, way)))) ??
      ways[0];
    return group(
      { class: 'cut' },
      open && [
        // A message takes the same way, and would hide a thin line.
        path(formatBezierPath(open), { ...stroke(pictureColor('good'), 8), opacity: 0.3 }),
        path(formatBezierPath(open), { class: 'works', ...stroke(pictureColor('good'), 2) }),
        drawRouteArrowhead(open, pictureColor('good'), 1.2),
      ],
      path(formatBezierPath(route), stroke(pictureColor('bad'), 2, '5 6')),
      isOneWay && drawRouteArrowhead(route, pictureColor('bad'), 1.2),
      keyedGroup(
        'break',
        linkKey(from.id, to.id),
        at,
        circle(origin, 9.5, { fill: pictureColor('panel') }),
        crossIcon(origin, 6),
      ),
    );
  });
  return { shapes, boxes, hasOneWay: pairs.some(({ there, back }) => there !== back) };
}
