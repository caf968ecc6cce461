// Decides which nodes stand together, and draws what surrounds them. A zone is a set of nodes that
// are laid out together, and an outline is a labeled frame around neighboring zones: a side of a
// partition, a group of voters, or a data center. A jagged red line separates a partition's sides.
// A configuration is a list of voter groups: one normally, and two during joint consensus (§6).
// A node "counts by" the configuration whose majority it needs. Games set `hasSteadyFrames`, so
// that outlines keep their sides and colors from move to move.

import { groupsOf, isMajority, isSameConfiguration } from '../../checks/quorums.ts';
import type { World } from '../../cluster/world.ts';
import { islandsOf } from '../../cluster/world.ts';
import type { NodeId } from '../../node/contract.ts';
import type { Configuration } from '../../node/log.ts';
import { logOf } from '../../node/log.ts';
import { findNewestLeader } from '../../trace/trace.ts';
import { leadersIn } from '../moment/reach.ts';
import { pictureColor } from './colors.ts';
import type { Box, Point } from './geometry.ts';
import {
  pointBetween,
  boundingBox,
  bottomOf,
  boxFrom,
  leftOf,
  rightOf,
  sum,
  topOf,
} from './geometry.ts';
import type { Scene } from './scene.ts';
import { showsBareCounts } from './scene.ts';
import type { Font, Shape, Shapes } from './shapes.ts';
import {
  truncateToPixels,
  origin,
  keyedGroup,
  path,
  rect,
  stroke,
  text,
  formatPolylinePath,
  tint,
  estimatePictureTextWidth,
} from './shapes.ts';

interface Outline {
  readonly nodes: readonly NodeId[];
  readonly label: string;
  /**
   * A second line that names the voters these nodes count by, if other nodes use different ones.
   */
  readonly voters?: string;
  readonly look: keyof typeof outlineStyles;
}

export interface NodeGrouping {
  readonly zones: readonly (readonly NodeId[])[];
  readonly outlines: readonly Outline[];
  /** True if the zones are the sides of a partition. */
  readonly isSplit?: boolean;
}

interface VoterGroup {
  readonly nodes: readonly NodeId[];
  readonly label: string;
}

export const outlineStyles = {
  plain: { paint: pictureColor('muted'), dashes: undefined, opacity: 0 },
  outside: { paint: pictureColor('muted'), dashes: '2 5', opacity: 0 },
  majority: { paint: pictureColor('good'), dashes: undefined, opacity: 0.07 },
  old: { paint: pictureColor('old'), dashes: undefined, opacity: 0.07 },
  new: { paint: pictureColor('good'), dashes: '7 5', opacity: 0.07 },
};

export const outlineLabelHeightPx = 20;
const labelLineHeightPx = 15;

export function computeNodeGrouping(scene: Scene): NodeGrouping {
  const { world } = scene.moment;
  const sides = islandsOf(world);
  if (sides.length > 1) return groupByPartition(scene, sides);
  if (scene.features.members) return groupByVoters(world, scene.hasSteadyFrames ?? false);
  if (scene.sites) return groupBySite(world.nodes, scene.sites);
  return { zones: [world.nodes], outlines: [] };
}

/**
 * Nodes disagree about the configuration while it changes. This returns that of the newest leader
 * among the given nodes, or else that of the most up-to-date log, preferring running nodes.
 */
export function findLeadingConfiguration(world: World, among = world.nodes): Configuration {
  const states = Object.values(world.states).filter(({ id }) => among.includes(id));
  const running = states.filter(({ id }) => !world.down.has(id));
  const [mostUpToDate] = (running.length > 0 ? running : states).toSorted(
    (a, b) => logOf(b).lastTerm - logOf(a).lastTerm || logOf(b).lastIndex - logOf(a).lastIndex,
  );

  const statesById = Object.fromEntries(states.map((state) => [state.id, state]));
  const leading = findNewestLeader(statesById, world.down) ?? mostUpToDate;
  return leading ? groupsOf(leading) : [world.nodes];
}

const nonEmptyZones = (...zones: NodeGrouping['zones']) => zones.filter((zone) => zone.length > 0);

function groupByPartition(scene: Scene, sides: NodeGrouping['zones']): NodeGrouping {
  const { features } = scene;
  const { world } = scene.moment;

  // Voter groups are in the order of the nodes' names. If the sides are too, few nodes cross over
  // when the network heals.
  const averagePosition = (side: readonly NodeId[]) =>
    sum(side.map((id) => world.nodes.indexOf(id))) / side.length;
  const zones = features.members
    ? sides.toSorted((a, b) => averagePosition(a) - averagePosition(b))
    : sides;

  const outlines = features.majorities
    ? zones.map((side) => outlineSide(world, side, showsBareCounts(scene)))
    : [];
  return { zones, outlines, isSplit: true };
}

/** Each side counts by its own configuration. If those differ, two sides can both be a majority. */
function outlineSide(world: World, nodes: readonly NodeId[], isBare: boolean): Outline {
  const groups = findLeadingConfiguration(world, nodes);
  const allSidesAgree = islandsOf(world).every((side) =>
    isSameConfiguration(findLeadingConfiguration(world, side), groups),
  );

  // A bare outline doesn't say whether the side is a majority.
  if (isBare) {
    if (allSidesAgree) return { nodes, label: '', look: 'outside' };
    return { nodes, voters: formatGroups(groups), label: 'counts by', look: 'outside' };
  }

  const running = new Set(nodes.filter((id) => !world.down.has(id)));
  const withoutMajority = groups.filter((group) => !isMajority([group], running));
  // If the sides disagree, a second line names the groups that the verdict is about: those in which
  // this side lacks a majority, or else all of them.
  const decisiveGroups = withoutMajority.length > 0 ? withoutMajority : groups;
  const side = allSidesAgree ? { nodes } : { nodes, voters: `of ${formatGroups(decisiveGroups)}` };
  return withoutMajority.length === 0
    ? { ...side, label: 'a majority', look: 'majority' }
    : { ...side, label: 'no majority', look: 'outside' };
}

/** Returns, for example, `ABC and CDE`. */
const formatGroups = (groups: Configuration) => groups.map((group) => group.join('')).join(' and ');

/**
 * The zones form a Venn diagram: only in the old group, in both, only in the new, and in none. A
 * single group counts as old. The groups of two rival leaders take the places of old and new.
 */
function groupByVoters(world: World, hasSteadyFrames: boolean): NodeGrouping {
  const { nodes } = world;
  const groups = listVoterGroups(world, hasSteadyFrames);
  const isOld = (id: NodeId) => groups[0]?.nodes.includes(id);
  const isNew = (id: NodeId) => groups[1]?.nodes.includes(id);
  const onlyOld = nodes.filter((id) => isOld(id) && !isNew(id));
  const inBoth = nodes.filter((id) => isOld(id) && isNew(id));
  const onlyNew = nodes.filter((id) => !isOld(id) && isNew(id));
  const nonVoters = nodes.filter((id) => !isOld(id) && !isNew(id));

  // If the cluster's first node is only in the new group, a game swaps the groups to put it on the
  // left. That is where it will stand if it loses its vote, so it doesn't jump across later.
  const voterZones = nonEmptyZones(onlyOld, inBoth, onlyNew);
  const isFirstNodeOnlyNew = onlyNew[0] === nodes[0];
  if (hasSteadyFrames && isFirstNodeOnlyNew) voterZones.reverse();

  // Joining nodes come from the right, and removed nodes leave to the left, so that the two never
  // swap sides. New nodes have the last names, so the non-voters count as joining if they include
  // the last node but not the first.
  const areJoining = nonVoters[0] !== nodes[0] && nonVoters.at(-1) === nodes.at(-1);
  const zones = areJoining
    ? nonEmptyZones(...voterZones, nonVoters)
    : nonEmptyZones(nonVoters, ...voterZones);

  const outlines = groups.map((group, position): Outline => ({
    ...group,
    look: position === 0 ? 'old' : 'new',
  }));
  return {
    zones,
    outlines: [...outlines, { nodes: nonVoters, label: 'no vote', look: 'outside' }],
  };
}

function listVoterGroups(world: World, hasSteadyFrames: boolean): VoterGroup[] {
  const [voters = [], newVoters] = findLeadingConfiguration(world);
  if (newVoters) {
    return [
      { nodes: voters, label: 'old voters' },
      { nodes: newVoters, label: 'new voters' },
    ];
  }

  // If two leaders count by different voters, neither list is the true one, so we show both.
  const leaders = leadersIn(world);
  const leader = leaders.find((state) => isSameConfiguration(groupsOf(state), [voters]));
  const rival = leaders.find((state) => !isSameConfiguration(groupsOf(state), [voters]));
  if (!leader || !rival) return [{ nodes: voters, label: 'voters' }];

  const groups = [
    { nodes: voters, label: `${leader.id}’s voters` },
    { nodes: groupsOf(rival).flat(), label: `${rival.id}’s voters` },
  ];
  // The order decides the colors. An order by size stays the same when the rival gets ahead.
  return hasSteadyFrames ? groups.toSorted((a, b) => a.nodes.length - b.nodes.length) : groups;
}

function groupBySite(nodes: readonly NodeId[], sites: NodeGrouping['zones']): NodeGrouping {
  const siteOf = (id: NodeId) => sites.findIndex((site) => site.includes(id));
  const nodesBySite = sites.map((_, site) => nodes.filter((id) => siteOf(id) === site));
  const withoutSite = nodes.filter((id) => siteOf(id) === -1);
  return {
    zones: nonEmptyZones(...nodesBySite, withoutSite),
    outlines: nodesBySite.map((members, site) => ({
      nodes: members,
      label: `data center ${site + 1}`,
      look: 'plain',
    })),
  };
}

/** Returns the height that the outlines' labels need above or below a zone. */
export function measureOutlineLabels({ outlines }: NodeGrouping): number {
  if (outlines.length === 0) return 0;
  const hasSecondLine = outlines.some(({ voters }) => voters);
  return outlineLabelHeightPx + (hasSecondLine ? labelLineHeightPx : 0);
}

/**
 * Draws the outlines and partition lines, given the rectangle of each zone. It also returns the
 * `boxes` that the labels cover and the `edges` that the lines cover, so that others can avoid
 * them.
 */
export function drawGrouping(grouping: NodeGrouping, areas: readonly Box[]) {
  const { zones, outlines, isSplit } = grouping;
  const labelPx = measureOutlineLabels(grouping);
  const hasTwoVoterGroups = outlines.some(({ look }) => look === 'new');

  const shapes: Shapes[] = [];
  const boxes: Box[] = [];
  const edges: Box[] = [];
  for (const outline of outlines) {
    const enclosed = areas.filter((_, zone) =>
      zones[zone]?.some((id) => outline.nodes.includes(id)),
    );
    if (enclosed.length === 0) continue;

    // A label goes at the bottom, away from the clients. But two overlapping outlines must not run
    // along each other, so the old group's is wider and has its label on top.
    const isLabelOnTop = hasTwoVoterGroups && outline.look === 'old';
    const frame = buildFrame(boundingBox(enclosed), labelPx, isLabelOnTop);
    const label = drawOutlineLabel(outline, frame, { labelPx, isLabelOnTop, hasTwoVoterGroups });
    shapes.push([drawFrame(frame, outline), label.shape]);
    boxes.push(label.box);
    edges.push(...listFrameEdges(frame));
  }

  const partitionLines = isSplit ? computePartitionLines(areas, labelPx) : [];
  shapes.push(partitionLines.map(drawPartitionLine));
  edges.push(...partitionLines.map(partitionLineBox));
  return { shapes, boxes, edges };
}

function buildFrame(inner: Box, labelPx: number, isLabelOnTop: boolean): Box {
  const { above, below, beside } = isLabelOnTop
    ? { above: labelPx + 3, below: 0, beside: 7 }
    : { above: 2, below: labelPx, beside: 2 };
  return boxFrom(
    leftOf(inner) - beside,
    topOf(inner) - above,
    inner.width + 2 * beside,
    inner.height + above + below,
  );
}

const listFrameEdges = (frame: Box): Box[] => [
  ...[leftOf(frame), rightOf(frame)].map((x) => ({ ...frame, x, width: 2 })),
  ...[topOf(frame), bottomOf(frame)].map((y) => ({ ...frame, y, height: 2 })),
];

function drawFrame(frame: Box, { look }: Outline): Shape {
  const { paint, dashes, opacity } = outlineStyles[look];
  const colors =
    opacity > 0
      ? { ...tint(paint, opacity), ...stroke(paint, 1.5, dashes) }
      : stroke(pictureColor('line'), 1.5, dashes);
  return rect(frame, 20, { class: 'outline', ...colors });
}

function drawOutlineLabel(
  { nodes, label, voters, look }: Outline,
  frame: Box,
  layout: { labelPx: number; isLabelOnTop: boolean; hasTwoVoterGroups: boolean },
) {
  let font: Font = { size: 12.5, isBold: true, fill: outlineStyles[look].paint };
  const lines = (voters ? [label, voters] : [label]).map((line) =>
    truncateToPixels(line, font, frame.width - 8),
  );
  const width = Math.max(...lines.map((line) => estimatePictureTextWidth(line, font)));
  const y = layout.isLabelOnTop ? topOf(frame) + 11 : bottomOf(frame) - layout.labelPx + 8;

  // The labels of overlapping outlines go into opposite corners. Other labels are centered.
  let x = frame.x;
  let centerX = frame.x;
  if (layout.hasTwoVoterGroups && frame.width > 100) {
    font = { ...font, anchor: layout.isLabelOnTop ? 'start' : 'end' };
    x = layout.isLabelOnTop ? leftOf(frame) + 14 : rightOf(frame) - 16;
    centerX = layout.isLabelOnTop ? x + width / 2 : x - width / 2;
  }

  const texts = lines.map((line, row) => text(line, { x, y: y + row * labelLineHeightPx }, font));
  const extraHeight = (lines.length - 1) * labelLineHeightPx;
  return {
    shape: keyedGroup('label', nodes.join() + look, origin, texts),
    box: { x: centerX, y: y + extraHeight / 2, width, height: 16 + extraHeight },
  };
}

/** Returns a line between each two neighboring zones: vertical if they are side by side. */
export function computePartitionLines(
  areas: readonly Box[],
  labelPx = 0,
): [from: Point, to: Point][] {
  const all = boundingBox(areas);
  return areas.slice(1).map((area, position) => {
    const previous = areas[position] ?? area;
    if (previous.y === area.y) {
      const x = (rightOf(previous) + leftOf(area)) / 2;
      return [
        { x, y: topOf(all) },
        { x, y: bottomOf(all) + labelPx },
      ];
    }

    const y = (bottomOf(previous) + topOf(area) + labelPx) / 2;
    return [
      { x: leftOf(all), y },
      { x: rightOf(all), y },
    ];
  });
}

export const partitionLineBox = (ends: readonly Point[]): Box =>
  boundingBox(ends.map((at) => ({ ...at, width: 10, height: 10 })));

function drawPartitionLine([from, to]: readonly [Point, Point]): Shape {
  const segments = 12;
  const corners = Array.from({ length: segments + 1 }, (_, corner) =>
    pointBetween(from, to, corner / segments, corner % 2 ? 5 : -5),
  );
  return drawZigzag(corners);
}

/** Draws a jagged ellipse around an isolated node, tall enough for its crown and its notes. */
export function drawPartitionRing({ x, y }: Point): Shapes {
  const segments = 32;
  const corners = Array.from({ length: segments + 1 }, (_, corner) => {
    const angle = (corner * 2 * Math.PI) / segments;
    const jagPx = corner % 2 ? 3 : -3;
    return { x: x + (48 + jagPx) * Math.cos(angle), y: y + (56 + jagPx) * Math.sin(angle) };
  });
  return [drawZigzag(corners)];
}

const drawZigzag = (corners: readonly Point[]): Shape =>
  path(formatPolylinePath(...corners), { class: 'crack', ...stroke(pictureColor('bad'), 2.5) });
