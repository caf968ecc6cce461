// Lays out and draws the messages of a space-time diagram, in which each node is a vertical
// lifeline and time runs downward. An arrow leads from the step that sent a message to the step
// that received it. A lost message ends in a cross, and an undelivered message is dashed. Arrows
// try to avoid "marks", the dots on a lifeline that stand for steps. All lengths are in pixels.
// A row of steps is 'told' if it has a caption, 'quiet' if it is routine, or a 'fold' that hides
// its steps. A message's `sentAt` and `endsAt` are step numbers. `endsAt` is its arrival or loss,
// and is undefined if it is still in flight when the run ends.

import { isNo } from '../../node-readers/messages.ts';
import { linkKey } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { isReply } from '../../node/contract.ts';
import { termColor } from '../picture/colors.ts';
import type { Box, Curve, Point } from '../picture/geometry.ts';
import {
  pickCheapest,
  distance,
  distanceToNearest,
  overlapsBoxOrPoint,
  sampleCurve,
  pointToward,
} from './geometry.ts';
import type { DiagramLayout } from './layout.ts';
import type { SentMessage } from './messages.ts';
import { formatArrowLabel } from './reasons.ts';
import { formatSvgPoint, element, formatCurvePath } from './svg.ts';

export interface MessageArrow {
  readonly sent: SentMessage;
  readonly curve: Curve;
  readonly color: string;
  /** The text of the arrow's label. */
  readonly says: string;
  /** A quiet arrow is drawn faintly, because its message decides nothing or never arrives. */
  readonly isQuiet: boolean;
}

/**
 * How far a curve's control point may move up or down, as a fraction of the arrow's height. Beyond
 * 0.5, part of the arrow would point backward in time.
 */
const bows = [-0.15, 0.15, -0.3, 0.3, -0.5, 0.5];

export function layOutArrows(
  messages: readonly SentMessage[],
  worlds: readonly World[],
  layout: DiagramLayout,
  marks: readonly Box[],
): MessageArrow[] {
  // A message needs a visible step at one end. Steps before the diagram begins have no row.
  const isVisible = (step: number | undefined) => {
    const row = step === undefined ? undefined : layout.rowOf(step);
    return row !== undefined && row.kind !== 'fold';
  };
  const drawn = messages.filter(({ sentAt, endsAt }) => isVisible(sentAt) || isVisible(endsAt));

  const arrows = drawn.map((sent) => {
    const { message, sentAt } = sent;
    const from = { x: layout.x(message.from), y: layout.y(sentAt) };
    const to = findEndPoint(sent, from, worlds, layout);
    // A pre-vote doesn't carry its sender's term.
    const term = message.term ?? worlds[sentAt]?.states[message.from]?.currentTerm;
    return {
      sent,
      says: formatArrowLabel(sent, worlds),
      color: termColor(term),
      isQuiet: !isProminent(sent, layout),
      curve: routeAroundMarks(from, to, marks),
    };
  });
  return spreadLooseEnds(dropDuplicateLosses(arrows), layout, marks);
}

const isDelivered = ({ isLost, endsAt }: SentMessage) => !isLost && endsAt !== undefined;

/** True if the message ends in a row that isn't quiet, or is a refusal that a caption describes. */
function isProminent(sent: SentMessage, layout: DiagramLayout): boolean {
  const endsAt = sent.endsAt ?? sent.sentAt;
  if (endsAt > sent.sentAt && layout.rowOf(endsAt)?.kind !== 'quiet') return true;
  return isDelivered(sent) && isNo(sent.message) && layout.rowOf(sent.sentAt)?.kind === 'told';
}

function findEndPoint(
  sent: SentMessage,
  from: Point,
  worlds: readonly World[],
  layout: DiagramLayout,
): Point {
  const { message, sentAt, isLost } = sent;
  const endsAt = sent.endsAt ?? sentAt;
  const direction = Math.sign(layout.x(message.to) - from.x);
  const distanceAhead = (node: string) => direction * (layout.x(node) - from.x);

  // A lost message ends before the first node in its path that its sender cannot reach.
  const distancesToUnreachable = layout.nodes
    .filter((node) => isLost && worlds[endsAt]?.cut.has(linkKey(message.from, node)))
    .map(distanceAhead)
    .filter((length) => length > 0);
  const length = Math.min(distanceAhead(message.to), ...distancesToUnreachable);
  // A lost message stops half a column early, and a message still in flight a third of a column.
  const undeliveredShortfall = layout.column / (isLost ? 2 : 3);
  const shortfall = isDelivered(sent) ? 0 : undeliveredShortfall;

  // An arrow that ends in the step that sent it still slopes down, by 8 plus 6 for each column.
  const drop = endsAt === sentAt ? 8 + Math.min(18, (6 * length) / layout.column) : 0;
  return { x: from.x + direction * (length - shortfall), y: layout.y(endsAt) + drop };
}

/** Returns the straightest of the curves that run through the fewest marks of other steps. */
function routeAroundMarks(from: Point, to: Point, marks: readonly Box[]): Curve {
  const obstacles = marks
    .filter((mark) => mark.y >= from.y && mark.y <= to.y)
    .filter((mark) => !overlapsBoxOrPoint(mark, from) && !overlapsBoxOrPoint(mark, to))
    .map((mark) => ({ ...mark, width: mark.width + 10, height: mark.height + 10 }));
  const buildCurve = (bow: number) => {
    const control = { x: (from.x + to.x) / 2, y: from.y + (0.5 + bow) * (to.y - from.y) };
    return { from, control, to };
  };
  const countCollisions = (bow: number) => {
    const points = sampleCurve(buildCurve(bow));
    return obstacles.filter((mark) => points.some((point) => overlapsBoxOrPoint(mark, point)))
      .length;
  };
  const curve = buildCurve(pickCheapest(0, bows, countCollisions));

  // The tip stops just outside the mark that it points to.
  const targetMark = marks.find((mark) => overlapsBoxOrPoint(mark, to));
  const gap = (targetMark?.height ?? 0) / 2 + 1;
  return { ...curve, to: pointToward(to, curve.control, gap) };
}

/** The messages of a broadcast that are lost at the same point share one arrow. */
function dropDuplicateLosses(arrows: readonly MessageArrow[]): MessageArrow[] {
  const keys = arrows.map(({ sent, says, curve }) =>
    [sent.sentAt, says, formatSvgPoint(curve.to)].join(),
  );
  return arrows.filter(
    ({ sent }, position) => !sent.isLost || keys.indexOf(keys[position] ?? '') === position,
  );
}

/** The distance that other arrows should keep from the middle of a lost message's cross. */
export const crossClearancePx = 8;

/** The offsets to try for a loose end: back toward the sender (negative is ahead), and down. */
const looseEndShifts = [0, 12, 24, -12, 36, -24, 48, -36, 60, 72].flatMap((back) =>
  [0, -4, 4, 8, -7, -11, 12, 16, -16, -22, 24, 32].map((down) => ({ back, down })),
);

/**
 * Moves each loose end (the end of a message that never arrives) away from the other arrows. They
 * move one after another, so that each takes the earlier moves into account.
 */
function spreadLooseEnds(
  original: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
): MessageArrow[] {
  const arrows = [...original];
  for (const [position, arrow] of arrows.entries()) {
    if (isDelivered(arrow.sent)) continue;
    const costOf = createLooseEndCost(arrow, arrows, layout, marks);
    const curve = pickCheapest(arrow.curve, listShiftedCurves(arrow, layout), costOf);
    arrows[position] = { ...arrow, curve };
  }
  return arrows;
}

/** Lists straight lines to the other points at which a loose end may lie. */
function listShiftedCurves({ sent, curve }: MessageArrow, layout: DiagramLayout): Curve[] {
  const { isLost, sentAt, endsAt, message } = sent;
  const { from, to } = curve;
  // Moving back must leave 18 pixels of the arrow. A message still in flight must also end near its
  // receiver, or nobody could tell whom it is for.
  const maxBack = Math.min(Math.abs(to.x - from.x) - 18, isLost ? Infinity : layout.column / 2);
  // A message that is lost as it is sent (over a cut link) must end near the partition's line. Any
  // other may move ahead until it is 12 pixels from its receiver.
  const isLostAtOnce = endsAt === sentAt;
  const maxAhead = isLostAtOnce ? 12 : Math.abs(layout.x(message.to) - to.x) - 12;
  // The end must stay below the arrow's start, and at most 8 pixels above the middle of its row.
  const minY = Math.max(from.y + 1, layout.y(endsAt ?? sentAt) - 8);

  return looseEndShifts
    .filter(({ back }) => back <= maxBack && -back <= maxAhead)
    .filter(({ down }) => to.y + down > minY && to.y + down < layout.bottom)
    .map(({ back, down }) => {
      const end = { x: to.x - Math.sign(to.x - from.x) * back, y: to.y + down };
      return { from, control: pointToward(from, end, distance(from, end) / 2), to: end };
    });
}

/**
 * Rates candidate curves for a loose end. Each pixel of missing clearance costs 1. Leaving the row
 * costs a little, so that the end stays in its row if there is room.
 */
function createLooseEndCost(
  arrow: MessageArrow,
  arrows: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
): (candidate: Curve) => number {
  const { isLost, sentAt, endsAt } = arrow.sent;
  const { from, to } = arrow.curve;
  const neighbors = arrows
    .filter((other) => other !== arrow)
    .filter(({ curve }) => curve.to.y > from.y - 20 && curve.from.y < to.y + 50);
  const neighborPoints = neighbors
    .flatMap(({ curve }) => sampleCurve(curve))
    .filter((point) => distance(point, to) < 90);
  const otherLooseEnds = neighbors
    .filter(({ sent }) => !isDelivered(sent))
    .map(({ curve }) => curve.to);

  const rowY = layout.y(endsAt ?? sentAt);
  const nextRowY = layout.rows.find(({ y }) => y > rowY)?.y ?? Infinity;
  const rowBottom = (rowY + nextRowY) / 2;
  const missingClearance = (point: Point, others: readonly Point[]) =>
    Math.max(0, crossClearancePx + 2 - distanceToNearest(point, others));

  return (candidate) => {
    const end = candidate.to;
    const endBox = { ...end, width: 10, height: 10 };
    let cost = missingClearance(end, neighborPoints);
    if (marks.some((mark) => overlapsBoxOrPoint(mark, endBox))) cost += 10;
    if (layout.nodes.some((node) => Math.abs(layout.x(node) - end.x) < 9)) cost += 1;
    if (end.y > rowBottom) {
      const leavingRowCost = isLost ? 1 : 0;
      cost += leavingRowCost + (end.y - rowBottom) / 40;
    }

    const points = sampleCurve(candidate);
    for (const looseEnd of otherLooseEnds) cost += missingClearance(looseEnd, points);
    return cost;
  };
}

export function drawArrow({ sent, curve, color, isQuiet }: MessageArrow): string {
  const solidClass = isQuiet ? 'thin' : 'message';
  const cssClass = sent.endsAt === undefined ? 'delayed' : solidClass;
  const line = element('path', { class: cssClass, stroke: color, d: formatCurvePath(curve) });
  if (sent.isLost) return line + drawLossCross(curve.to);
  return (
    line +
    drawDiagramArrowhead(curve.control, curve.to, color, isReply(sent.message), isQuiet ? 6 : 9)
  );
}

/** Draws a triangle that points from `from` to `tip`. Replies get an open, or hollow, head. */
export function drawDiagramArrowhead(
  from: Point,
  tip: Point,
  color: string,
  isOpen: boolean,
  lengthPx = 9,
): string {
  const base = pointToward(tip, from, lengthPx);
  // Swapping x and y, and negating one, turns the axis by 90°. So each corner lies 0.42 lengths
  // to one side of the base.
  const corner = (side: number) => ({
    x: base.x + side * 0.42 * (tip.y - base.y),
    y: base.y - side * 0.42 * (tip.x - base.x),
  });
  const d = `M${[tip, corner(1), corner(-1)].map(formatSvgPoint).join(' ')}Z`;
  return element('path', { ...(isOpen ? { class: 'open' } : { fill: color }), stroke: color, d });
}

export const drawLossCross = ({ x, y }: Point): string =>
  element('path', {
    class: 'cross',
    d: `M${formatSvgPoint({ x: x - 4, y: y - 4 })} l8,8 m0,-8 l-8,8`,
  });
