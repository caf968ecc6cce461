// Draws each message from the step that sent it to the step that received it, or to where it was lost, and labels it.

import { link } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { isReply } from '../../node/contract.ts';
import { isNo } from '../moment/happened.ts';
import { isRoutine } from '../narrator/messages.ts';
import { color as colorNamed, termColor } from '../picture/colors.ts';
import type { Box, Curve, Point } from '../picture/geometry.ts';
import { pointOn } from '../picture/geometry.ts';
import { cheapest, distance, overlap, pointsAlong, toward } from './geometry.ts';
import type { Layout } from './layout.ts';
import type { SentMessage } from './messages.ts';
import { sayMessage } from './reasons.ts';
import { at, element, pathOf, textElement } from './svg.ts';
import { widthOf } from './words.ts';

export interface Arrow {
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
export function arrowsOf(
  messages: readonly SentMessage[],
  worlds: readonly World[],
  layout: Layout,
  marks: readonly Box[],
): Arrow[] {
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
      .filter((node) => isLost && worlds[endsAt]?.cut.has(link(message.from, node)))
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
      .filter((mark) => !overlap(mark, from) && !overlap(mark, to))
      .map((mark) => ({ ...mark, width: mark.width + 10, height: mark.height + 10 }));
    const curveOf = (bow: number) => {
      const control = { x: (from.x + to.x) / 2, y: from.y + (0.5 + bow) * (to.y - from.y) };
      return { from, control, to };
    };
    const bow = cheapest(0, bows, (each) => {
      const points = pointsAlong(curveOf(each));
      return others.filter((mark) => points.some((point) => overlap(mark, point))).length;
    });
    const curve = curveOf(bow);
    const gap = (marks.find((mark) => overlap(mark, to))?.height ?? 0) / 2 + 1;
    const says = sayMessage(sent, worlds);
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
      curve: { ...curve, to: toward(to, curve.control, gap) },
    };
  });
  return withClearCrosses(arrows, marks);
}

/** No other arrow comes this near to the middle of a cross. */
export const crossRoomPx = 8;

/** Where else a cross may go: back along its arrow by a part of a step, and down or up. */
const shifts = [0, 12, 24, -12].flatMap((back) =>
  [0, 8, -7, 16, 24, 32].map((down) => ({ back, down })),
);

/** Moves each cross away from other arrows. The same message that is lost at the same wall is drawn once. */
function withClearCrosses(all: readonly Arrow[], marks: readonly Box[]): Arrow[] {
  const keys = all.map(({ sent, says, curve }) => [sent.sentAt, says, at(curve.to)].join());
  const arrows = all.filter(
    ({ sent }, place) => !sent.isLost || keys.indexOf(keys[place] ?? '') === place,
  );
  for (const [place, arrow] of arrows.entries()) {
    if (!arrow.sent.isLost) continue;
    const { from, to } = arrow.curve;
    const others = arrows
      .filter((each) => each !== arrow)
      .filter(({ curve }) => curve.to.y > from.y - 20 && curve.from.y < to.y + 50);
    const points = others
      .flatMap(({ curve }) => pointsAlong(curve))
      .filter((point) => distance(point, to) < 60);
    const crosses = others.flatMap(({ sent, curve }) => (sent.isLost ? curve.to : []));
    const curves = shifts.map(({ back, down }) => {
      const end = { x: to.x - Math.sign(to.x - from.x) * back, y: to.y + down };
      return { from, control: toward(from, end, distance(from, end) / 2), to: end };
    });
    const crowding = (point: Point, near: readonly Point[]) =>
      Math.max(0, crossRoomPx + 2 - Math.min(...near.map((each) => distance(each, point))));
    const curve = cheapest(arrow.curve, curves, (each) => {
      const line = pointsAlong(each);
      const isOnMark = marks.some((mark) => overlap(mark, { ...each.to, width: 10, height: 10 }));
      return crosses.reduce(
        (cost, cross) => cost + crowding(cross, line),
        crowding(each.to, points) + (isOnMark ? 10 : 0),
      );
    });
    arrows[place] = { ...arrow, curve };
  }
  return arrows;
}

export function drawArrow({ sent, curve, color, isQuiet }: Arrow): string {
  const look = sent.endsAt === undefined ? 'delayed' : isQuiet ? 'thin' : 'message';
  const line = element('path', { class: look, stroke: color, d: pathOf(curve) });
  if (sent.isLost) return line + drawCross(curve.to);
  return line + drawHead(curve.control, curve.to, color, isReply(sent.message), isQuiet ? 6 : 9);
}

/** The head of a reply is open. */
export function drawHead(
  from: Point,
  tip: Point,
  color: string,
  isOpen: boolean,
  lengthPx = 9,
): string {
  const base = toward(tip, from, lengthPx);
  const corner = (side: number) => ({
    x: base.x + side * 0.42 * (tip.y - base.y),
    y: base.y - side * 0.42 * (tip.x - base.x),
  });
  const d = `M${[tip, corner(1), corner(-1)].map(at).join(' ')}Z`;
  return element('path', { ...(isOpen ? { class: 'open' } : { fill: color }), stroke: color, d });
}

export const drawCross = ({ x, y }: Point): string =>
  element('path', { class: 'cross', d: `M${at({ x: x - 4, y: y - 4 })} l8,8 m0,-8 l-8,8` });

export interface Label extends Box {
  readonly says: string;
  readonly color: string;
}

const parts = [0.5, 0.4, 0.6, 0.3, 0.7, 0.22, 0.78, 0.15, 0.85];

/** Messages that say the same and leave or arrive together share a label. It lies on one of them, where it hides the least. */
export function labelsOf(arrows: readonly Arrow[], layout: Layout, marks: readonly Box[]): Label[] {
  const lines = arrows.map((arrow) => ({ arrow, points: pointsAlong(arrow.curve) }));
  const tips = arrows.map(({ curve }) => ({ ...curve.to, width: 18, height: 10 }));
  const labels: Label[] = [];
  // The open head says enough about a quiet reply, unless the run still waits for it.
  const quiet = arrows.filter(
    ({ isQuiet, sent: { message, endsAt, isLost } }) =>
      isQuiet && (!isReply(message) || ((isLost || !endsAt) && !isRoutine(message))),
  );
  const left = new Set([...arrows.filter(({ isQuiet }) => !isQuiet), ...quiet]);
  for (const first of left) {
    const { says } = first;
    const alike = [...left].filter((each) => each.says === says);
    const leaving = alike.filter(({ sent }) => sent.sentAt === first.sent.sentAt);
    const endOf = ({ sent }: Arrow) => [sent.message.to, layout.y(sent.endsAt ?? 0)].join();
    const group =
      leaving.length > 1 ? leaving : alike.filter((each) => endOf(each) === endOf(first));
    for (const arrow of group) left.delete(arrow);
    const top = Math.min(...group.map(({ curve }) => curve.from.y)) - 45;
    const bottom = Math.max(...group.map(({ curve }) => curve.to.y)) + 45;
    const taken = [...marks, ...tips, ...labels].filter(({ y }) => y > top && y < bottom);
    const others = lines.filter(
      ({ arrow }) =>
        !group.includes(arrow) && arrow.curve.to.y > top && arrow.curve.from.y < bottom,
    );
    const size = { width: 2 * Math.ceil(widthOf(says, 11) / 2) + 6, height: 14 };
    // The first of equally good places wins, and a reader follows the strong arrows that arrive.
    const strongest = group.filter(({ isQuiet }) => isQuiet === first.isQuiet);
    const places = [
      strongest.filter(({ sent }) => !sent.isLost),
      strongest.filter(({ sent }) => sent.isLost),
    ]
      .flatMap((some) => parts.flatMap((part) => some.map(({ curve }) => pointOn(curve, part))))
      .map(({ x, y }) => ({ x: Math.round(x), y: Math.round(y), ...size }));
    const beside = [-11, 11, -18, 18, -26, 26].flatMap((by) =>
      places.map((box) => ({ ...box, y: box.y + by, by })),
    );
    const { x, y } = cheapest<Box>(
      { ...first.curve.control, ...size },
      [...places, ...beside],
      (box) =>
        100 * taken.filter((other) => overlap(box, other)).length +
        (box.x - size.width / 2 < layout.left || box.x + size.width / 2 > layout.right ? 50 : 0) +
        others
          .filter(({ points }) => points.some((point) => overlap(box, point)))
          .reduce((cost, { arrow }) => cost + (arrow.isQuiet ? 3 : 10), 0) +
        3 * layout.nodes.filter((node) => overlap(box, { x: layout.x(node), y: box.y })).length +
        (places.includes(box) ? 0 : 15),
    );
    const label = { x, y, ...size, says, color: first.isQuiet ? colorNamed('muted') : first.color };
    if (!first.isQuiet || !taken.some((other) => overlap(label, other))) labels.push(label);
  }
  return labels;
}

export const drawLabel = ({ x, y, width, height, says, color }: Label): string =>
  element('rect', { class: 'open', x: x - width / 2, y: y - height / 2, width, height, rx: 7 }) +
  textElement('text', { class: 'middle gist', fill: color, x, y: y + 4 }, says);
