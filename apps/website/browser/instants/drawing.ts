// Draws a history of operations on a variable x as SVG. Each operation has a row, with a bar from
// its request to its answer, and a dot at the instant when it takes effect. A strip below the rows
// shows the value of x over time. Times are percentages of the width, so the drawing fits any
// width; vertical positions are in pixels.

import { isRead } from '../../../../lib/node/key-value.ts';
import { element, textElement } from '../../../../lib/presentation/diagram/svg.ts';
import type { PlacedOperation } from './histories.ts';
import { executeInInstantOrder, describePlacedOperation } from './histories.ts';

const rowPx = 52;
const barHeightPx = 14;
const stripHeightPx = 26;
/** A value that lasts for less than this has no room for the words "x is". */
const minSentenceWidthPercent = 16;

/** The middle of a row's bar. The space above the bar is for its label. */
export const barY = (row: number) => row * rowPx + 36;

const stripTopY = (rowCount: number) => rowCount * rowPx + 12;

/** Below the strip, 20 pixels are left for the label of the time axis. */
export const computeHistoryHeight = (operations: readonly PlacedOperation[]) =>
  stripTopY(operations.length) + stripHeightPx + 20;

export const historyStyle = `
.history text{fill:var(--text);font-size:14px;stroke:var(--page);stroke-width:5px;paint-order:stroke}
.history .span{fill:var(--soft);stroke:var(--muted)}
.history .value{fill:var(--page);stroke:var(--muted)}
.history line{stroke:var(--muted);stroke-dasharray:3 3}
.history circle{fill:var(--link)}
.history circle.unexplained,.history text.unexplained{fill:var(--bad)}
.history .axis{fill:var(--muted);font-size:12px}
`.trim();

type ExecutedOperation = ReturnType<typeof executeInInstantOrder>[number];

export function drawExampleHistory(operations: readonly PlacedOperation[]): string {
  const executed = executeInInstantOrder(operations);
  const stripY = stripTopY(operations.length);
  const axisY = stripY + stripHeightPx + 16;

  return element(
    'g',
    { class: 'history' },
    ...executed.map(drawBar),
    ...executed.map((operation) => drawLineToStrip(operation, stripY)),
    ...executed.flatMap(drawLabelAndDot),
    ...drawValueStrip(executed, stripY),
    textElement('text', { class: 'axis', x: '100%', y: axisY, 'text-anchor': 'end' }, 'time →'),
  );
}

const spanBetween = (from: number, to: number) => ({ x: `${from}%`, width: `${to - from}%` });

function drawBar({ invoked, answered, row }: ExecutedOperation) {
  const y = barY(row) - barHeightPx / 2;
  return element('rect', {
    class: 'span',
    ...spanBetween(invoked, answered),
    y,
    height: barHeightPx,
  });
}

function drawLineToStrip({ instant, row }: ExecutedOperation, stripY: number) {
  return element('line', { x1: `${instant}%`, x2: `${instant}%`, y1: barY(row), y2: stripY });
}

/** A read gets a check mark if it returned the value that x has at its instant. */
function drawLabelAndDot(operation: ExecutedOperation) {
  const { command, invoked, instant, row, isExplained } = operation;
  const className = isExplained ? undefined : 'unexplained';
  const mark = isExplained ? ' ✓' : ' ✗';
  const label = describePlacedOperation(operation) + (isRead(command) ? mark : '');
  return [
    textElement('text', { class: className, x: `${invoked}%`, y: barY(row) - 16 }, label),
    element('circle', { class: className, cx: `${instant}%`, cy: barY(row), r: 11 }),
  ];
}

/** Each write gets a box that lasts until the next write, or until the right edge. */
function drawValueStrip(executed: readonly ExecutedOperation[], stripY: number) {
  const writes = executed.filter(({ command }) => !isRead(command));
  return writes.flatMap(({ instant, x: value }, position) => {
    const until = writes[position + 1]?.instant ?? 100;
    const centered = { x: `${(instant + until) / 2}%`, 'text-anchor': 'middle' };
    const label = until - instant < minSentenceWidthPercent ? `${value}` : `x is ${value}`;
    return [
      element('rect', {
        class: 'value',
        ...spanBetween(instant, until),
        y: stripY,
        height: stripHeightPx,
      }),
      textElement('text', { ...centered, y: stripY + 18 }, label),
    ];
  });
}
