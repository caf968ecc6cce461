// Finds a position for each message group (one or more messages on a link, drawn as one). A group
// lies on a route, which is a curve from sender to receiver, at a progress from 0 to 1. In an
// animation, time dictates the progress. In a still picture, we try many routes and positions for
// each label, give each flaw a cost, and take the cheapest.
// A group with the label '' is a bare arrow. A 'held' message waits for its sender's stalled disk.

import { linkKey } from '../../cluster/network.ts';
import { formatShortLabel, isRoutine } from '../narrator/messages.ts';
import type { Message } from '../../node/contract.ts';
import type { Box, Curve, Point, PixelSize } from './geometry.ts';
import { boxContains, boxesOverlap, pointOnCurve, sum } from './geometry.ts';
import { partitionLineBox } from './groups.ts';
import type { MessageGroup } from './message-groups.ts';
import { listStillMessageGroups } from './message-groups.ts';
import type { PlacedNode } from './node.ts';
import { findBlockedProgress, listRoutes } from './routes.ts';
import type { Scene } from './scene.ts';
import { truncateToPixels, estimatePictureTextWidth } from './shapes.ts';

export interface PlacedMessageGroup extends MessageGroup {
  readonly box: Box;
  readonly route: Curve;
  readonly progress: number;
}

/** What the picture already holds when a message is placed. */
interface Canvas {
  readonly scene: Scene;
  readonly nodes: readonly PlacedNode[];
  /** The areas that a label must not cover. */
  readonly obstacles: readonly Box[];
  readonly bounds: Box;
  readonly partitionLines: readonly (readonly [Point, Point])[];
}

/** What the line under a still message covers: points along it, and its arrowhead, if any. */
interface LineFootprint {
  readonly points: readonly Point[];
  readonly arrowhead: Box | undefined;
}

export const messageFont = { size: 12, isBold: true };
const maxLabelWidthPx = 200;
const arrowSize = { width: 24, height: 24 };
/** With more messages in motion, nobody could read their labels. */
const maxReadableLabels = 8;

/** How much a reader minds each flaw. Each step down the list of preferred progresses costs 1. */
const costs = {
  nextRoute: 4,
  offCenter: 6,
  coveredLine: 20,
  coveredPartitionLine: 30,
  coveredArrowhead: 50,
  shortLabel: 60,
};

export function placeMessageGroups(
  scene: Scene,
  nodes: readonly PlacedNode[],
  obstacles: readonly Box[],
  bounds: Box,
  partitionLines: Canvas['partitionLines'],
): PlacedMessageGroup[] {
  const canvas = { scene, nodes, obstacles, bounds, partitionLines };
  return scene.progressOf
    ? placeMovingMessages(canvas, scene.progressOf)
    : placeStillGroups(canvas);
}

function placeMovingMessages(
  canvas: Canvas,
  progressOf: NonNullable<Scene['progressOf']>,
): PlacedMessageGroup[] {
  const { scene } = canvas;
  const { inFlight } = scene.moment.world;
  // A calm picture, for beginners, keeps its labels in a crowd, but lets none cover an obstacle.
  const isCrowded = !scene.isCalm && inFlight.length > maxReadableLabels;
  const routesByLink = new Map<string, Curve>();
  const covered = scene.isCalm ? [...canvas.obstacles] : [];

  const placed: PlacedMessageGroup[] = [];
  for (const sent of inFlight) {
    const { message, id } = sent;
    const link = linkKey(message.from, message.to);
    const route = routesByLink.get(link) ?? listMessageRoutes(message, canvas)[0];
    if (!route) continue;
    routesByLink.set(link, route);

    const bare: MessageGroup = {
      key: String(id),
      messages: [sent],
      shown: message,
      id,
      deliveryStatus: 'flying',
      label: '',
    };
    const progress = Math.min(progressOf(sent), findMaxProgress(bare, route, canvas));
    const label = isCrowded ? '' : formatMovingLabel(message, route, scene);
    const box = { ...pointOnCurve(route, progress), ...measureGroup({ ...bare, label }) };

    // Of two labels that would cover each other, the older one stays.
    if (label && !covered.some((other) => boxesOverlap(box, other))) {
      covered.push(box);
      placed.push({ ...bare, label, route, progress, box });
    } else {
      placed.push({ ...bare, route, progress, box: { ...box, ...arrowSize } });
    }
  }

  // Bare arrows are drawn first, so that they pass under the labels.
  return placed.sort((a, b) => Number(a.label !== '') - Number(b.label !== ''));
}

function formatMovingLabel(message: Message, { from, to }: Curve, scene: Scene): string {
  const isRouteTooShort = Math.hypot(to.x - from.x, to.y - from.y) <= 40;
  if (isRouteTooShort) return '';

  const label = scene.labelFor?.(message) ?? (isRoutine(message) ? '' : formatShortLabel(message));
  return truncateToPixels(label, messageFont, maxLabelWidthPx);
}

function placeStillGroups(canvas: Canvas): PlacedMessageGroup[] {
  const { scene } = canvas;
  // Bare arrows in flight are there to be clicked, so a quiet (non-interactive) picture omits them.
  const isBareArrow = ({ label, deliveryStatus }: MessageGroup) =>
    !label && deliveryStatus === 'flying';
  const groups = listStillMessageGroups(scene).filter(
    (group) => !(scene.isQuiet && isBareArrow(group)),
  );

  // The first labels are placed before the later lines are known, so each label gets a second turn.
  const labeled = groups.filter(({ label }) => label);
  const secondTurns = labeled.length > 1 && labeled.length <= maxReadableLabels ? labeled : [];

  const placements = new Map<MessageGroup, PlacedMessageGroup>();
  for (const group of [...groups, ...secondTurns]) {
    // On its second turn, a group must not avoid its own first placement.
    const others = [...placements.values()].filter((other) => other !== placements.get(group));
    const obstacles = [...canvas.obstacles, ...others.map(({ box }) => box)];
    const placement = placeStillGroup(group, others, { ...canvas, obstacles });
    if (placement) placements.set(group, placement);
  }
  return [...placements.values()];
}

function placeStillGroup(
  group: MessageGroup,
  others: readonly PlacedMessageGroup[],
  canvas: Canvas,
): PlacedMessageGroup | undefined {
  // On a wide bend, a lost message would seem to be on another link. But it needs the wide bends if
  // it ends at a partition line, or shares its link with another message (so that it `needsLabel`).
  const avoidsWideBends =
    group.deliveryStatus === 'lost' && !group.needsLabel && !endsAtPartition(group, canvas);
  const allRoutes = listMessageRoutes(group.shown, canvas);
  const routes = avoidsWideBends ? allRoutes.slice(0, 3) : allRoutes;

  const labeled = placeLabel(group, routes, others, canvas);
  if (labeled) return labeled;
  // A bare icon would mislead, so the group is left out.
  if (group.needsLabel) return undefined;

  // Without space for its label, a message is only an arrow.
  const arrows = routes.flatMap((route) => listPlacements({ ...group, label: '' }, route, canvas));
  const freeArrow = arrows.find(({ box }) => isFree(box, canvas));
  if (freeArrow) return freeArrow;

  // A reader must be able to click every message in flight, even if its routes are full.
  const isInFlight = group.messages.length > 0;
  return isInFlight && arrows[0] ? moveToFreeSpot(arrows[0], canvas) : undefined;
}

/** Returns the cheapest placement of the long or the short label, if either fits anywhere. */
function placeLabel(
  group: MessageGroup,
  routes: readonly Curve[],
  others: readonly PlacedMessageGroup[],
  canvas: Canvas,
): PlacedMessageGroup | undefined {
  const otherLines = group.label ? others.map((other) => traceLine(other, canvas.scene)) : [];

  let best: PlacedMessageGroup | undefined;
  let bestCost = Infinity;
  for (const { label, route, baseCost } of listLabelOptions(group, routes)) {
    if (baseCost >= bestCost) continue;

    for (const [rank, placement] of listPlacements({ ...group, label }, route, canvas).entries()) {
      if (baseCost + rank >= bestCost) break;

      const shift = findCheapestShift(placement, otherLines, canvas);
      if (shift && baseCost + rank + shift.cost < bestCost) {
        best = { ...placement, box: shift.box };
        bestCost = baseCost + rank + shift.cost;
      }
    }
  }
  return best;
}

/** Pairs each wording with each route. The long label is skipped if it would be truncated. */
function listLabelOptions({ label, longLabel }: MessageGroup, routes: readonly Curve[]) {
  const wordings: { label: string; cost: number }[] = [];
  if (longLabel && estimatePictureTextWidth(longLabel, messageFont) <= maxLabelWidthPx) {
    wordings.push({ label: longLabel, cost: 0 });
  }
  if (label) {
    wordings.push({
      label: truncateToPixels(label, messageFont, maxLabelWidthPx),
      cost: costs.shortLabel,
    });
  }

  return wordings.flatMap((wording) =>
    routes.map((route, rank) => ({
      label: wording.label,
      route,
      baseCost: wording.cost + rank * costs.nextRoute,
    })),
  );
}

/** Returns the positions on one route, the best first. */
function listPlacements(group: MessageGroup, route: Curve, canvas: Canvas): PlacedMessageGroup[] {
  const size = measureGroup(group);
  const maxProgress = findMaxProgress(group, route, canvas);
  // On a cut link, the last resorts are the two ends of the part that the message can travel.
  const lastResorts = maxProgress < 1 ? [maxProgress, 0] : [];

  return [...listPreferredProgresses(group), ...lastResorts].map((preferred) => {
    const progress = Math.min(preferred, maxProgress);
    return { ...group, route, progress, box: { ...pointOnCurve(route, progress), ...size } };
  });
}

/** A stopped message belongs near its sender, a label midway, and an arrow near its receiver. */
function listPreferredProgresses(group: MessageGroup): number[] {
  if (isLostOrHeld(group)) return group.label ? [0.35, 0.2, 0.5, 0.65] : [0.12, 0.2, 0.3];
  return group.label
    ? [0.5, 0.62, 0.38, 0.75, 0.25, 0.85, 0.15]
    : [0.8, 0.65, 0.5, 0.35, 0.2, 0.95];
}

/** Tries a label centered on its point of the route and slightly off it, and returns the best. */
function findCheapestShift(
  placement: PlacedMessageGroup,
  otherLines: readonly LineFootprint[],
  canvas: Canvas,
): { box: Box; cost: number } | undefined {
  const { box: centered, route } = placement;

  // Shifted beyond a partition line, a message would seem to have gotten through.
  const mustStayBack = endsAtPartition(placement, canvas);
  const isShiftedForward = (box: Box) => (box.x - centered.x) * (route.to.x - route.from.x) > 0;
  const boxes = listShifts(centered).filter(
    (box) => isFree(box, canvas) && !(mustStayBack && isShiftedForward(box)),
  );
  if (boxes.length === 0) return undefined;

  const line = traceLine(placement, canvas.scene);
  const hiddenLineCost = sum(canvas.obstacles.map((obstacle) => costOfCovering(obstacle, line)));
  const partitionBoxes = canvas.partitionLines.map(partitionLineBox);

  let cheapest: { box: Box; cost: number } | undefined;
  for (const box of boxes) {
    let cost = hiddenLineCost + sum(otherLines.map((other) => costOfCovering(box, other)));
    if (box !== centered) cost += costs.offCenter;
    if (line.arrowhead && boxesOverlap(box, line.arrowhead)) cost += costs.coveredArrowhead;
    if (partitionBoxes.some((other) => boxesOverlap(box, other))) {
      cost += costs.coveredPartitionLine;
    }
    if (!cheapest || cost < cheapest.cost) cheapest = { box, cost };
  }
  return cheapest;
}

/** A label is centered on its line, hangs on it by one end, or lies just above or below it. */
const listShifts = (box: Box): Box[] => [
  box,
  ...[-1, 1].flatMap((side) => [
    { ...box, x: box.x + side * (box.width / 2 - 8) },
    { ...box, y: box.y + side * 11 },
  ]),
];

/** This must match what `drawMessagePath` in messages.ts draws. */
function traceLine(group: PlacedMessageGroup, scene: Scene): LineFootprint {
  const { route, progress, label } = group;
  const reachesReceiver = label !== '' && !stopsShort(group, scene);
  const end = reachesReceiver ? 1 : progress;
  return {
    points: Array.from({ length: 13 }, (_, sample) => pointOnCurve(route, (end * sample) / 12)),
    arrowhead: reachesReceiver ? { ...route.to, width: 20, height: 20 } : undefined,
  };
}

function costOfCovering(box: Box, { points, arrowhead }: LineFootprint): number {
  if (!points.some((point) => boxContains(box, point))) return 0;
  return arrowhead && boxesOverlap(box, arrowhead) ? costs.coveredArrowhead : costs.coveredLine;
}

/** Searches in growing circles around the group, and leaves it where it is if nothing is free. */
function moveToFreeSpot(group: PlacedMessageGroup, canvas: Canvas): PlacedMessageGroup {
  const { x, y } = group.box;
  for (let radius = 8; radius < 300; radius += 8) {
    for (let arcPx = 0; arcPx < 2 * Math.PI * radius; arcPx += 8) {
      const angle = arcPx / radius;
      const box = {
        ...group.box,
        x: x + radius * Math.cos(angle),
        y: y + radius * Math.sin(angle),
      };
      if (isFree(box, canvas)) return { ...group, box };
    }
  }
  return group;
}

function isFree(box: Box, { bounds, obstacles }: Canvas): boolean {
  // A box is within the bounds if its center is within the bounds shrunk by the box's size.
  const shrunk = { ...bounds, width: bounds.width - box.width, height: bounds.height - box.height };
  return boxContains(shrunk, box) && obstacles.every((obstacle) => !boxesOverlap(box, obstacle));
}

function listMessageRoutes({ from, to }: Message, { nodes, bounds }: Canvas): Curve[] {
  const sender = nodes.find(({ id }) => id === from);
  const receiver = nodes.find(({ id }) => id === to);
  if (!sender || !receiver || sender === receiver) return [];
  return listRoutes(sender, receiver, nodes, bounds);
}

function findMaxProgress({ shown, label }: MessageGroup, route: Curve, canvas: Canvas): number {
  if (!isOnCutLink(shown, canvas.scene)) return 1;
  // An arrow stops before a partition line, but a label may lie on it if there is no other space.
  return findBlockedProgress(route, canvas.partitionLines, label ? -8 : 12);
}

function measureGroup(group: MessageGroup): PixelSize {
  if (!group.label) return arrowSize;
  const paddingPx = hasMessageIcon(group) ? 33 : 18;
  return { width: estimatePictureTextWidth(group.label, messageFont) + paddingPx, height: 24 };
}

export const isLostOrHeld = ({ deliveryStatus }: MessageGroup): boolean =>
  deliveryStatus === 'lost' || deliveryStatus === 'held';

export const hasMessageIcon = (group: MessageGroup): boolean =>
  isLostOrHeld(group) || group.shown.type === 'InstallSnapshot';

/** Returns true if the message can't get to its receiver at present. */
export const stopsShort = (group: MessageGroup, scene: Scene): boolean =>
  isLostOrHeld(group) || isOnCutLink(group.shown, scene);

const isOnCutLink = ({ from, to }: Message, { moment }: Scene) =>
  moment.world.cut.has(linkKey(from, to));

const endsAtPartition = ({ shown }: MessageGroup, { partitionLines, scene }: Canvas) =>
  partitionLines.length > 0 && isOnCutLink(shown, scene);
