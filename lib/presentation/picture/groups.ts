// Decides which nodes stand together, and what is drawn around them: the sides of a partition, groups of voters, or data centers.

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
import type { Shapes } from './shapes.ts';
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
  /** A second line: the voters by which these nodes count, if others count by different ones. */
  readonly voters?: string;
  readonly look: keyof typeof outlineStyles;
}

export interface NodeGrouping {
  /** Nodes that stand together. An outline covers neighboring zones. */
  readonly zones: readonly (readonly NodeId[])[];
  readonly outlines: readonly Outline[];
  readonly isSplit?: boolean;
}

export const outlineStyles = {
  plain: { paint: pictureColor('muted'), dashes: undefined, opacity: 0 },
  outside: { paint: pictureColor('muted'), dashes: '2 5', opacity: 0 },
  majority: { paint: pictureColor('good'), dashes: undefined, opacity: 0.07 },
  old: { paint: pictureColor('old'), dashes: undefined, opacity: 0.07 },
  new: { paint: pictureColor('good'), dashes: '7 5', opacity: 0.07 },
};

/** Nodes disagree while the members change. These are the voters of the leader, or else of the node that is furthest ahead. */
export function findLeadingConfiguration(world: World, among = world.nodes): Configuration {
  const states = Object.values(world.states).filter(({ id }) => among.includes(id));
  const running = states.filter(({ id }) => !world.down.has(id));
  const [ahead] = (running.length > 0 ? running : states).toSorted(
    (a, b) => logOf(b).lastTerm - logOf(a).lastTerm || logOf(b).lastIndex - logOf(a).lastIndex,
  );
  const state =
    findNewestLeader(Object.fromEntries(states.map((each) => [each.id, each])), world.down) ??
    ahead;
  return state ? groupsOf(state) : [world.nodes];
}

/** The groups of voters, with their names. Two leaders may each count by a list of their own, and then neither list is the true one. */
function namedVotersIn(
  world: World,
  isSteady: boolean,
): [nodes: readonly NodeId[], label: string][] {
  const [old = [], next] = findLeadingConfiguration(world);
  if (next) {
    return [
      [old, 'old voters'],
      [next, 'new voters'],
    ];
  }
  const leaders = leadersIn(world);
  const own = leaders.find((each) => isSameConfiguration(groupsOf(each), [old]));
  const rival = leaders.find((each) => !isSameConfiguration(groupsOf(each), [old]));
  if (!own || !rival) return [[old, 'voters']];

  const named: [readonly NodeId[], string][] = [
    [old, `${own.id}’s voters`],
    [groupsOf(rival).flat(), `${rival.id}’s voters`],
  ];
  // The order decides the colors. An order by size stays the same when the rival gets ahead.
  return isSteady ? named.toSorted(([one], [other]) => one.length - other.length) : named;
}

export function computeNodeGrouping(scene: Scene): NodeGrouping {
  const { features: topics, sites, isAsking, hasSteadyFrames = false } = scene;
  const { world } = scene.moment;
  const { nodes } = world;
  const islands = islandsOf(world);
  if (islands.length > 1) {
    // The groups of voters are in the order of the names. If the sides are, too, few nodes cross over when the network heals.
    const middleOf = (side: readonly NodeId[]) =>
      sum(side.map((id) => nodes.indexOf(id))) / side.length;
    const zones = topics.members ? islands.toSorted((a, b) => middleOf(a) - middleOf(b)) : islands;
    const outlines = topics.majorities ? zones.map((each) => sideOf(world, each, isAsking)) : [];
    return { zones, outlines, isSplit: true };
  }
  const zonesOf = (...some: readonly (readonly NodeId[])[]) =>
    some.filter((each) => each.length > 0);
  if (topics.members) {
    const named = namedVotersIn(world, hasSteadyFrames);
    const [old = [], next] = named.map(([group]) => group);
    const those = (isOld: boolean, isNew: boolean) =>
      nodes.filter((id) => old.includes(id) === isOld && (next ?? []).includes(id) === isNew);
    const others = those(false, false);
    const voters = zonesOf(those(true, false), those(true, true), those(false, true));
    // The first node stands on the left once it has no vote, so a game puts it there early.
    if (hasSteadyFrames && those(false, true)[0] === nodes[0]) voters.reverse();
    const outlines = named.map(([group, label], place): Outline => ({
      nodes: group,
      label,
      look: place === 0 ? 'old' : 'new',
    }));
    return {
      // New nodes have the last names. They come from the right, and removed ones leave to the left, so that the two never swap sides.
      zones:
        others[0] !== nodes[0] && others.at(-1) === nodes.at(-1)
          ? zonesOf(...voters, others)
          : zonesOf(others, ...voters),
      outlines: [...outlines, { nodes: others, label: 'no vote', look: 'outside' }],
    };
  }
  if (!sites) return { zones: [nodes], outlines: [] };
  const siteOf = (id: NodeId) => sites.findIndex((site) => site.includes(id));
  const at = (site: number) => nodes.filter((id) => siteOf(id) === site);
  return {
    zones: zonesOf(...sites.map((_, site) => at(site)), at(-1)),
    outlines: sites.map((_, site) => ({
      nodes: at(site),
      label: `data center ${site + 1}`,
      look: 'plain',
    })),
  };
}

/** Each side counts by its own voters. If those differ, two sides can both be a majority. */
function sideOf(world: World, nodes: readonly NodeId[], isAsking = false): Outline {
  const groups = findLeadingConfiguration(world, nodes);
  const isAgreed = islandsOf(world).every((side) =>
    isSameConfiguration(findLeadingConfiguration(world, side), groups),
  );
  const running = new Set(nodes.filter((id) => !world.down.has(id)));
  const lacking = isAsking ? [] : groups.filter((group) => !isMajority([group], running));
  const named = (lacking.length > 0 ? lacking : groups)
    .map((group) => group.join(''))
    .join(' and ');
  const side = { nodes, ...(!isAgreed && { voters: isAsking ? named : `of ${named}` }) };
  if (isAsking) return { ...side, label: isAgreed ? '' : 'counts by', look: 'outside' };
  return lacking.length === 0
    ? { ...side, label: 'a majority', look: 'majority' }
    : { ...side, label: 'no majority', look: 'outside' };
}

const linePx = 15;
export const outlineLabelHeightPx = 20;

/** The room above or below the zones for the labels of outlines. */
export const measureOutlineLabels = ({ outlines }: NodeGrouping): number =>
  outlines.length === 0
    ? 0
    : outlineLabelHeightPx + (outlines.some(({ voters }) => voters) ? linePx : 0);

/** `areas` are those of the zones. The `boxes` of the result are what the labels cover, and its `edges` what the lines do. */
export function drawGrouping(grouping: NodeGrouping, areas: readonly Box[]) {
  const { zones, outlines, isSplit } = grouping;
  const labelPx = measureOutlineLabels(grouping);
  const boxes: Box[] = [];
  const edges: Box[] = [];
  const isJoint = outlines.some(({ look }) => look === 'new');
  const drawn = outlines.map(({ nodes, label, voters, look }) => {
    const own = areas.filter((_, place) => zones[place]?.some((id) => nodes.includes(id)));
    if (own.length === 0) return undefined;
    const inner = boundingBox(own);
    // A label is at the bottom, out of the way of the clients. But the outlines of two groups must not run along each other.
    const isOld = isJoint && look === 'old';
    const [above, below, beside] = isOld ? [labelPx + 3, 0, 7] : [2, labelPx, 2];
    const box = boxFrom(
      leftOf(inner) - beside,
      topOf(inner) - above,
      inner.width + 2 * beside,
      inner.height + above + below,
    );
    edges.push(
      ...[leftOf(box), rightOf(box)].map((x) => ({ ...box, x, width: 2 })),
      ...[topOf(box), bottomOf(box)].map((y) => ({ ...box, y, height: 2 })),
    );
    const { paint, dashes, opacity } = outlineStyles[look];
    const font = { size: 12.5, isBold: true, fill: paint };
    const lines = [label, ...(voters ? [voters] : [])].map((line) =>
      truncateToPixels(line, font, box.width - 8),
    );
    const side = isOld
      ? { x: leftOf(box) + 14, anchor: 'start' as const }
      : { x: rightOf(box) - 16, anchor: 'end' as const };
    const { x, anchor } = isJoint && box.width > 100 ? side : { x: box.x, anchor: undefined };
    const y = isOld ? topOf(box) + 11 : bottomOf(box) - labelPx + 8;
    const width = Math.max(...lines.map((line) => estimatePictureTextWidth(line, font)));
    const morePx = (lines.length - 1) * linePx;
    boxes.push({
      x: x + (anchor === 'start' ? width / 2 : anchor ? -width / 2 : 0),
      y: y + morePx / 2,
      width,
      height: 16 + morePx,
    });
    return [
      rect(box, 20, {
        class: 'outline',
        ...(opacity > 0 && tint(paint, opacity)),
        ...stroke(opacity > 0 ? paint : pictureColor('line'), 1.5, dashes),
      }),
      keyedGroup(
        'label',
        nodes.join() + look,
        origin,
        ...lines.map((line, place) =>
          text(line, { x, y: y + place * linePx }, { ...font, ...(anchor && { anchor }) }),
        ),
      ),
    ];
  });
  const cracks = isSplit ? computePartitionLines(areas, labelPx) : [];
  const shapes: Shapes = [
    drawn,
    cracks.map(([from, to]) => {
      const bends = Array.from({ length: 13 }, (_, bend) =>
        pointBetween(from, to, bend / 12, bend % 2 ? 5 : -5),
      );
      return path(formatPolylinePath(...bends), {
        class: 'crack',
        ...stroke(pictureColor('bad'), 2.5),
      });
    }),
  ];
  edges.push(...cracks.map(partitionLineBox));
  return { shapes, boxes, edges };
}

export const partitionLineBox = (ends: readonly Point[]): Box =>
  boundingBox(ends.map((at) => ({ ...at, width: 10, height: 10 })));

/** It goes around the node's crown and its words, too. */
export function drawPartitionRing({ x, y }: Point): Shapes {
  const bends = Array.from({ length: 33 }, (_, bend) => {
    const angle = (bend * Math.PI) / 16;
    const outPx = bend % 2 ? 3 : -3;
    return { x: x + (48 + outPx) * Math.cos(angle), y: y + (56 + outPx) * Math.sin(angle) };
  });
  return [
    path(formatPolylinePath(...bends), { class: 'crack', ...stroke(pictureColor('bad'), 2.5) }),
  ];
}

export function computePartitionLines(
  areas: readonly Box[],
  labelsPx = 0,
): [from: Point, to: Point][] {
  const all = boundingBox(areas);
  return areas.slice(1).map((area, place) => {
    const last = areas[place] ?? area;
    const x = (rightOf(last) + leftOf(area)) / 2;
    const y = (bottomOf(last) + topOf(area) + labelsPx) / 2;
    return last.y === area.y
      ? [
          { x, y: topOf(all) },
          { x, y: bottomOf(all) + labelsPx },
        ]
      : [
          { x: leftOf(all), y },
          { x: rightOf(all), y },
        ];
  });
}
