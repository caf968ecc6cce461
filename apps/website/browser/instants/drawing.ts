// Draws a history as SVG of any width: a bar and a dot for each operation, and below them the value of x over time.

import { isRead } from '../../../../lib/node/key-value.ts';
import { element, textElement } from '../../../../lib/presentation/diagram/svg.ts';
import type { PlacedOperation } from './histories.ts';
import { executeInInstantOrder, describePlacedOperation } from './histories.ts';

const rowPx = 52;
/** The middle of a row's bar. */
export const barY = (row: number) => row * rowPx + 36;
export const computeHistoryHeight = (operations: readonly PlacedOperation[]) =>
  operations.length * rowPx + 58;

export const historyStyle = `
.history text{fill:var(--text);font-size:14px;stroke:var(--page);stroke-width:5px;paint-order:stroke}
.history .span{fill:var(--soft);stroke:var(--muted)}
.history .value{fill:var(--page);stroke:var(--muted)}
.history line{stroke:var(--muted);stroke-dasharray:3 3}
.history circle{fill:var(--link)}
.history circle.unexplained,.history text.unexplained{fill:var(--bad)}
.history .axis{fill:var(--muted);font-size:12px}
`.trim();

const between = (from: number, to: number) => ({ x: `${from}%`, width: `${to - from}%` });

export function drawExampleHistory(operations: readonly PlacedOperation[]): string {
  const order = executeInInstantOrder(operations);
  const bottom = operations.length * rowPx + 12;
  const bars = order.map(({ invoked, answered, row }) =>
    element('rect', { class: 'span', ...between(invoked, answered), y: barY(row) - 7, height: 14 }),
  );
  const lines = order.map(({ instant, row }) =>
    element('line', { x1: `${instant}%`, x2: `${instant}%`, y1: barY(row), y2: bottom }),
  );
  const dots = order.flatMap((operation) => {
    const { command, invoked, instant, row, isExplained } = operation;
    const look = isExplained ? undefined : 'unexplained';
    const mark = isExplained ? ' ✓' : ' ✗';
    const label = describePlacedOperation(operation) + (isRead(command) ? mark : '');
    return [
      textElement('text', { class: look, x: `${invoked}%`, y: barY(row) - 16 }, label),
      element('circle', { class: look, cx: `${instant}%`, cy: barY(row), r: 11 }),
    ];
  });
  const writes = order.filter(({ command }) => !isRead(command));
  const values = writes.flatMap(({ instant, x }, place) => {
    const until = writes[place + 1]?.instant ?? 100;
    const middle = { x: `${(instant + until) / 2}%`, 'text-anchor': 'middle' };
    // A value that lasts only briefly has no room for a sentence.
    const label = until - instant < 16 ? `${x}` : `x is ${x}`;
    return [
      element('rect', { class: 'value', ...between(instant, until), y: bottom, height: 26 }),
      textElement('text', { ...middle, y: bottom + 18 }, label),
    ];
  });
  const axis = { class: 'axis', x: '100%', y: bottom + 42, 'text-anchor': 'end' };
  const parts = [...bars, ...lines, ...dots, ...values, textElement('text', axis, 'time →')];
  return element('g', { class: 'history' }, ...parts);
}
