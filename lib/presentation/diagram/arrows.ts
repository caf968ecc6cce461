// Draws each message from the step that sent it to the step that received it, or to where it was lost.

import { isNo } from '../../meaning/messages.ts';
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
  readonly says: string;
  /** It decides nothing, or never arrives. */
  readonly isQuiet: boolean;
}

/** How far the middle of a line may move up or down, as a part of its height. With more, it would go back in time. */
const bows = [-0.15, 0.15, -0.3, 0.3, -0.5, 0.5];

/** Each is as straight as it can be without running through the mark of another step. */
export function layOutArrows(
  messages: readonly SentMessage[],
  worlds: readonly World[],
  layout: DiagramLayout,
  marks: readonly Box[],
): MessageArrow[] {
  const kindOf = (step = 0) => layout.rowOf(step)?.kind;
  // The setup and the folds have no arrows within them.
  const drawn = messages.filter(({ sentAt, endsAt }) =>
    [sentAt, endsAt].some((step) => (kindOf(step) ?? 'fold') !== 'fold'),
  );
  const arrows = drawn.map((sent) => {
    const { message, sentAt, endsAt = sentAt, isLost } = sent;
    const from = { x: layout.x(message.from), y: layout.y(sentAt) };
    // A lost message ends before the first node on its way that its sender cannot reach.
    const side = Math.sign(layout.x(message.to) - from.x);
    const walls = layout.nodes
      .filter((node) => isLost && worlds[endsAt]?.cut.has(linkKey(message.from, node)))
      .map((node) => side * (layout.x(node) - from.x))
      .filter((length) => length > 0);
    const length = Math.min(side * (layout.x(message.to) - from.x), ...walls);
    const arrives = !isLost && sent.endsAt !== undefined;
    const to = {
      x: from.x + side * (arrives ? length : length - layout.column / (isLost ? 2 : 3)),
      y:
        layout.y(endsAt) + (endsAt === sentAt ? 8 + Math.min(18, (6 * length) / layout.column) : 0),
    };
    const others = marks
      .filter((mark) => mark.y >= from.y && mark.y <= to.y)
      .filter((mark) => !overlapsBoxOrPoint(mark, from) && !overlapsBoxOrPoint(mark, to))
      .map((mark) => ({ ...mark, width: mark.width + 10, height: mark.height + 10 }));
    const curveOf = (bow: number) => {
      const control = { x: (from.x + to.x) / 2, y: from.y + (0.5 + bow) * (to.y - from.y) };
      return { from, control, to };
    };
    const bow = pickCheapest(0, bows, (each) => {
      const points = sampleCurve(curveOf(each));
      return others.filter((mark) => points.some((point) => overlapsBoxOrPoint(mark, point)))
        .length;
    });
    const curve = curveOf(bow);
    const gap = (marks.find((mark) => overlapsBoxOrPoint(mark, to))?.height ?? 0) / 2 + 1;
    const says = formatArrowLabel(sent, worlds);
    // A pre-vote doesn't carry its sender's term.
    const color = termColor(message.term ?? worlds[sentAt]?.states[message.from]?.currentTerm);
    const isTold =
      (endsAt > sentAt && kindOf(endsAt) !== 'quiet') ||
      (arrives && isNo(message) && kindOf(sentAt) === 'told');
    return {
      sent,
      says,
      color,
      isQuiet: !isTold,
      curve: { ...curve, to: pointToward(to, curve.control, gap) },
    };
  });
  return withClearEnds(arrows, layout, marks);
}

/** No other arrow comes this near to the middle of a cross. */
export const crossClearancePx = 8;

/** Where else a loose end may go: back toward its sender, and down or up. */
const shifts = [0, 12, 24, -12, 36, -24, 48, -36, 60, 72].flatMap((back) =>
  [0, -4, 4, 8, -7, -11, 12, 16, -16, -22, 24, 32].map((down) => ({ back, down })),
);

/** Moves the end of each message that never arrives away from other arrows, within its row if there is room. The same message that is lost at the same wall is drawn once. */
function withClearEnds(
  all: readonly MessageArrow[],
  layout: DiagramLayout,
  marks: readonly Box[],
): MessageArrow[] {
  const keys = all.map(({ sent, says, curve }) =>
    [sent.sentAt, says, formatSvgPoint(curve.to)].join(),
  );
  const arrows = all.filter(
    ({ sent }, place) => !sent.isLost || keys.indexOf(keys[place] ?? '') === place,
  );
  for (const [place, arrow] of arrows.entries()) {
    const { isLost, sentAt, endsAt, message } = arrow.sent;
    if (!isLost && endsAt !== undefined) continue;
    const { from, to } = arrow.curve;
    const others = arrows
      .filter((each) => each !== arrow)
      .filter(({ curve }) => curve.to.y > from.y - 20 && curve.from.y < to.y + 50);
    const points = others
      .flatMap(({ curve }) => sampleCurve(curve))
      .filter((point) => distance(point, to) < 90);
    const crosses = others.flatMap(({ sent, curve }) =>
      sent.isLost || !sent.endsAt ? curve.to : [],
    );
    const rowY = layout.y(endsAt ?? sentAt);
    const nextY = layout.rows.find(({ y }) => y > rowY)?.y ?? Infinity;
    const [lowest, highest] = [(rowY + nextY) / 2, Math.max(from.y + 1, rowY - 8)];
    // A stub shows whom it is for by where it ends, and a message over a cut link ends near the wall.
    const mostBack = Math.min(Math.abs(to.x - from.x) - 18, isLost ? Infinity : layout.column / 2);
    const mostAhead = endsAt === sentAt ? 12 : Math.abs(layout.x(message.to) - to.x) - 12;
    const curves = shifts
      .filter(({ back, down }) => back <= mostBack && -back <= mostAhead && to.y + down > highest)
      .filter(({ down }) => to.y + down < layout.bottom)
      .map(({ back, down }) => {
        const end = { x: to.x - Math.sign(to.x - from.x) * back, y: to.y + down };
        return { from, control: pointToward(from, end, distance(from, end) / 2), to: end };
      });
    const crowding = (point: Point, near: readonly Point[]) =>
      Math.max(0, crossClearancePx + 2 - distanceToNearest(point, near));
    const curve = pickCheapest(arrow.curve, curves, (each) => {
      const line = sampleCurve(each);
      const isOnMark = marks.some((mark) =>
        overlapsBoxOrPoint(mark, { ...each.to, width: 10, height: 10 }),
      );
      const isOnLifeline = layout.nodes.some((node) => Math.abs(layout.x(node) - each.to.x) < 9);
      return crosses.reduce(
        (cost, cross) => cost + crowding(cross, line),
        crowding(each.to, points) +
          (isOnMark ? 10 : 0) +
          (isOnLifeline ? 1 : 0) +
          (each.to.y > lowest ? (isLost ? 1 : 0) + (each.to.y - lowest) / 40 : 0),
      );
    });
    arrows[place] = { ...arrow, curve };
  }
  return arrows;
}

export function drawArrow({ sent, curve, color, isQuiet }: MessageArrow): string {
  const look = sent.endsAt === undefined ? 'delayed' : isQuiet ? 'thin' : 'message';
  const line = element('path', { class: look, stroke: color, d: formatCurvePath(curve) });
  if (sent.isLost) return line + drawLossCross(curve.to);
  return (
    line +
    drawDiagramArrowhead(curve.control, curve.to, color, isReply(sent.message), isQuiet ? 6 : 9)
  );
}

/** The head of a reply is open. */
export function drawDiagramArrowhead(
  from: Point,
  tip: Point,
  color: string,
  isOpen: boolean,
  lengthPx = 9,
): string {
  const base = pointToward(tip, from, lengthPx);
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
