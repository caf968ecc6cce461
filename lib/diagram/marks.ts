// Draws the small shapes of a diagram: arrow heads, crosses, numbered circles, captions.

import type { PlacedCaption } from './captions.ts';
import type { Box, Point } from './geometry.ts';
import { boxAt, centerOf } from './geometry.ts';
import type { Marker } from './markers.ts';
import { circle, widthFor } from './markers.ts';
import { at, element, textElement } from './svg.ts';
import { fontSize } from './words.ts';

/** An arrow head with its tip at a point; open for a reply. `direction` has length 1. */
export function drawHead(tip: Point, direction: Point, family: string, open: boolean): string {
  const [length, half] = [9, 4];
  const base = { x: tip.x - direction.x * length, y: tip.y - direction.y * length };
  const across = { x: -direction.y * half, y: direction.x * half };
  const corners = [
    tip,
    { x: base.x + across.x, y: base.y + across.y },
    { x: base.x - across.x, y: base.y - across.y },
  ];
  const look = `head ${open ? 'open ' : ''}${family}`;
  return element('path', { class: look, d: `M${corners.map(at).join(' L')} Z` });
}

/** The cross at which a message is lost. */
export function drawCross({ x, y }: Point): string {
  const arm = 4.5;
  const strokes = [
    [-arm, -arm, arm, arm],
    [-arm, arm, arm, -arm],
  ] as const;
  const d = strokes.map(
    ([a, b, c, e]) => `M${at({ x: x + a, y: y + b })} L${at({ x: x + c, y: y + e })}`,
  );
  return element('path', { class: 'cross', d: d.join(' ') });
}

/** The mark of a step on a lifeline. */
export function drawMarker({ step, box, role, label, writes }: Marker): string {
  const leads = label !== undefined && role === 'leader';
  const look = label === undefined ? 'mark' : `mark ${role === 'follower' ? '' : role}`.trim();
  const { x, y } = centerOf(box);
  const width = widthFor(step, box.bottom - box.top);
  const number = { x: label === undefined ? x : box.left + width / 2 + 1, y };
  const text = { ...(leads && { class: 'on-leader' }), x: box.left + width + 4, y: y + 4 };
  return element(
    'g',
    { 'data-step': step },
    rounded(look, box),
    ...(step === undefined ? [] : [stepNumber(step, number, leads ? 'on-leader' : '')]),
    ...(label === undefined ? [] : [textElement('text', text, label)]),
    ...(writes ? [drawDisk({ x: number.x, y: box.bottom })] : []),
  );
}

/** The sign of a write to disk, at the lower edge of a mark. */
export function drawDisk({ x, y }: Point): string {
  return element('rect', { class: 'disk', x: x - 5, y: y - 2, width: 10, height: 5, rx: 1.5 });
}

/** A numbered circle between the lifelines. */
export function drawSpot(step: number, box: Box): string {
  return element('g', { 'data-step': step }, rounded('mark', box), stepNumber(step, centerOf(box)));
}

/** A caption of one or more lines. With a number it gets a frame of its own. */
export function drawCaption(
  { lines, number, lost, place }: PlacedCaption,
  banded: boolean,
): string {
  const { box, anchor } = place;
  if (number !== undefined) return drawChip(number, lines.join(' '), box);
  const x = anchor === 'start' ? box.left : box.right;
  const look = banded ? 'caption banded' : 'caption';
  const texts = lines.map((line, index) => {
    const y = box.top + (fontSize + 2) * (index + 1) - 3;
    const detail = index > 0 ? ` ${lost ? 'lost' : 'time'}` : '';
    return textElement('text', { class: look + detail, x, y, 'text-anchor': anchor }, line);
  });
  return texts.join('\n');
}

function drawChip(step: number, text: string, box: Box): string {
  const { y } = centerOf(box);
  const width = widthFor(step, circle - 2);
  const number = { x: box.left + width / 2 + 3, y };
  return element(
    'g',
    { 'data-step': step },
    rounded('chip', box),
    rounded('mark', boxAt(number, width, circle - 2)),
    stepNumber(step, number),
    textElement('text', { x: box.left + width + 10, y: y + 4, 'font-size': 12 }, text),
  );
}

function stepNumber(step: number, { x, y }: Point, look = ''): string {
  const text = { class: `strong ${look}`.trim(), x, y: y + 4, 'text-anchor': 'middle' };
  return textElement('text', text, String(step));
}

function rounded(look: string, { left, top, right, bottom }: Box): string {
  const [width, height] = [right - left, bottom - top];
  return element('rect', { class: look, x: left, y: top, width, height, rx: height / 2 });
}
