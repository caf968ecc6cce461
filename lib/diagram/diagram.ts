// Draws the space-time diagram of a run as an SVG file that follows the reader's light or dark setting.

import { isReply } from '../node/contract.ts';
import { hasDisks } from '../trace/trace.ts';
import type { Trace } from '../trace/trace.ts';
import type { Arrow } from './arrows.ts';
import { arrowsOf } from './arrows.ts';
import { captionsOf, spotsOf } from './captions.ts';
import { centerOf, distance, pointOn } from './geometry.ts';
import { drawKey } from './key.ts';
import type { Layout } from './layout.ts';
import { layoutOf } from './layout.ts';
import { bandsOf, drawBands, drawLifelines } from './lifelines.ts';
import { logSigns, logStyle } from './log-boxes.ts';
import { drawPlacedLog, logsOf } from './logs.ts';
import { allMarkers, markersOf } from './markers.ts';
import { drawCaption, drawCross, drawHead, drawMarker, drawSpot } from './marks.ts';
import { signsOf } from './signs.ts';
import { styleOf } from './style.ts';
import { element, pathOf, picture, textElement } from './svg.ts';

/** Draws a trace. The same trace gives the same text. */
export function diagramOf(trace: Trace): string {
  const { header } = trace;
  const layout = layoutOf(trace);
  const markers = markersOf(trace, layout);
  const arrows = arrowsOf(trace, layout, markers);
  const spots = spotsOf(trace, layout, arrows);
  const logs = logsOf(trace, layout);
  const captions = captionsOf(trace, layout, markers, arrows, spots, logs);
  const bands = bandsOf(trace, layout);
  const signs = [...signsOf(trace, layout, arrows), ...logSigns(logs.map(({ row }) => row))];
  const key = drawKey(signs, layout.width, layout.height);
  const about = {
    title: header.title,
    says: `${header.about} ${header.outcome.says}`,
    width: layout.width,
    height: layout.height + key.height,
    style: styleOf(hasDisks(trace)) + (logs.length > 0 ? logStyle : ''),
  };
  return picture(about, [
    ...drawBands(trace, layout),
    ...drawGutter(trace, layout),
    ...drawLifelines(trace, layout),
    ...arrows.map(drawArrow),
    ...logs.flatMap(drawPlacedLog),
    ...allMarkers(markers).map(drawMarker),
    ...spots.map(({ step, box }) => drawSpot(step, box)),
    ...captions.map((caption) => {
      const { y } = centerOf(caption.place.box);
      return drawCaption(
        caption,
        bands.some(({ top, bottom }) => y > top && y < bottom),
      );
    }),
    ...key.parts,
  ]);
}

/** The step numbers and times at the left, with a faint line to the right for the eye. */
function drawGutter({ header, steps }: Trace, layout: Layout): string[] {
  const { gutter, width, top } = layout;
  const heads = [
    textElement('text', { class: 'time', x: 28, y: top - 8, 'text-anchor': 'end' }, 'step'),
    textElement(
      'text',
      { class: 'time', x: gutter - 8, y: top - 8, 'text-anchor': 'end' },
      header.log ? 'line' : 'ms',
    ),
  ];
  const rows = layout.rows.flatMap(({ first: step, last, kind }) => {
    const y = layout.y(step);
    const text = { y: y + 4, 'text-anchor': 'end' };
    if (kind === 'folded') {
      const says = step === last ? String(step) : `${step}–${last}`;
      return [textElement('text', { class: 'time', x: gutter - 8, ...text }, says)];
    }
    const time = steps[step - 1]?.time;
    return [
      element('path', { class: 'guide', d: `M${gutter},${y} H${width - 1}` }),
      textElement('text', { class: 'strong', x: 28, ...text }, String(step)),
      textElement('text', { class: 'time', x: gutter - 8, ...text }, String(time)),
    ];
  });
  return [...heads, ...rows];
}

function drawArrow({ sent, curve }: Arrow): string {
  const { id, message, end } = sent;
  const family = familyOf(message.type);
  const look = `message ${family}${end.type === 'in flight' ? ' flying' : ''}`;
  const lost = end.type === 'dropped' || end.type === 'cut';
  const { to } = curve;
  const before = pointOn(curve, 0.94);
  const length = distance(before, to);
  const direction = { x: (to.x - before.x) / length, y: (to.y - before.y) / length };
  return element(
    'g',
    { 'data-message': id },
    element('path', { class: look, d: pathOf(curve) }),
    ...(lost ? [drawCross(to)] : []),
    ...(end.type === 'received' ? [drawHead(to, direction, family, isReply(message))] : []),
  );
}

/** Messages of one purpose share a color. */
const familyOf = (type: string) =>
  /Vote|Prepare/.test(type) ? 'vote' : /Append|Accept/.test(type) ? 'append' : 'other';
