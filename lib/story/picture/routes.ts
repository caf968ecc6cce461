// Finds the way from one node to another, around the nodes between them, and draws the links that are broken.

import { link } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { color } from './colors.ts';
import type { Box, Curve, Point } from './geometry.ts';
import { along, bent, contains, degreesOf, overlaps, partOf, pointOn } from './geometry.ts';
import type { Grouping } from './groups.ts';
import { arrowhead, cross } from './icons.ts';
import type { PlacedNode } from './node.ts';
import type { Shape, Shapes } from './shapes.ts';
import { circle, curved, group, part, origin, path, stroke } from './shapes.ts';

export interface End {
  readonly at: Point;
  readonly boxes: readonly Box[];
}

const samples = Array.from({ length: 33 }, (_, place) => place / 32);

/** A way with this bend, without the parts that its ends cover. */
export function routeOf(from: End, to: End, asidePx: number): Curve {
  const curve = bent(from.at, to.at, asidePx);
  const isIn =
    ({ boxes }: End) =>
    (way: number) =>
      boxes.some((box) => contains(box, pointOn(curve, way)));
  const start = (samples.findLast(isIn(from)) ?? 0) + 1 / 32;
  const end = (samples.find(isIn(to)) ?? 1) - 1 / 32;
  return start < end ? partOf(curve, start, end) : partOf(curve, 0.45, 0.55);
}

/** The ways between two ends: first the straightest that pass no other node. Opposite directions keep to their own side. */
export function routesOf(
  from: End,
  to: End,
  nodes: readonly End[],
  room: Box,
  keepRightPx = 8,
): Curve[] {
  const others = nodes.filter((node) => node !== from && node !== to).flatMap(({ boxes }) => boxes);
  const routes = [keepRightPx, 26, -24, 46, -44, 66, -64, 88, -86].map((asidePx) =>
    routeOf(from, to, asidePx),
  );
  const isClear = (route: Curve) =>
    samples.every((way, place) => {
      const point = place % 2 === 0 && pointOn(route, way);
      return !point || (contains(room, point) && !others.some((box) => contains(box, point)));
    });
  const clear = routes.filter(isClear);
  return [...clear, ...routes.filter((route) => !clear.includes(route))];
}

/** How far a message gets on a link that is cut: to `gapPx` before the first crack, or else before the cross on the link. */
export function deadEndOf(
  route: Curve,
  cracks: readonly (readonly [Point, Point])[],
  gapPx: number,
): number {
  const isBeyond = (way: number) =>
    cracks.some(([head, foot]) => {
      const axis = head.x === foot.x ? 'x' : 'y';
      const toward = Math.sign(head[axis] - route.from[axis]);
      return toward * (head[axis] - pointOn(route, way)[axis]) < gapPx;
    });
  return Math.max(0, (samples.find(isBeyond) ?? 0.4) - 1 / 32);
}

/** Its tip is the end of the route, so that it touches no words there. */
export function drawHead({ control, to }: Curve, paint: string, scale = 1): Shape {
  const back = (5 * scale - 1) / (Math.hypot(to.x - control.x, to.y - control.y) || 1);
  return arrowhead(along(to, control, back), degreesOf(control, to), paint, scale);
}

/** The broken direction of a link keeps this far to its right, beside the direction that works. */
const lanePx = 16;

/** If single links are cut, every link of their zone is drawn, so that the broken ones stand out. `boxes` are those of the breaks. */
export function drawLinks(
  { cut }: World,
  { zones, isSplit }: Grouping,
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
        there: cut.has(link(one.id, other.id)),
        back: cut.has(link(other.id, one.id)),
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
    const routes = routesOf(from, to, nodes, room, isOneWay ? lanePx : 0);
    const [straightest = routeOf(from, to, 0)] = routes;
    if (!there && !back) return path(curved(straightest), stroke(color('line'), 2));
    const breakOn = (route: Curve, way: number) => ({
      route,
      at: { ...pointOn(route, way), width: 20, height: 20 },
    });
    const taken = [...boxes, ...nodes.flatMap((node) => node.boxes)];
    const { route, at } =
      routes
        .flatMap((each) => [0.5, 0.3, 0.7].map((way) => breakOn(each, way)))
        .find((each) => taken.every((box) => !overlaps(box, each.at))) ?? breakOn(straightest, 0.5);
    boxes.push(at);
    const ways = isOneWay ? routesOf(to, from, nodes, room) : [];
    const open =
      ways.find((each) => samples.every((way) => !contains(at, pointOn(each, way)))) ?? ways[0];
    return group(
      { class: 'cut' },
      open && [
        // A message takes the same way, and would hide a thin line.
        path(curved(open), { ...stroke(color('good'), 8), opacity: 0.3 }),
        path(curved(open), { class: 'works', ...stroke(color('good'), 2) }),
        drawHead(open, color('good'), 1.2),
      ],
      path(curved(route), stroke(color('bad'), 2, '5 6')),
      isOneWay && drawHead(route, color('bad'), 1.2),
      part(
        'break',
        link(from.id, to.id),
        at,
        circle(origin, 9.5, { fill: color('panel') }),
        cross(origin, 6),
      ),
    );
  });
  return { shapes, boxes, hasOneWay: pairs.some(({ there, back }) => there !== back) };
}
