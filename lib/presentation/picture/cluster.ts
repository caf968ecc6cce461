// Draws the cluster: clients at the top, the nodes in their groups with the messages between them, and the counts below.

import { islandsOf } from '../../cluster/world.ts';
import type { Tally } from '../moment/tallies.ts';
import { clientStripHeightPx, drawClients } from './clients.ts';
import type { Box, Point } from './geometry.ts';
import { pointBetween, bottomOf, boxFrom, leftOf, topOf } from './geometry.ts';
import type { NodeGrouping } from './groups.ts';
import {
  partitionLineBox,
  computePartitionLines,
  drawPartitionRing,
  drawGrouping,
  computeNodeGrouping,
  measureOutlineLabels,
  outlineLabelHeightPx,
} from './groups.ts';
import { layOutZones, measureZonesHeight } from './layout.ts';
import type { PlacedMessageGroup } from './messages.ts';
import {
  drawMessageGroup,
  drawMessageLegend,
  drawMessagePath,
  placeMessageGroups,
} from './messages.ts';
import type { PlacedNode } from './node.ts';
import { measureNodeCell, placeNode } from './node.ts';
import { drawLinks } from './routes.ts';
import type { Scene } from './scene.ts';
import type { Shapes } from './shapes.ts';
import { group, origin } from './shapes.ts';
import { drawTallies, tallyStripHeightPx } from './tallies.ts';

export interface DrawnCluster {
  readonly shapes: Shapes;
  readonly nodes: readonly PlacedNode[];
  readonly messageGroups: readonly PlacedMessageGroup[];
  /** A free spot on the crack of a partition, or in a corner if single links are cut. */
  readonly damage: Point | undefined;
}

/** The room above and below the zones, and between them. */
function marginsOf(scene: Scene, grouping: NodeGrouping) {
  const { zones, outlines, isSplit } = grouping;
  const { clients, majorities } = scene.features;
  const isSteady =
    scene.sides !== undefined && zones.length > 1 && (isSplit || outlines.length === 0);
  // The sides' labels keep their room while the network is whole.
  const labels = Math.max(
    measureOutlineLabels(grouping),
    isSteady && majorities ? outlineLabelHeightPx : 0,
  );
  const isJoint = outlines.some(({ look }) => look === 'new');
  const gap =
    isSplit || isSteady
      ? { width: 24, height: 22 + labels }
      : { width: 14, height: 8 + labels * (isJoint ? 2 : 1) };
  return {
    above: (clients ? clientStripHeightPx + 6 : 2) + (isJoint ? labels + 3 : 0),
    below: (majorities ? tallyStripHeightPx : 0) + labels + 4,
    beside: isJoint ? 8 : 3,
    spacing: {
      cell: measureNodeCell(scene),
      gap,
      // Messages need room where the crack was.
      widestGapPx: isSteady ? 190 : 3 * gap.width,
      isCompact: scene.isCompact,
    },
  };
}

function placesOf(scene: Scene): NodeGrouping {
  if (scene.isCalm) return { zones: [scene.moment.world.nodes], outlines: [] };
  const grouping = computeNodeGrouping(scene);
  const isFree = !grouping.isSplit && grouping.outlines.length === 0;
  return isFree && scene.sides ? { zones: scene.sides, outlines: [] } : grouping;
}

/** In a calm picture, each node that is cut off from all others has a crack around it, in place of its broken links. */
function drawDamage(scene: Scene, grouping: NodeGrouping, nodes: readonly PlacedNode[], sky: Box) {
  const { world } = scene.moment;
  const islands = scene.isCalm ? islandsOf(world) : [];
  const alone = nodes.filter(({ id }) => islands.some((each) => each.join() === id));
  const [first] = alone;
  if (!first) return { ...drawLinks(world, grouping, nodes, sky), spot: undefined };
  const spot = { x: first.at.x + (first.at.x > sky.x + 1 ? -62 : 62), y: first.at.y };
  return {
    shapes: alone.map(({ at }) => drawPartitionRing(at)),
    boxes: [],
    hasOneWay: false,
    spot,
  };
}

export function measureClusterHeight(scene: Scene, width: number): number {
  const grouping = placesOf(scene);
  const { above, below, beside, spacing } = marginsOf(scene, grouping);
  return above + measureZonesHeight(grouping.zones, width - 2 * beside, spacing) + below;
}

export function drawCluster(scene: Scene, tallies: readonly Tally[], room: Box): DrawnCluster {
  const { moment, features: topics, progressOf: wayOf } = scene;
  const grouping = placesOf(scene);
  const { zones, isSplit } = grouping;
  const { above, below, beside, spacing } = marginsOf(scene, grouping);
  const left = leftOf(room);
  const top = topOf(room);
  const middle = boxFrom(
    left + beside,
    top + above,
    room.width - 2 * beside,
    room.height - above - below,
  );
  const { areas, cells } = layOutZones(zones, middle, spacing);
  const nodes = moment.world.nodes.map((id) => {
    const area = areas[zones.findIndex((zone) => zone.includes(id))] ?? middle;
    return placeNode(
      id,
      cells.get(id) ?? origin,
      area.width > 2 * spacing.cell.width ? area.x : room.x,
      scene,
      tallies,
    );
  });
  const sky = boxFrom(
    left,
    top + (topics.clients ? clientStripHeightPx : 0),
    room.width,
    room.height -
      (topics.clients ? clientStripHeightPx : 0) -
      (topics.majorities ? tallyStripHeightPx : 0),
  );
  const outlines = drawGrouping(grouping, areas);
  const links = drawDamage(scene, grouping, nodes, sky);
  const cracks = isSplit ? computePartitionLines(areas, measureOutlineLabels(grouping)) : [];
  const [[head, foot] = []] = cracks;
  const damage =
    foot && head
      ? pointBetween(foot, head, 22 / Math.hypot(head.x - foot.x, head.y - foot.y))
      : links.boxes.length > 0
        ? { x: left + room.width - 28, y: topOf(sky) + 16 }
        : links.spot;
  const taken = [
    ...(damage && !scene.isQuiet ? [{ ...damage, width: 50, height: 28 }] : []),
    ...nodes.flatMap(({ boxes }) => boxes),
    ...outlines.boxes,
    ...links.boxes,
  ];
  const parcels = placeMessageGroups(scene, nodes, taken, sky, cracks);
  const { lines = [], clients = [] } = topics.clients
    ? drawClients(
        scene,
        nodes,
        boxFrom(left, top, room.width, clientStripHeightPx),
        room,
        cracks.map(partitionLineBox),
      )
    : {};
  const strip = boxFrom(left, bottomOf(room) - tallyStripHeightPx, room.width, tallyStripHeightPx);
  const counts = drawTallies(scene, topics.majorities ? tallies : [], nodes, strip);
  const belowClients = boxFrom(left, topOf(sky), room.width, bottomOf(room) - topOf(sky));
  const shapes = [
    group(
      {},
      outlines.shapes,
      links.shapes,
      lines,
      !wayOf && parcels.map((each) => drawMessagePath(each, scene)),
    ),
    group(
      {},
      nodes.map(({ shape }) => shape),
    ),
    group({}, parcels.map(drawMessageGroup)),
    // A message that moves explains itself.
    group(
      {},
      !wayOf &&
        drawMessageLegend(
          parcels,
          [...taken, ...outlines.edges, ...counts.boxes],
          belowClients,
          links.hasOneWay,
        ),
    ),
    group({}, clients, counts.shapes),
  ];
  return { shapes, nodes, messageGroups: parcels, damage };
}
