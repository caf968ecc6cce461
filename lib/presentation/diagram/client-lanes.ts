// Draws the clients to the left of the nodes: a lifeline for each, and an arrow for each request and answer.

import { pictureColor } from '../picture/colors.ts';
import type { Box, Curve } from '../picture/geometry.ts';
import { drawDiagramArrowhead } from './arrows.ts';
import type { ClientMessage } from './clients.ts';
import { pointToward } from './geometry.ts';
import { drawLabel, listLabelShapes } from './labels.ts';
import type { DiagramLayout } from './layout.ts';
import { clientLinePx } from './layout.ts';
import { element, formatCurvePath, textElement } from './svg.ts';
import { truncateToLength, estimateDiagramTextWidth } from './text-layout.ts';

export interface ClientArrow extends ClientMessage {
  readonly curve: Curve;
  readonly label: Box;
}

/** A request comes in from above its row, and an answer leaves below it. Their labels are at the client's end, where no other arrows run. */
export const layOutClientArrows = (layout: DiagramLayout, marks: readonly Box[]): ClientArrow[] =>
  layout.rows.flatMap(({ clientMessages, y }) =>
    clientMessages.map((message) => {
      const { client, node, isAnswer, says } = message;
      const place = clientMessages.filter((each) => each.isAnswer === isAnswer).indexOf(message);
      const side = isAnswer ? 1 : -1;
      const outer = { x: layout.clientX(client), y: y + side * (8 + place * clientLinePx) };
      const center = { x: layout.x(node), y };
      const { width: markPx = 0 } = marks.find((mark) => mark.x === center.x && mark.y === y) ?? {};
      // A further arrow bends around the label of the one before it.
      const control = place > 0 ? { x: center.x - 8, y: outer.y } : pointToward(outer, center, 20);
      const inner = pointToward(center, control, markPx / 2 + 1);
      const [from, to] = isAnswer ? [inner, outer] : [outer, inner];
      const [{ width, height }] = listLabelShapes(says);
      const label = { x: outer.x + 5 + width / 2, y: outer.y + side * 9, width, height };
      return { ...message, curve: { from, control, to }, label };
    }),
  );

export function drawClientArrow({ curve, isAnswer, says, label }: ClientArrow) {
  const paint = pictureColor('text');
  return (
    element('path', { class: 'client', d: formatCurvePath(curve) }) +
    drawDiagramArrowhead(curve.control, curve.to, paint, isAnswer) +
    drawLabel({ ...label, lines: [says], color: paint })
  );
}

/** With the names at both ends. */
export const drawClientLifelines = (layout: DiagramLayout): string[] =>
  layout.clients.flatMap((client) => {
    const { top, bottom } = layout;
    const x = layout.clientX(client);
    const name = truncateToLength(client, 10);
    const width = Math.ceil(estimateDiagramTextWidth(name) / 2) * 2 + 12;
    return [
      element('path', { class: 'lane', d: `M${x},${top - 38}V${bottom}` }),
      ...[top - 64, bottom].flatMap((y) => [
        element('rect', { class: 'box', x: x - width / 2, y, width, height: 26, rx: 13 }),
        textElement('text', { class: 'middle', x, y: y + 17 }, name),
      ]),
    ];
  });
