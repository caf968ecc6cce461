// Draws the clients in a space-time diagram, where time runs downward in rows. Each client has a
// vertical lifeline to the left of the nodes, and an arrow for each request and answer.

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

/**
 * A request comes in from above its row, and an answer leaves below it. The labels are at the
 * client's end, where no other arrows run. `marks` are the dots on the nodes' lifelines.
 */
export const layOutClientArrows = (layout: DiagramLayout, marks: readonly Box[]): ClientArrow[] =>
  layout.rows.flatMap(({ clientMessages, y }) =>
    clientMessages.map((message) => {
      const { client, node, isAnswer, says } = message;
      // Arrows in the same direction are stacked outward from the middle of the row.
      const stack = clientMessages.filter((other) => other.isAnswer === isAnswer);
      const level = stack.indexOf(message);
      const ySign = isAnswer ? 1 : -1;
      const clientEnd = { x: layout.clientX(client), y: y + ySign * (8 + level * clientLinePx) };

      // The first arrow is straight. Each later arrow bends around the label of the one before.
      const center = { x: layout.x(node), y };
      const control =
        level > 0 ? { x: center.x - 8, y: clientEnd.y } : pointToward(clientEnd, center, 20);
      const markWidth = marks.find((mark) => mark.x === center.x && mark.y === y)?.width ?? 0;
      const nodeEnd = pointToward(center, control, markWidth / 2 + 1);
      const [from, to] = isAnswer ? [nodeEnd, clientEnd] : [clientEnd, nodeEnd];

      const [{ width, height }] = listLabelShapes(says);
      const label = { x: clientEnd.x + 5 + width / 2, y: clientEnd.y + ySign * 9, width, height };
      return { ...message, curve: { from, control, to }, label };
    }),
  );

export function drawClientArrow({ curve, isAnswer, says, label }: ClientArrow) {
  const color = pictureColor('text');
  return (
    element('path', { class: 'client', d: formatCurvePath(curve) }) +
    drawDiagramArrowhead(curve.control, curve.to, color, isAnswer) +
    drawLabel({ ...label, lines: [says], color })
  );
}

/** Draws each client's lifeline, with its name in a box at both ends. */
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
