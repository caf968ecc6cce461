// Draws each message from the step that sent it to the step that received it, or to where it was lost, and labels it.

import { link } from '../../cluster/network.ts';
import type { World } from '../../cluster/world.ts';
import { gistOf } from '../narrator/messages.ts';
import { isReply } from '../../node/contract.ts';
import { termColor } from '../picture/colors.ts';
import type { Box, Curve, Point } from '../picture/geometry.ts';
import { pointOn } from '../picture/geometry.ts';
import { cheapest, overlap, pointsAlong, toward } from './geometry.ts';
import type { Layout } from './layout.ts';
import type { SentMessage } from './messages.ts';
import { at, element, pathOf, textElement } from './svg.ts';
import { shortened, widthOf } from './words.ts';

export interface Arrow {
  readonly sent: SentMessage;
  readonly curve: Curve;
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
  return messages.map((sent) => {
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
      x: from.x + side * (arrives ? length : length - layout.column / (isLost ? 2 : 6)),
      y: layout.y(endsAt) + (endsAt === sentAt ? 14 : 0),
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
    return { sent, curve: { ...curve, to: toward(to, curve.control, gap) } };
  });
}

export function drawArrow({ sent: { id, message, isLost }, curve }: Arrow): string {
  const color = termColor(message.term);
  return element(
    'g',
    { 'data-message': id },
    element('path', { class: 'message', stroke: color, d: pathOf(curve) }),
    isLost ? drawCross(curve.to) : drawHead(curve.control, curve.to, color, isReply(message)),
  );
}

/** The head of a reply is open. */
export function drawHead(from: Point, tip: Point, color: string, isOpen: boolean): string {
  const base = toward(tip, from, 9);
  const corner = (side: number) => ({
    x: base.x + side * 0.42 * (tip.y - base.y),
    y: base.y - side * 0.42 * (tip.x - base.x),
  });
  const d = `M${[tip, corner(1), corner(-1)].map(at).join(' L')} Z`;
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
  const left = new Set(arrows);
  for (const first of left) {
    const says = sayMessage(first.sent);
    const alike = [...left].filter(({ sent }) => sayMessage(sent) === says);
    const leaving = alike.filter(({ sent }) => sent.sentAt === first.sent.sentAt);
    const endOf = ({ sent }: Arrow) => [sent.message.to, layout.y(sent.endsAt ?? 0)].join();
    const group =
      leaving.length > 1 ? leaving : alike.filter((each) => endOf(each) === endOf(first));
    for (const arrow of group) left.delete(arrow);
    const top = Math.min(...group.map(({ curve }) => curve.from.y)) - 20;
    const bottom = Math.max(...group.map(({ curve }) => curve.to.y)) + 20;
    const taken = [...marks, ...tips, ...labels].filter(({ y }) => y > top && y < bottom);
    const others = lines.filter(
      ({ arrow }) =>
        !group.includes(arrow) && arrow.curve.to.y > top && arrow.curve.from.y < bottom,
    );
    const size = { width: widthOf(says, 11) + 8, height: 14 };
    const places = parts.flatMap((part) =>
      group.map(({ curve }) => ({ ...pointOn(curve, part), ...size })),
    );
    const beside = [-11, 11].flatMap((by) => places.map((box) => ({ ...box, y: box.y + by, by })));
    const { x, y } = cheapest<Box>(
      { ...first.curve.control, ...size },
      [...places, ...beside],
      (box) =>
        100 * taken.filter((other) => overlap(box, other)).length +
        10 * others.filter(({ points }) => points.some((point) => overlap(box, point))).length +
        3 * layout.nodes.filter((node) => overlap(box, { x: layout.x(node), y: box.y })).length +
        (places.includes(box) ? 0 : 15),
    );
    labels.push({ x, y, ...size, says, color: termColor(first.sent.message.term) });
  }
  return labels;
}

const sayMessage = ({ message, isCopy }: SentMessage): string =>
  shortened(gistOf(message), 22) + (isCopy ? ' (copy)' : '');

export const drawLabel = ({ x, y, width, height, says, color }: Label): string =>
  element('rect', { class: 'open', x: x - width / 2, y: y - height / 2, width, height, rx: 7 }) +
  textElement('text', { class: 'middle gist', fill: color, x, y: y + 3.5 }, says);
