// Draws the cluster in three bands: the clients at the top, the nodes with the messages between
// them in the middle, and the tallies (counts toward a majority) at the bottom. Nodes stand in
// zones, such as the sides of a partition. Each part is placed so that it avoids the earlier parts.
// An outline is a labeled frame around zones, and `isSplit` means that the network is partitioned.
// The scene's options matter here: `isCalm` keeps nodes in place for beginners, `sides` fixes them
// on the sides of a partition even while the network is whole, and `progressOf` animates messages.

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
import type { PlacedMessageGroup } from './message-placement.ts';
import { placeMessageGroups } from './message-placement.ts';
import { drawMessageGroup, drawMessageLegend, drawMessagePath } from './messages.ts';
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
  /**
   * A free spot for the Heal button, by the network's damage: the partition line or the cut links.
   * Undefined if the network is whole.
   */
  readonly damage: Point | undefined;
}

export function measureClusterHeight(scene: Scene, width: number): number {
  const grouping = chooseGrouping(scene);
  const { above, below, beside, spacing } = computeMargins(scene, grouping);
  return above + measureZonesHeight(grouping.zones, width - 2 * beside, spacing) + below;
}

export function drawCluster(scene: Scene, tallies: readonly Tally[], bounds: Box): DrawnCluster {
  const { features } = scene;
  const grouping = chooseGrouping(scene);
  // A zone is a list of nodes, and its area is the box in which they are drawn.
  const { nodes, areas } = placeNodes(scene, grouping, tallies, bounds);
  const bands = divideIntoBands(scene, bounds);

  const outlines = drawGrouping(grouping, areas);
  const links = drawBrokenLinks(scene, grouping, nodes, bands.network);
  const partitionLines = grouping.isSplit
    ? computePartitionLines(areas, measureOutlineLabels(grouping))
    : [];
  const healSpot = findHealSpot(partitionLines[0], links, bands.network, bounds);

  // Messages keep clear of the Heal button's spot, except in a quiet (non-interactive) picture.
  const healButtonBoxes =
    healSpot && !scene.isQuiet ? [{ ...healSpot, width: 50, height: 28 }] : [];
  const obstacles = [
    ...healButtonBoxes,
    ...nodes.flatMap(({ boxes }) => boxes),
    ...outlines.boxes,
    ...links.boxes,
  ];
  const messageGroups = placeMessageGroups(scene, nodes, obstacles, bands.network, partitionLines);
  const { lines: clientLines, clients } = features.clients
    ? drawClients(scene, nodes, bands.clients, bounds, partitionLines.map(partitionLineBox))
    : { lines: [], clients: [] };
  const counts = drawTallies(scene, features.majorities ? tallies : [], nodes, bands.tallies);

  // A moving message explains itself, so it needs neither a line nor a legend.
  const isStill = !scene.progressOf;
  const messageLines = isStill && messageGroups.map((message) => drawMessagePath(message, scene));
  const legend =
    isStill &&
    drawMessageLegend(
      messageGroups,
      [...obstacles, ...outlines.edges, ...counts.boxes],
      bands.belowClients,
      links.hasOneWay,
    );

  const nodeShapes = nodes.map(({ shape }) => shape);
  const layers = [
    group({}, outlines.shapes, links.shapes, clientLines, messageLines),
    group({}, nodeShapes),
    group({}, messageGroups.map(drawMessageGroup)),
    group({}, legend),
    group({}, clients, counts.shapes),
  ];
  return { shapes: layers, nodes, messageGroups, damage: healSpot };
}

function chooseGrouping(scene: Scene): NodeGrouping {
  if (scene.isCalm) return { zones: [scene.moment.world.nodes], outlines: [] };

  const grouping = computeNodeGrouping(scene);
  const isUngrouped = !grouping.isSplit && grouping.outlines.length === 0;
  return isUngrouped && scene.sides ? { zones: scene.sides, outlines: [] } : grouping;
}

/** Returns the margins around the zones, and the spacing between them. */
function computeMargins(scene: Scene, grouping: NodeGrouping) {
  const { zones, outlines, isSplit } = grouping;
  const { clients, majorities } = scene.features;

  // A scene with `sides` is spaced for a partition even while the network is whole, so that healing
  // does not move its nodes. The exceptions are a picture with a single zone, and a whole network
  // whose zones come from other outlines, such as groups of voters.
  const hasOtherOutlines = !isSplit && outlines.length > 0;
  const hasFixedSides = scene.sides !== undefined && zones.length > 1 && !hasOtherOutlines;
  // During a change of membership, there are overlapping outlines for the old and the new voters.
  const hasTwoVoterGroups = outlines.some(({ look }) => look === 'new');

  // Fixed sides keep the space for their labels while the network is whole.
  const reservedLabelPx = hasFixedSides && majorities ? outlineLabelHeightPx : 0;
  const labelPx = Math.max(measureOutlineLabels(grouping), reservedLabelPx);
  const labelsBetweenZones = hasTwoVoterGroups ? 2 : 1;

  // The gap between zones, in pixels, leaves room for labels, and for any partition line.
  const gap =
    isSplit || hasFixedSides
      ? { width: 24, height: 22 + labelPx }
      : { width: 14, height: 8 + labelPx * labelsBetweenZones };

  return {
    above: (clients ? clientStripHeightPx + 6 : 2) + (hasTwoVoterGroups ? labelPx + 3 : 0),
    below: (majorities ? tallyStripHeightPx : 0) + labelPx + 4,
    beside: hasTwoVoterGroups ? 8 : 3,
    spacing: {
      cell: measureNodeCell(scene),
      gap,
      // Once the partition heals, messages need space between the sides.
      widestGapPx: hasFixedSides ? 190 : 3 * gap.width,
      isCompact: scene.isCompact,
    },
  };
}

function placeNodes(scene: Scene, grouping: NodeGrouping, tallies: readonly Tally[], bounds: Box) {
  const { above, below, beside, spacing } = computeMargins(scene, grouping);
  const inner = boxFrom(
    leftOf(bounds) + beside,
    topOf(bounds) + above,
    bounds.width - 2 * beside,
    bounds.height - above - below,
  );
  const { areas, cells } = layOutZones(grouping.zones, inner, spacing);

  const nodes = scene.moment.world.nodes.map((id) => {
    const area = areas[grouping.zones.findIndex((zone) => zone.includes(id))] ?? inner;
    const hasSeveralColumns = area.width > 2 * spacing.cell.width;
    const middleX = hasSeveralColumns ? area.x : bounds.x;
    return placeNode(id, cells.get(id) ?? origin, middleX, scene, tallies);
  });
  return { nodes, areas };
}

function divideIntoBands({ features }: Scene, bounds: Box) {
  const { width, height } = bounds;
  const left = leftOf(bounds);
  const top = topOf(bounds);
  const clientsPx = features.clients ? clientStripHeightPx : 0;
  const talliesPx = features.majorities ? tallyStripHeightPx : 0;

  const network = boxFrom(left, top + clientsPx, width, height - clientsPx - talliesPx);
  return {
    clients: boxFrom(left, top, width, clientStripHeightPx),
    network,
    tallies: boxFrom(left, bottomOf(bounds) - tallyStripHeightPx, width, tallyStripHeightPx),
    belowClients: boxFrom(left, topOf(network), width, bottomOf(bounds) - topOf(network)),
  };
}

/** Draws the cut links. If a calm picture has isolated nodes, they get jagged rings instead. */
function drawBrokenLinks(
  scene: Scene,
  grouping: NodeGrouping,
  nodes: readonly PlacedNode[],
  bounds: Box,
) {
  const { world } = scene.moment;
  const sides = scene.isCalm ? islandsOf(world) : [];
  // A side with a single node joins to just that node's id.
  const isolated = nodes.filter(({ id }) => sides.some((side) => side.join() === id));
  const [first] = isolated;
  if (!first) return { ...drawLinks(world, grouping, nodes, bounds), besideRing: undefined };

  const inward = first.at.x > bounds.x + 1 ? -1 : 1;
  return {
    shapes: isolated.map(({ at }) => drawPartitionRing(at)),
    boxes: [],
    hasOneWay: false,
    besideRing: { x: first.at.x + inward * 62, y: first.at.y },
  };
}

function findHealSpot(
  partitionLine: readonly [Point, Point] | undefined,
  links: ReturnType<typeof drawBrokenLinks>,
  networkBand: Box,
  bounds: Box,
): Point | undefined {
  if (partitionLine) {
    // The spot is 22 pixels before the end of the line.
    const [start, end] = partitionLine;
    return pointBetween(end, start, 22 / Math.hypot(start.x - end.x, start.y - end.y));
  }
  const hasCutLinks = links.boxes.length > 0;
  if (!hasCutLinks) return links.besideRing;
  // Cut links may be anywhere, so their spot is the top right corner.
  return { x: leftOf(bounds) + bounds.width - 28, y: topOf(networkBand) + 16 };
}
