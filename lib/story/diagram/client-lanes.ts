// Draws the clients to the left of the nodes: a lifeline for each, and an arrow for each request and answer.

import { color } from '../picture/colors.ts';
import type { Box, Curve } from '../picture/geometry.ts';
import { drawHead } from './arrows.ts';
import type { ClientMessage } from './clients.ts';
import { toward } from './geometry.ts';
import { drawLabel, shapesOf } from './labels.ts';
import type { Layout } from './layout.ts';
import { clientLinePx } from './layout.ts';
import { element, curvePath, textElement } from './svg.ts';
import { shortened, widthOf } from './words.ts';

export interface ClientArrow extends ClientMessage {
  readonly curve: Curve;
  readonly label: Box;
}

/** A request comes in from above its row, and an answer leaves below it. Their labels are at the client's end, where no other arrows run. */
export const clientArrowsOf = (layout: Layout, marks: readonly Box[]): ClientArrow[] =>
  layout.rows.flatMap(({ clientMessages, y }) =>
    clientMessages.map((message) => {
      const { client, node, isAnswer, says } = message;
      const place = clientMessages.filter((each) => each.isAnswer === isAnswer).indexOf(message);
      const side = isAnswer ? 1 : -1;
      const outer = { x: layout.clientX(client), y: y + side * (8 + place * clientLinePx) };
      const center = { x: layout.x(node), y };
      const { width: markPx = 0 } = marks.find((mark) => mark.x === center.x && mark.y === y) ?? {};
      // A further arrow bends around the label of the one before it.
      const control = place > 0 ? { x: center.x - 8, y: outer.y } : toward(outer, center, 20);
      const inner = toward(center, control, markPx / 2 + 1);
      const [from, to] = isAnswer ? [inner, outer] : [outer, inner];
      const [{ width, height }] = shapesOf(says);
      const label = { x: outer.x + 5 + width / 2, y: outer.y + side * 9, width, height };
      return { ...message, curve: { from, control, to }, label };
    }),
  );

export function drawClientArrow({ curve, isAnswer, says, label }: ClientArrow) {
  const paint = color('text');
  return (
    element('path', { class: 'client', d: curvePath(curve) }) +
    drawHead(curve.control, curve.to, paint, isAnswer) +
    drawLabel({ ...label, lines: [says], color: paint })
  );
}

/** With the names at both ends. */
export const drawClientLifelines = (layout: Layout): string[] =>
  layout.clients.flatMap((client) => {
    const { top, bottom } = layout;
    const x = layout.clientX(client);
    const name = shortened(client, 10);
    const width = Math.ceil(widthOf(name) / 2) * 2 + 12;
    return [
      element('path', { class: 'lane', d: `M${x},${top - 38}V${bottom}` }),
      ...[top - 64, bottom].flatMap((y) => [
        element('rect', { class: 'box', x: x - width / 2, y, width, height: 26, rx: 13 }),
        textElement('text', { class: 'middle', x, y: y + 17 }, name),
      ]),
    ];
  });
